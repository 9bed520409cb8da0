/** What `tables-from-trace.long.test.ts` cannot see in a trace, or does not draw. */
import { expect, test } from 'vitest';
import { sumOf } from '../../../sim/base/collections.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { formatIncidents } from '../../../sim/report/incident-text.ts';
import { listIncidents } from '../../../sim/report/incidents.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { loadText, runText } from '../../support/load-text.ts';

const RING = 'system: chord, nodes: 8, duration: 1m, config: { idBits: 8, stabilize: 1s, fixFingers: 200ms }';
const report = (keys: string) => reportOf(runText(`{ ${keys} }`), { title: '', file: '', overrides: [] });

test('a request that ends long after the repair counts for its fault, at the time of its end', () => {
  const { incidents } =
    report(`system: news, variant: described, duration: 30s, config: { areas: [sport], phase: together },
    pace: demonstration,
    participants: { ida: { subscriptions: [sport] }, agent: { role: agent }, database: { role: database },
      east: { role: node, replicas: 1 }, west: { role: node, replicas: 1 } },
    script: [{ at: 6s, publish: { node: ida, area: sport, text: Rain } }, { at: 9s, read: { node: ida, area: sport } }], faults: [{ at: 8.5s, crash: west }]`);
  expect(incidents).toMatchObject([{ repair: 'done', wrong: 0, noResult: 1 }]);
  expect(incidents[0].lastHarmUs).toBeGreaterThan(incidents[0].repairedUs + 10 * SECOND);
});

test('a failover repairs a pause before its end', () => {
  const { incidents } = report(`system: news, variant: hardened, nodes: 4, duration: 20s, config: { standby: true },
    faults: [{ at: 10s, pause: primary }]`);
  expect(incidents).toMatchObject([{ endedUs: null, repair: 'done' }]);
  expect(incidents[0].properties).toContain('every service responds');
});

test.each([
  ['crash: n3', true],
  ['pause: { nodes: n3, for: 20s }', true],
  ['isolate: { nodes: n3, for: 20s }', true],
  ['degrade: { nodes: n3, loss: 90%, for: 20s }', false],
])('`%s` is detected when a peer first skips its successor, unless that is a false alarm', (fault, isDetected) => {
  const run = new Simulation(loadText(`{ ${RING}, faults: { at: 5s, ${fault} } }`).plan);
  const listSuccessors = () =>
    Array.from({ length: 8 }, (_, each) => run.world.process(each).state.successors[0]?.address).join();
  run.runUntil(5 * SECOND);
  for (const before = listSuccessors(); listSuccessors() === before;) run.step();
  const changedUs = run.nowUs;
  run.run();
  expect(listIncidents(run).incidents[0].detectedUs).toBe(isDetected ? changedUs : null);
});

test.each([
  ['crash: { nodes: n3, restart: after 30s }', 'restarted: n3', ['crash n3', 'restart n3']],
  ['pause: { nodes: n3, for: 30s }', 'resumed: n3', ['pause n3']],
  ['isolate: { nodes: n3, for: 30s }', 'healed: isolate n3', ['isolate n3']],
])('the end of `%s` is the line "%s"', (fault, what, names) => {
  const { transcript, incidents } = report(`${RING}, faults: { at: 5s, ${fault} }`);
  expect(transcript.faultLines.filter(({ kind }) => kind === 'ended')).toMatchObject([{ startUs: 35 * SECOND, what }]);
  expect(incidents.flatMap(({ faults }) => faults)).toEqual(names);
});

test('an end that an action brings has only the line of that action', () => {
  const { transcript, incidents } = report(`${RING}, faults: [{ at: 5s, pause: n3 }, { at: 9s, crash: n3 }]`);
  expect(transcript.faultLines.map(({ kind }) => kind)).toEqual(['repaired']);
  expect(incidents).toMatchObject([{ faults: ['pause n3', 'crash n3'], endedUs: 9 * SECOND }]);
});

test('under endless churn, each scripted fault has its own row, and the churn has no repair', () => {
  const { incidents } = report(
    `${RING}, churn: { joins: 1/s }, faults: [{ at: 20s, crash: n3 }, { at: 40s, crash: n4 }]`,
  );
  expect(incidents).toMatchObject([
    { faults: ['churn'], repair: 'unknown', endedUs: null },
    { faults: ['crash n3'], detectedUs: expect.any(Number) },
    { faults: ['crash n4'], detectedUs: expect.any(Number) },
  ]);
});

test('the requests that a peer would have made after its shutdown count in both tables', () => {
  const { incidents, requests } = report(`system: superpeer, variant: described, nodes: 4, duration: 30s,
    config: { superpeers: 2 }, workload: { search: { every: 1s, per: node, from: 2s } }, faults: { at: 10s, crash: superpeer-1 }`);
  expect(requests[0].kinds.noResult.unserved).toBeGreaterThan(30);
  expect(sumOf(incidents, ({ noResult }) => noResult)).toBe(requests[0].noResult);
});

test('after a return to a checkpoint, the rows are those of that time, and continue alike', () => {
  const faults = 'faults: [{ at: 5s, pause: { nodes: n3, for: 10s } }, { at: 40s, crash: n4 }]';
  const run = new Simulation(loadText(`{ ${RING}, workload: { lookup: 5/s }, ${faults} }`).plan);
  run.runUntil(10 * SECOND);
  const [checkpoint, before] = [run.snapshot(), listIncidents(run)];
  run.run();
  const after = listIncidents(run);
  run.restore(checkpoint);
  expect(listIncidents(run)).toEqual(before);
  run.run();
  expect(listIncidents(run)).toEqual(after);
});

test('the times after the first are offsets', () => {
  const harm = { wrong: 1, noResult: 2_000, lastHarmUs: 80_260_000 };
  const times = { beganUs: 10e6, endedUs: null, detectedUs: 10_188_400, repair: 'done', repairedUs: 12e6 };
  const beforeFaults = { wrong: 0, noResult: 1, lastHarmUs: 3e6 };
  expect(formatIncidents({ incidents: [{ faults: [...'abcd'], ...times, ...harm }], beforeFaults }).rows).toEqual([
    ['before any', '0s', '–', '–', '–', '0', '1', '+3s'],
    ['a + b + 2 more', '10s', '–', '+188ms', '+2s', '1', '2,000', '+1m10.3s'],
  ]);
});

test('a fault is not detected when its victim is given up after another fault', () => {
  const { incidents } = report(`${RING}, faults: [{ every: 5s, until: 12s, pause: { nodes: n3, for: 1ms } },
    { at: 20s, crash: n3 }]`);
  expect(incidents.map(({ detectedUs }) => detectedUs !== null)).toEqual([false, true]);
});

test('each victim of an aimed crash has its own restart, and the row begins with the first', () => {
  const { incidents, transcript } = report(`${RING},
    faults: { at: 5s, crash: { nodes: [n0, n3], when: received, within: 5s, restart: after 30s } }`);
  expect(incidents[1].beganUs).toBe(incidents[0].beganUs + 30 * SECOND);
  expect(incidents[1].faults[0]).toMatch(/^restart n[03]$/);
  const ends = transcript.faultLines.filter(({ kind }) => kind === 'ended').map(({ what }) => what);
  expect(ends.toSorted()).toEqual(['restarted: n0', 'restarted: n3']);
});
