/** Release 0.20.0 wrote these recordings. The expected values are its readings of their data files. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { withFormerReadings } from '../../../sim/migrations/former-readings.ts';
import { isFromMigration, migrateRecording } from '../../../sim/migrations/recording.ts';
import { THIS_RELEASE } from '../../../sim/migrations/releases.ts';
import { loadStoredScenario } from '../../../sim/migrations/stored-scenario.ts';
import { readRecording } from '../../../sim/recording/read.ts';

const read = (name: string) =>
  readRecording(readFileSync(`test/compatibility/old/0.20.0/data/${name}.recording`), name);

function planOf(given) {
  const { stored, loaded } = loadStoredScenario(given, { file: 'a', systems });
  expect([loaded.problems, stored.earlier]).toEqual([undefined, undefined]);
  return loaded.plan;
}

const listDelaysMs = (plan) => Array.from(plan.network.distances.delaysUs, (us: number) => us / 1_000);

const guesses = read('guesses');
const link = { engine: guesses.engine, scenario: guesses.scenario, seed: null, overrides: [] };

test.each([
  ['recording', guesses],
  ['link', link],
])('an earlier %s keeps each guess about its graph, its delays and its sessions', (_, stored) => {
  const plan = planOf(stored);
  // The rows that begin with # were comments, and `Rack #B` was `Rack`.
  expect(plan.config.topology).toEqual([[1, 2, 3], [0], [0], [0], []]);
  // Markdown with full-width digits; pings as one-way delays in ms; a path in place of the third link.
  expect(listDelaysMs(plan)).toEqual([0, 20, 50, 20, 0, 30, 50, 30, 0]);
  // The column `failed` was ignored, and `bob` and `Bob` were two participants.
  expect(plan.churn[0].trace.processes.slice(1)).toEqual([
    { name: 'bob', changesUs: [0, 2e6] },
    { name: 'Bob', changesUs: [3e6, 4e6] },
  ]);
});

test('an earlier recording keeps its merged nodes, its cut title and its number of joins', () => {
  const plan = planOf(read('spellings'));
  expect(listDelaysMs(plan)).toEqual([0, 10, 10, 10, 0, 0, 10, 0, 0]);
  expect([plan.rawScenario.title, plan.actions[0].action.count]).toEqual(['Finger', 2]);
});

test('GraphML in a CDATA section stays a graph without links', () => {
  expect(planOf(read('embedded')).config.topology).toEqual([[], []]);
});

test.each(['guesses', 'spellings', 'embedded'])('a second migration of %s changes nothing', (name) => {
  expect(migrateRecording(read(name)).overrides).toEqual(read(name).overrides);
});

test("a former reading is no student's edit", () => {
  const topology = guesses.overrides.find((each) => each.startsWith('config.topology='));
  expect(isFromMigration(topology, guesses)).toBe(true);
});

test('the scenario of an exercise is migrated too', () => {
  const { lesson } = withFormerReadings({ ...link, lesson: { exercise: {} } });
  expect(['config.strategy=described', ...lesson.exercise.set]).toEqual(guesses.overrides);
});

test('a file of this release, and one without guesses, get no overrides', () => {
  const text = 'system: gossip\nchurn: { trace: f }\ndata: { f: "# Sessions\\na,0,5" }';
  const others = [{ engine: THIS_RELEASE }, { scenario: { file: 'a', text } }];
  expect(others.flatMap((each) => withFormerReadings({ ...link, ...each }).overrides)).toEqual([]);
});
