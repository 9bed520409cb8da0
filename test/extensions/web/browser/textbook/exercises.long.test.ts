/** The fields of each exercise lead to the book's answer, or to a message at the right field. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Exercise, listSteps, readFields } from '../../../../../extensions/web/browser/textbook/exercise.ts';
import { listExercises } from '../../../../../extensions/web/browser/textbook/exercises.ts';
import { solve } from '../../../../../extensions/web/browser/worker/solve.ts';
import type { WorkerState } from '../../../../../extensions/web/browser/worker/state.ts';
import packageJson from '../../../../../package.json' with { type: 'json' };
import { systems } from '../../../../../protocols/registry.ts';

const clock = { now: () => 0, after: () => () => {}, soon: () => () => {} };
const named = (name: string) => listExercises().find((each) => each.name === name) as Exercise;

/** @param query as in the page's URL. */
function outputOf(name: string, query: string) {
  const exercise = named(name);
  const fields = readFields(exercise, new URLSearchParams(query));
  const scenario = { file: 'a.yaml', text: exercise.writeScenario(fields) };
  const run = {
    engine: packageJson.version,
    scenario,
    seed: null,
    overrides: [],
    recording: null,
    event: null,
    fingerprint: null,
  };
  const solution = solve({ run, everyUs: exercise.everyUs, paths: exercise.paths }, {
    systems,
    clock,
  } as unknown as WorkerState);
  const { text, detail = '', table } = exercise.readAnswer(solution, fields);
  const steps = listSteps(exercise, solution, fields).map(({ page, sentence }) => sentence ?? page.sentence);
  return { text: `${text} ${detail}`, rows: table?.rows.map((row) => row.join(' ')), steps };
}

test.each([
  ['lookup', '', /^1 → 18 → 20 → 21 → 28 .* Hops: 4/],
  ['lookup', 'start=28&key=12', /^28 → 4 → 9 → 11 → 14 /],
  ['lookup', 'start=28', /^28 Node.* Hops: 0/],
  ['lookup', 'bits=6&ids=1 8 14 21 32 38 42 48 51 56&start=8&key=54&end=predecessor', /^8 → 42 → 51 → 56 .* Hops: 2/],
  ['lookup', 'bits=3&ids=0,1,3&start=3&key=1', /^3 → 0 → 1 /],
  ['tree', '', /reaches 12 nodes.* 12\. Duplicates: 0/],
  ['tree', 'degree=2&levels=4&start=8&ttl=3', /reaches 5 nodes/],
  ['grid', '', /reaches 24 nodes.* 40\. Duplicates: 16/],
  ['rumor', 'k=1&nodes=200', /is (1[4-9]|2[0-6])\.\d %.* 20\.3 %/],
  ['quorum', '', /returns the latest/],
  ['quorum', 'r=2', /misses the write/],
  ['quorum', 'n=7&r=3&w=4', /misses the write\. R \+ W = 7 ≤ N = 7, so .* A separate rule .* always overlap/],
  ['quorum', 'n=3&r=3&w=1', /latest version\. R \+ W = 4 > N = 3, so .* A separate rule .* can miss/],
  ['quorum', 'n=3&r=1&w=3', /returns the latest/],
])('%s with "%s" has the answer of the book', (name, query, answer) => {
  expect(outputOf(name, query).text).toMatch(answer);
});

test('each step of a lookup names the finger that it uses', () => {
  const hops = outputOf('lookup', '').steps.flatMap((text) => /^Node (\d+) .* finger (\d)/.exec(text)?.slice(1) ?? []);
  expect(hops.join(' ')).toBe('1 5 18 2 20 1 21 1');
});

test.each([
  ['grid', [/Before/, /TTL 3/, /reached 4 /, /reached 12 /, /reached 24 /]],
  ['quorum', [/Before/, /write goes to 10/, /read asks 3/, /overlap in n9/]],
])('the %s has one step for each thing that happens', (name, steps) => {
  expect(outputOf(name, '').steps).toEqual(steps.map((step) => expect.stringMatching(step)));
});

test.each([
  // The starts from 23 to 30: four of node 22, and one each of 7, 13 and 58.
  ['node=30&event=join', 7],
  // The starts from 36 to 41: three of node 35, and one each of 7 and 22.
  ['node=41&event=crash', 5],
])('the steps of "%s" count up to the %i rows of the answer', (query, all) => {
  const { rows, steps } = outputOf('fingers', `bits=6&ids=2 7 13 22 35 41 50 58&${query}`);
  const counts = steps.slice(1, -1).map((text) => /(\d+) of (\d+)/.exec(text)?.slice(1).map(Number));
  expect(rows).toHaveLength(all);
  expect(counts.map((count) => count?.[1])).toEqual(counts.map(() => all));
  expect(counts[0][0]).toBeLessThan(all);
  expect(counts.at(-1)[0]).toBe(all);
});

test('the picture follows a flood up to the largest TTL', () => {
  const { text, steps } = outputOf('tree', 'degree=2&levels=7&start=64&ttl=12');
  expect([text, steps.at(-1)]).toEqual([expect.stringMatching(/reaches 126 /), expect.stringMatching(/reached 126 /)]);
});

test('a join or a crash changes the rows whose start has another successor', async () => {
  const ring = fc.uniqueArray(fc.nat(15), { minLength: 3, maxLength: 6 });
  await fc.assert(
    fc.property(ring, fc.boolean(), ([node, ...others], joins) => {
      const [before, after] = joins ? [others, [node, ...others]] : [[node, ...others], others];
      const successor = (ids: number[], key: number) => ids.toSorted((a, b) => ((a - key) & 15) - ((b - key) & 15))[0];
      const expected = others.flatMap((id) =>
        [1, 2, 3, 4].flatMap((row) => {
          const start = (id + 2 ** (row - 1)) % 16;
          const [old, now] = [successor(before, start), successor(after, start)];
          return old === now ? [] : `${id} ${row} ${start} ${old} ${now}`;
        }),
      );
      const { rows = [] } = outputOf('fingers', `bits=4&ids=${before}&node=${node}&event=${joins ? 'join' : 'crash'}`);
      expect(rows.toSorted()).toEqual(expected.toSorted());
    }),
    { seed: 1, numRuns: 8 },
  );
});

test.each([
  ['lookup', 'bits=4', 'ids', /"18" .* 0 to 15/],
  ['lookup', 'bits=', 'bits', /Enter a whole number/],
  ['lookup', 'ids=1,4,4', 'ids', /4 occurs twice/],
  ['lookup', 'ids=1', 'ids', /2 to 64/],
  ['lookup', 'key=2.5', 'key', /"2.5"/],
  ['lookup', 'start=2', 'start', /not among/],
  ['fingers', 'node=9', 'node', /already/],
  ['tree', 'levels=8', 'levels', /3280 nodes/],
  ['quorum', 'r=13', 'r', /1 to 12/],
])('%s with "%s" is refused at its field', (name, query, field, message) => {
  expect(() => outputOf(name, query)).toThrow(
    expect.objectContaining({ name: 'FieldError', field, message: expect.stringMatching(message) }),
  );
});
