import { describe, expect, test } from 'vitest';
import { Simulation } from '../../../../sim/index.ts';
import { collectStatistics } from '../../../../sim/report/metrics/statistics.ts';
import { ask, clerks, clerksPlan, clerksReport, script } from '../../../support/systems/clerks.ts';

/** Two seconds of warm-up. The second clerk crashes at 1.5s and at 6s, and is away in between for a while. */
const BUSY = `measure: { from: 2s }
faults:
  - { at: 1500ms, crash: { nodes: 1, restart: after 1s } }
  - { at: 6s, crash: 1 }
${script(
  ask('1s'),
  ask('1s', '1ms', 'wrong'),
  ask('1s', '1s', 'correct', 1),
  ask('1s', '1m'),
  ask('2s', '1m'),
  ask('3s', '30ms'),
  ask('3s', '10ms', 'fair'),
  ask('3s', '20ms', 'fair'),
  ask('3s', '50ms', 'fair'),
  ask('3s', '60ms', 'fair'),
  ask('3s', '70ms', 'fair'),
  ask('4s', '5ms', 'stale'),
  ask('5s', '5ms', 'stale'),
  ask('5s', '2s', 'correct', 1),
  ask('7s', '1ms', 'correct', 1),
)}`;

describe('operations', () => {
  test('are counted from the end of the warm-up, with the good verdicts first', () => {
    const [{ verdicts, latency, correctLatency, ...counts }] = clerksReport(BUSY).operations;
    expect(counts).toEqual({
      operation: 'ask',
      plural: 'asks',
      begun: 10,
      completed: 8,
      aborted: 1,
      pending: 1,
      oldestPendingUs: 8_000_000,
      overdue: 0,
      overdueAfterUs: 10_000_000,
      skipped: 0,
      unserved: 1,
      unservedCauses: [{ cause: "the client's process was down", count: 1 }],
      // The sixth of eleven questions.
      timeToCorrectUs: 70_000,
      firstBadUs: 4_005_000,
      warmUp: { begun: 4, bad: 1 },
    });
    expect(verdicts.map(({ verdict, good, count, share }) => [verdict, good, count, share])).toEqual([
      ['fair', true, 5, 0.5],
      ['correct', true, 1, 0.1],
      ['stale', false, 2, 0.2],
      ['aborted', false, 1, 0.1],
      ['unserved', false, 1, 0.1],
    ]);
    expect(latency?.count).toBe(8);
    expect(latency?.min).toBe(5_000);
    expect(correctLatency?.count).toBe(6);
    expect(correctLatency?.min).toBe(10_000);
  });

  test('that the judge calls unserved are added to those that no process took', () => {
    const lines = `faults: { at: 1s, crash: 1 }\n${script(ask('2s', '1ms', 'unserved'), ask('2s', '1ms', 'fair', 1))}`;
    expect(clerksReport(lines).operations[0].verdicts).toMatchObject([{ verdict: 'unserved', count: 2, share: 1 }]);
  });

  test.each([
    ['none was asked for', '', []],
    ['one began', script(ask('1s')), ['ask']],
    ['one began in the warm-up', `measure: { from: 2s }\n${script(ask('1s'))}`, ['ask']],
    ['the workload had no time for one', 'workload: { ask: { rate: 1/1000h } }', ['ask']],
  ])('are in the report, or not, if %s', (_, lines, names) => {
    expect(clerksReport(lines).operations.map(({ operation }) => operation)).toEqual(names);
  });

  test('without a possible question are skipped', () => {
    const { operations } = clerksReport('workload: { ask: { every: 1s, verdict: skipped } }');
    expect(operations).toMatchObject([{ begun: 0, skipped: 10, latency: null, timeToCorrectUs: null }]);
  });

  test('of a kind that the system does not list have that kind as their name', () => {
    const plan = clerksPlan(script(ask('1s', '1m')));
    const operations = { ...clerks.operations, ask: { ...clerks.operations.ask, make: () => ({ kind: 'shout' }) } };
    const { shout: _, ...listed } = operations as typeof clerks.operations;
    const simulation = new Simulation({ ...plan, system: { ...clerks, operations: listed } });
    simulation.run();
    expect(collectStatistics(simulation).operations.map(({ plural, begun }) => `${begun} ${plural}`)).toEqual([
      '0 asks',
      '0 calls',
      '1 shout',
    ]);
  });
});
