/** The tests of odd plans. A difference in their files means that runs of earlier versions have changed. */
import { expect, test } from 'vitest';
import { type Intervention, RecordedDraws } from '../../../sim/engine/recorded-draws.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import { Streams } from '../../../sim/random/streams.ts';
import { type Fact, StepRecorder } from '../../../sim/steps/recorder.ts';
import { factText, textContextOf } from '../../../sim/steps/text.ts';
import { createManifest, TraceWriter } from '../../../sim/trace/writer.ts';
import { hashed } from '../../support/engine/hash.ts';
import { totalsOf } from '../../support/engine/totals.ts';
import { actionOf, oddPlan } from './harsh-plans.ts';

export function testOddRuns(numbers: readonly number[], file: string): void {
  test('odd runs are as they were', async () => {
    const head = 'plan, events, fingerprint; hashes of the totals, the trace, the words, and re-runs with a tape';
    await expect(`${[head, ...numbers.map(lineOf)].join('\n')}\n`).toMatchFileSnapshot(file);
  });

  test('a visit to another branch leaves nothing behind', () => {
    for (const number of numbers) {
      const plan = oddPlan(number);
      const run = new Simulation(plan);
      const start = run.snapshot();
      run.runUntil(plan.durationUs / 2);
      const middle = { checkpoint: run.snapshot(), totals: hashed(totalsOf(run)) };
      run.run();
      const end = hashed(totalsOf(run));
      run.restore(start);
      const random = new Streams(`branch ${number}`).setup;
      for (const part of [0.1, 0.3, 0.6]) {
        run.runUntil(part * plan.durationUs);
        run.inject(actionOf(random), 'by hand');
      }
      run.restore(middle.checkpoint);
      expect(hashed(totalsOf(run)), `plan ${number} at its checkpoint`).toBe(middle.totals);
      run.run();
      expect(hashed(totalsOf(run)), `plan ${number} at its end`).toBe(end);
    }
  });
}

function lineOf(number: number): string {
  const plan = oddPlan(number);
  const [trace, words, tape] = [[] as string[], [] as unknown[], new RecordedDraws()];
  const manifest = createManifest({ plan, file: 'odd.yaml', text: '', overrides: [], engine: '1.0.0' });
  const writer = new TraceWriter(manifest, (line) => trace.push(line));
  const acts = new Set<unknown>();
  const read = (fact: Fact, _: unknown, run: Simulation) => {
    words.push(factText(fact, textContextOf(run)), fact.what === 'event' ? fact.event.operation : null);
    if (tape.currentAction !== undefined) acts.add(tape.currentAction);
  };
  const run = new Simulation(plan, { observer: new StepRecorder(writer, { read }), tape });
  run.run();
  writer.end(run);
  const third = <T>(all: readonly T[]) => all.filter((_, index) => index % 3 === 1);
  const otherwise: readonly Intervention[] = [
    { without: new Set([...third([...acts]), ...third(tape.packets)]) },
    { removed: new Set(third(tape.packets)), isLossless: true },
    { delays: { fromUs: plan.durationUs / 4, seed: number } },
  ];
  const again = [tape.packets, repeated(plan, tape, otherwise[number % otherwise.length])];
  return [number, run.events, run.fingerprint, ...[totalsOf(run), trace, words, again].map(hashed)].join(' ');
}

function repeated(plan: Plan, tape: RecordedDraws, otherwise: Intervention): unknown {
  tape.replayWith(otherwise);
  const run = new Simulation(plan, { tape });
  run.run();
  return totalsOf(run);
}
