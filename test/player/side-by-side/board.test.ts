import { describe, expect } from 'vitest';
import { buildBoard } from '../../../player/side-by-side/board.ts';
import { formatPercent } from '../../../player/side-by-side/format.ts';
import { markCell } from '../../../player/side-by-side/marks.ts';
import { Runs } from '../../../player/side-by-side/runs.ts';
import { sumOf } from '../../../sim/base/collections.ts';
import { SECOND } from '../../../sim/base/time.ts';
import { Simulation } from '../../../sim/index.ts';
import { fc, test } from '../../support/property.ts';
import { createExperiment, listFacts, PARTITION, readReport, readRow } from './experiments.ts';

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
    expect(faults).toEqual(['From 0:12 to 0:22, a partition cut side A (west-1 +1) from side B (east-1 +1).']);
    expect(period).toBe('Requests from 0:12 to 0:22');
    expect(rows.map(({ cause }) => cause[0])).toEqual([
      expect.stringMatching(/^Why .*across the partition/),
      'Only side A has its database, agent, gateway and node.',
    ]);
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
  expect(faults).toEqual(['At 0:12, 1 of 4 hosts crashed: west-2.', '1 client went down too.']);
  expect(listFacts(rows[0])).toContain('Without west-2, it lacked 1 of its 4 peers. It has no servers.');
  expect(rows[1].cause[0]).toMatch(/^Why no result.*: it was without its only database and its only agent\.$/);
  expect(rows[1].facts).toContain('Its only gateway and node survived, as west-1 was not hit.');
  expect(isFair).toBe(true);
});

test('a server that another fault has hit has not survived, and a host that is down cannot crash', () => {
  const faults =
    'faults=[{ at: 11s, crash: database }, { at: 12s, crashHost: west-1 }, { at: 13s, crashHost: west-1 }]';
  const board = play({ news: [...NEWS, faults] }).at();
  expect(listFacts(board.rows[0])).toContain('Its only agent survived, as west-2 was not hit.');
  expect(board.faults.join(' ')).not.toContain('0:13');
});

test('a crash is told with the peers that ran then, whoever left before or joins later', () => {
  const faults = 'faults=[{ at: 11s, crash: ana }, { at: 12s, crashHost: west-2 }]';
  const { at } = play({ chord: [faults, 'script={ at: 20s, join: 2 }'] });
  expect(at(13).faults).toContain('At 0:12, 1 of 4 hosts crashed: west-2.');
  expect(listFacts(at().rows[0])).toContain('Without west-2, it lacked 1 of its 3 peers.');
});

test('a host that crashes again is told once', () => {
  const crash = (at: string) => `{ at: ${at}, crashHost: { nodes: west-2, restart: 2s } }`;
  const facts = listFacts(play({ chord: [`faults=[${crash('12s')}, ${crash('20s')}]`] }).at().rows[0]);
  expect(facts.filter((fact) => fact.startsWith('Without'))).toEqual(['Without west-2, it lacked 1 of its 4 peers.']);
});

test('a row says which failures were there before the fault, and for which files', () => {
  const gossip = ['system=gossip', 'config={ t1: 500ms, t2: 250ms }', 'workload.1.request.latest=12'];
  const { cause } = play({ gossip: [...gossip, 'faults={ at: 25s, crashHost: west-2 }'] }).at().rows[0];
  expect(cause.join(' ')).toMatch(/^Why wrong.*: files under [12]s old had not spread, as before the fault\.$/);
});

test('a row blames no fault if all files are too new, with and without it', () => {
  const gossip = ['system=gossip', 'config={ t1: 5s, t2: 1s }', 'workload.1.request.latest=1'];
  const { cause } = play({ gossip: [...gossip, 'faults={ at: 25s, crashHost: west-2 }'] }).at().rows[0];
  expect(cause).toEqual([expect.stringMatching(/"no such file", as before the fault\.$/)]);
});

test('a row says if a fault has made such failures more frequent', () => {
  const gossip = ['system=gossip', 'config={ t1: 500ms, t2: 250ms }', 'workload.1.request.latest=12'];
  const slow = ['faults={ at: 20s, degrade: { latency: 400ms } }', 'measure.from=20s'];
  expect(play({ gossip: [...gossip, ...slow] }).at().rows[0].cause[0]).toMatch(/not spread, more often than before\.$/);
});

test('a row names a false alarm as its cause, and has no failures without it', () => {
  const slow = 'faults={ at: 12s, degrade: { latency: 200ms, for: 10s } }';
  const { rows } = play({ short: [slow, 'overdue=20s', 'config.rpcTimeout=300ms'], long: [slow, 'overdue=20s'] }).at();
  expect(rows[0].cause[0]).toMatch(/: live peers were declared dead\.$/);
  expect(rows.map(({ measured }) => measured.wrong > 0)).toEqual([true, false]);
});

test('a row has the mean latency and the messages of its report', () => {
  const { runs, at } = play({ chord: ['measure={ from: 10s, until: 20s }'] });
  const simulation = new Simulation(runs.experiment.runs[0].plan);
  const [from, until] = [10, 20].map((seconds) => simulation.runUntil(seconds * SECOND) && simulation.counters.sent);
  simulation.run();
  const correct = simulation.history.filter(
    ({ startUs, judgement }) => startUs >= 10 * SECOND && startUs < 20 * SECOND && judgement?.verdict === 'correct',
  );
  expect(at().rows[0].latencyUs).toBeCloseTo(sumOf(correct, ({ startUs, endUs }) => endUs - startUs) / correct.length);
  expect(at().rows[0].messages).toBeCloseTo((until - from) / 4 / 10);
});

test.each([
  ['only one has sides', [PARTITION], ['system=supernode', PARTITION.replace('rest', '[ana, ben]')], '0:10 to 0:30'],
  ['they measure other times', ['measure.until=20s'], ['measure.from=15s'], '0:15 to 0:20'],
])('all rows count the same period if %s', (_, a, b, times) => {
  const { period, rows } = play({ a, b }).at();
  expect(period).toBe(`Requests from ${times}`);
  const [one, other] = rows.map(({ strips }) => strips.map(({ counts }) => counts.total));
  expect(one).toEqual(other);
});

test('the head has the terms of all rows, and of each that differs', () => {
  const levels = { chord: [], news: NEWS, supernode: ['system=supernode'], hasty: ['config.rpcTimeout=1s'] };
  expect(play(levels).at(0).terms).toEqual([
    'Probes every 5s, timeout 2s, 1 strike.',
    'hasty: probes every 5s, timeout 1s, 1 strike.',
  ]);
});

test('a pause of a host is the same fault in all rows, and its client makes no requests', () => {
  const pause = 'faults={ at: 12s, pause: { nodes: west-1, for: 9s } }';
  const { faults, conditions, isFair } = play({ chord: [pause], news: [...NEWS, pause] }).at();
  expect(faults).toEqual(['At 0:12: pause west-1 for 9s.', '1 paused client made no requests.']);
  expect([isFair, conditions.join(' ')]).toEqual([true, expect.stringContaining('This is no ranking')]);
});

test('an empty row says that its run has no requests', () => {
  expect(play({ a: [] }, 'system: chord\nduration: 2s').at().rows[0].cause).toEqual(['No requests so far.']);
});

test('the board says what the traits do in which runs differ', () => {
  const text = 'system: supernode\nduration: 2s\nworkload: { find: 1/s }';
  expect(play({ off: [], on: ['traits.failsOver=true'] }, text).at().traits).toEqual([
    { heading: 'Only in on:', traits: [{ name: 'failsOver', text: 'nodes fail over to another supernode' }] },
  ]);
});

test.each([
  ['nothing for another setting', [], ['config.stabilize=2s'], /^Same conditions/],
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
  [
    'a longer pause',
    ['faults={ at: 12s, pause: { nodes: ana, for: 2s } }'],
    ['faults={ at: 12s, pause: { nodes: ana, for: 9s } }'],
    /^The faults differ from 0:12 on\./,
  ],
  [
    'a later restart',
    ['faults={ at: 12s, crashHost: { nodes: west-1, restart: 2s } }'],
    ['faults={ at: 12s, crashHost: { nodes: west-1, restart: 9s } }'],
    /^The faults differ from 0:12 on\./,
  ],
  [
    'nothing for the same host by another name',
    ['faults={ at: 12s, crashHost: west-1 }'],
    ['faults={ at: 12s, crashHost: ana }'],
    /^Same conditions/,
  ],
  ['a fault in one run', [], ['faults={ at: 15s, crash: ben }'], /^The faults differ from 0:15 on\./],
  ['other sides', [PARTITION], [PARTITION.replace(', east-2', '')], /^The faults differ from 0:12 on\./],
  ['another network', [], ['network.latency=9ms'], /^The runs differ in their networks/],
  ['another client', [], ['workload.0.publishFile.by=ana'], /^The requests differ from 0:04 on/],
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
