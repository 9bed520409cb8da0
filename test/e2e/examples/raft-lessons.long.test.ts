/** What Raft's lessons say of their runs, and what its picture shows of them. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { raft } from '../../../docs/examples/famous/raft/raft.ts';
import { runAttemptToEnd } from '../../../player/lesson/exercise-runs.ts';
import { Simulation } from '../../../sim/index.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';

const readLesson = (name: string) =>
  readRecording(readFileSync(`docs/examples/famous/raft-${name}/raft-${name}.recording`), name);

function sceneAt(name: string, seconds: number, overrides: readonly string[] = []) {
  const systems = new Map([['raft', raft]]);
  const loaded = loadScenario(readLesson(name).scenario.text, { file: name, systems, overrides });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const simulation = new Simulation(loaded.plan);
  simulation.runUntil(seconds * 1e6);
  const { world, judged } = simulation;
  return raft.scene(world, judged, { selected: null, isHeld: false, answers: world.ended().toReversed() });
}

/** The terms in each row of the grid, with `|` as the commit mark. */
const terms = ({ grid }) =>
  grid.rows.map(({ label = '', cells, committed }) =>
    [label, ...cells.map((cell, i) => `${cell?.group ?? ''}${i + 1 === committed ? '|' : ''}`)].join(''),
  );

const sentence = ({ now }) => now.map((part) => (typeof part === 'string' ? part : part[0])).join('');

describe('Figure 8', () => {
  const FIXED = ['variant=fixed'];
  const { compare } = readLesson('figure-8').moments.at(-1);

  test.each([
    ['(a)', 3.6, [], ['1|2', '1|2', '1|', '1|', '1|']],
    ['(b)', 6.2, [], ['1|2', '1|2', '1|', '1|', '1|3']],
    ['(c)', 11.6, [], ['12|4', '12|', '12|', '1|', '1|3']],
    ['(c) with the fix', 11.6, FIXED, ['124', '1|2', '1|2', '1|', '1|3']],
    ['(d)', 18.2, [], ['13|', '13|', '13|', '13|', '13|', 'lost2']],
    ['(d) with the fix', 18.2, FIXED, ['13', '1|3', '1|3', '1|3', '13']],
    ['(e)', 16.2, compare.set, ['124|', '124|', '124|', '1|', '13']],
  ])('%s has the logs of the paper', (_step, seconds, overrides, rows) => {
    expect(terms(sceneAt('figure-8', seconds, overrides))).toEqual(rows);
  });
});

test.each([
  ['leader-election', 4, 'There is no leader.'],
  ['leader-election', 24, 'S1 and S4 are candidates in term 2.'],
  ['leader-election', 30, 'S2 leads term 3.'],
  ['log-replication', 23.9, 'S4 leads term 2. S1 still acts as leader of term 1.'],
  ['forgotten-vote', 9.5, 'S1 and S2 both lead term 1.'],
  ['figure-8', 18.2, 'The committed entry "x = 2" is lost.'],
  ['stale-read', 6.05, 'Stale read: S1 returned x = 1.'],
  ['two-removals', 12.6, 'The committed entry "remove S1" is lost.'],
])('the picture of %s at %d s says: %s', (name, seconds, text) => {
  expect(sentence(sceneAt(name, seconds))).toBe(text);
});

test('the grid marks different entries that were committed at one index', () => {
  const states = (overrides: readonly string[]) =>
    sceneAt('forgotten-vote', 9.5, overrides).grid.rows.map(({ cells }) => cells[0]?.state);
  expect(states([])).toEqual(['wrong', 'wrong', undefined]);
  expect(states(['variant=fixed'])).toEqual([undefined, undefined, undefined]);
});

test.each([
  ['leader-election', ['200ms 50ms']],
  ['log-replication', ['5 150ms', '5 300ms']],
  ['forgotten-vote', ['S4']],
  ['figure-8', ['1s 6s true']],
  ['deaf-server', ['150ms true true', '300ms true true']],
  ['stale-read', ['150ms 50ms 3 true']],
  ['two-removals', ['S3 S4']],
])('the exercise of %s has only the solutions %j', (name, solutions) => {
  const { exercise } = readLesson(name).lesson;
  const { change, atMost = change.length, seeds } = exercise;
  const attempts = change
    .reduce((all, { key, values }) => all.flatMap((others) => values.map((each) => ({ ...others, [key]: each }))), [{}])
    .filter((chosen) => change.filter(({ key, values, given = values[0] }) => chosen[key] !== given).length <= atMost);
  const passes = (chosen) => (seed) => runAttemptToEnd({ ...exercise, seeds: [seed] }, chosen, raft).runs[0].passed;
  const solved = attempts.filter((chosen) => seeds.every(passes(chosen)));
  expect(solved.map((chosen) => Object.values(chosen).join(' '))).toEqual(solutions);
});
