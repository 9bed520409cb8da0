import { describe, expect, test } from 'vitest';
import { Highlights } from '../../../player/lesson/highlights.ts';
import { Simulation } from '../../../sim/index.ts';
import { StepRecorder } from '../../../sim/steps/recorder.ts';
import { ask, clerksPlan, does, script } from '../../support/systems/clerks.ts';

const SECOND = 1_000_000;
const each = <T>(count: number, make: (number: number) => T) => Array.from({ length: count }, (_, i) => make(i + 1));

describe('highlights', () => {
  function of(lines: string) {
    const highlights = new Highlights();
    const simulation = new Simulation(clerksPlan(lines), { observer: new StepRecorder(highlights) });
    highlights.take();
    simulation.run();
    return highlights;
  }

  test('are actions, notes, changes of properties, and answers that are not good', () => {
    const entries = [ask('1s'), ask('2s', '1s', 'wrong'), does('4s', 'close'), does('5s', 'open'), does('6s', 'shout')];
    const { shown } = of(`expect: { open: always }\n${script(...entries)}`).take();
    expect(shown.filter(({ kind }) => kind !== 'fault').map(({ kind, us, bad }) => [kind, us / SECOND, bad])).toEqual([
      ['operation', 3, true],
      ['property', 4, true],
      ['property', 5, false],
      ['note', 6, false],
    ]);
  });

  test('say how many processes a fault affected, if several', () => {
    const { shown } = of(script('{ at: 1s, crash: [0, 1] }', '{ at: 2s, crash: 1 }')).take();
    expect(shown.map(({ kind, text, bad }) => [kind, / \(\d+ affected\)$/.exec(text)?.[0], bad])).toEqual([
      ['fault', ' (2 affected)', false],
      ['fault', undefined, false],
    ]);
  });

  test('keep the first few of each kind, count the others, and begin again', () => {
    const entries = each(5, (n) => [
      ...[does(`${n}s`, 'close'), does(`${n}.1s`, 'open'), does(`${n}.2s`, 'shout')],
      ask(`${n}.3s`, '1ms', 'wrong'),
    ]);
    const highlights = of(`expect: { open: always }\n${script(...entries.flat())}`);
    expect(highlights.take().more).toEqual({ fault: 12, property: 2, operation: 1, note: 1 });
    expect(highlights.take()).toEqual({ shown: [], more: { fault: 0, property: 0, operation: 0, note: 0 } });
  });
});
