import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { type Fact, type RunStep, StepRecorder } from '../../../sim/steps/recorder.ts';
import { at, joins, MS, planFor, type RunSpec } from '../../support/engine/scripted-runs.ts';

function recorded(spec: RunSpec) {
  const all: { fact: Fact; step: RunStep | null }[] = [];
  const recorder = new StepRecorder({ read: (fact, step) => all.push({ fact, step }) });
  const run = new Simulation(planFor(spec), { observer: recorder });
  return { all, recorder, run };
}

describe('a recorder', () => {
  const stepsOf = (all: ReturnType<typeof recorded>['all']) =>
    all.splice(0).map(({ fact, step }) => `${fact.what} in ${step?.event.kind ?? 'none'}`);

  test('has no step while it is muted, and stays muted when it is interrupted', () => {
    const { all, recorder, run } = recorded({ actions: [at(1, 'pause', 'p0'), at(2, 'resume', 'p0')] });
    expect(stepsOf(all)).toHaveLength(4);
    recorder.interrupt(true);
    recorder.interrupt();
    run.step();
    expect(stepsOf(all)).toEqual(['fault in none']);
    recorder.interrupt(false);
    run.inject(joins(0).action, 'join');
    run.step();
    expect(stepsOf(all)).toEqual([
      'event in start',
      'effect in start',
      'fault in start',
      'event in action',
      'fault in action',
    ]);
  });

  test('takes churn for a fault that does not last', () => {
    const { all, run } = recorded({ churn: [{ crashesPerSecond: 100, untilUs: 50 * MS }] });
    run.run();
    expect(all.filter(({ fact }) => fact.what === 'fault')).toMatchObject([{ fact: { changed: 1, lasts: false } }]);
  });
});
