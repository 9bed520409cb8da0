/** Runs with many faults, which reach the rare orders of events. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { missedChanges, roughReport, roughRun } from '../../support/protocols/random-runs.ts';
import { sections } from '../../support/protocols/words.ts';
import { SETUPS, SUBJECT, scenarioOf } from './rough.ts';

const SEEDS = [2, 3, 4, 5, 6, 7];

test('a short run of each setup has the same numbers, verdicts and broken properties', async () => {
  const reports = Object.entries(SETUPS).map(([title, setup]) => [
    title,
    [roughReport(SUBJECT, scenarioOf(setup, 1, 20))],
  ]);
  await expect(sections(Object.fromEntries(reports))).toMatchFileSnapshot('rough-runs.txt');
});

test('longer runs with other seeds have not changed', async () => {
  const runs = Object.entries(SETUPS).map(([title, setup]) => [
    title,
    SEEDS.map((seed) => `seed ${seed}, ${roughRun(SUBJECT, scenarioOf(setup, seed, 40)).line}`),
  ]);
  await expect(sections(Object.fromEntries(runs))).toMatchFileSnapshot('rough-seeds.txt');
});

test.each(Object.entries(SETUPS))('%s: the engine sees each change of a property at once', (_title, setup) => {
  expect(missedChanges(SUBJECT.system, scenarioOf(setup, 2, 30))).toEqual([]);
});
