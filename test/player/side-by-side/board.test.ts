import { describe, expect } from 'vitest';
import { buildBoard } from '../../../player/side-by-side/board.ts';
import { formatPercent } from '../../../player/side-by-side/format.ts';
import { markCell } from '../../../player/side-by-side/marks.ts';
import { Runs } from '../../../player/side-by-side/runs.ts';
import { sumOf } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/base/time.ts';
import { fc, test } from '../../support/property.ts';
import { createExperiment, PARTITION, readReport, readRow } from './experiments.ts';

function play(levels: Readonly<Record<string, readonly string[]>>, text?: string) {
  const runs = new Runs(createExperiment(levels, text));
  runs.advance(runs.stepAt(Infinity));
  return { runs, at: (seconds = Infinity) => buildBoard(runs, runs.stepAt(seconds * SECOND), 35) };
}

const NEWS = [
  'system=news',
  'config={ areas: 1 }',
  'participants.service={ role: node, host: west-1, replicas: 1 }',
  'participants.agent={ role: agent, host: west-2 }',
  'participants.database={ role: database, host: west-2 }',
];

describe('during and after a partition', () => {
  const { runs, at } = play({ chord: [PARTITION], news: [...NEWS, PARTITION] });

  test.each([11, 18, 23, 33])('each row equals the report of a run that stops at %is', (seconds) => {
    const reports = runs.experiment.runs.map(({ plan }) => readReport(plan, seconds * SECOND));
    expect(at(seconds).rows.map(readRow)).toEqual(reports);
  });

  test('the heal does not take back that a side had no results', () => {
    const [before, after] = [21.9, 33].map((seconds) => at(seconds).rows[1].strips[1].counts);
    expect(before.noResult).toBeGreaterThan(30);
    expect(after.noResult).toBeGreaterThanOrEqual(before.noResult);
    expect(after.correct).toBe(0);
  });

  test('the board names the sides, the period, and the servers that one side lacks', () => {
    const { faults, period, rows } = at();
    expect(faults).toEqual(['From 0:12 to 0:22, a partition separated west (2 hosts) from east (2 hosts).']);
    expect(period).toBe('Requests from 0:12 to 0:22');
    expect(rows[1].facts).toContain('Only in west: database, agent, gateway, node.');
  });

  test('an earlier moment shows nothing of the future', () => {
    const early = new Runs(runs.experiment);
    early.advance(early.stepAt(11 * SECOND));
    expect(at(11)).toEqual(buildBoard(early, early.ready, 35));
    expect(at(11).faults).toEqual(['No fault so far.']);
  });

  test('the strips have each wrong result, and none before its cause', () => {
    const cells = at().rows[0].strips.map((strip) => strip.cells);
    const wrong = runs.tracks[0].simulation.history.filter(({ judgement }) => judgement?.verdict === 'denied');
    expect(wrong.length).toBeGreaterThan(0);
    expect(sumOf(cells.flat(2), (cell) => cell.wrong)).toBe(wrong.length);
    const before = at().phases.findIndex(({ name }) => name === 'partition');
    expect(
      sumOf(
        cells.flatMap((phases) => phases.slice(0, before).flat()),
        (cell) => cell.wrong + cell.noResult,
      ),
    ).toBe(0);
  });
});

test('a row counts the requests that no process accepted, as the report does', () => {
  const script = 'script={ at: 14s, request: { node: ben } }';
  const { runs, at } = play({ chord: ['faults={ at: 12s, crash: ben }', script] });
  expect(runs.tracks[0].simulation.unservedRequests).toHaveLength(1);
  expect(readRow(at().rows[0])).toEqual(readReport(runs.experiment.runs[0].plan, Infinity));
});

test('a row says what ran on a host that has crashed', () => {
  const crash = 'faults={ at: 12s, crashHost: west-2 }';
  const { faults, rows, isFair } = play({ chord: [crash], news: [...NEWS, crash] }).at();
  expect(faults).toEqual(['At 0:12, 1 of 4 hosts crashed: west-2.']);
  expect(rows.map(({ facts }) => facts[0])).toEqual([
    'west-2 ran client ben.',
    'west-2 ran database, agent, client ben.',
  ]);
  expect(rows[1].facts).toContain('The crash missed its only gateway and node.');
  expect(isFair).toBe(true);
});

test('the board names the traits in which runs differ', () => {
  const text = 'system: supernode\nduration: 2s\nworkload: { find: 1/s }';
  const [[name]] = Object.entries(createExperiment({ a: [] }, text).runs[0].plan.configInputs?.traits ?? {}).filter(
    ([, is]) => is === false,
  );
  expect(play({ off: [], on: [`traits.${name}=true`] }, text).at().traits).toEqual([
    `Only on has these traits (feature flags): ${name}.`,
  ]);
});

test.each([
  ['nothing for another setting', [], ['config.stabilize=2s'], /^Same hosts, faults and requests/],
  [
    'a server on a host of its own',
    ['duration=8s', 'measure='],
    ['duration=8s', 'measure=', 'system=supernode'],
    /^The hosts differ from 0:00 on\./,
  ],
  [
    'another victim',
    ['faults={ at: 12s, crash: ana }'],
    ['faults={ at: 12s, crash: ben }'],
    /^The faults differ from 0:12 on\./,
  ],
  ['a fault in one run', [], ['faults={ at: 15s, crash: ben }'], /^The faults differ from 0:15 on\./],
  ['other sides', [PARTITION], [PARTITION.replace(', east-2', '')], /^The faults differ from 0:12 on\./],
  ['other files at the same times', [], ['workload.1.request.latest=1'], /^The requests differ from 0:0[67]/],
])('the check of fairness finds %s', (_, a, b, expected) => {
  expect(play({ a, b }).at().conditions.join(' ')).toMatch(expected);
});

test.prop([fc.nat(500), fc.integer({ min: 1, max: 500 }), fc.nat(500), fc.nat(500)])(
  'a cell with a wrong result has a mark for it',
  (correct: number, wrong: number, noResult: number, unfinished: number) => {
    expect(['wrong', 'both']).toContain(markCell({ correct, wrong, noResult, unfinished }).kind);
  },
);

test('rounding hides no failure', () => {
  expect([1, 999, 1000, 0].map((count) => formatPercent(count, 1000))).toEqual(['<1%', '>99%', '100%', '0%']);
});
