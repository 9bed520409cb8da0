import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { RecordedDraws } from '../../../../sim/engine/recorded-draws.ts';
import { Simulation } from '../../../../sim/index.ts';
import { defineOperations } from '../../../../sim/protocol.ts';
import { fault } from '../../../support/engine/scripted-runs.ts';
import { calls, planCalls, runCalls } from '../../../support/systems/calls.ts';

const startsMs = ({ history }: Simulation) => history.map(({ startUs }) => startUs / 1000);
const CRASH = { faults: { at: '5ms', crash: { nodes: 1, restart: 'after 20ms' } } };

test.each([
  ['a client waits for its think time before each request', { clients: 1, think: '20ms', count: 3 }, {}, [20, 50, 80]],
  ['each client waits for its own result', { clients: 2, count: 4 }, {}, [0, 0, 10, 20]],
  ['requests start between `from` and `until`', { clients: 1, from: '100ms', until: '125ms' }, {}, [100, 110, 120]],
  [
    '`per: node` gives each process its clients',
    { clients: 2, per: 'node', by: '1-2', count: 5 },
    { nodes: 3 },
    [0, 0, 0, 0, 10],
  ],
  ['a client that finds no live process goes on after 100 ms', { clients: 1, count: 4 }, CRASH, [0, 105, 115]],
  ['the clients of a process restart with it', { clients: 1, per: 'node', count: 3 }, CRASH, [0, 25, 35]],
  ['virtual time advances even if requests take no time', { clients: 1, count: 3 }, { processing: [] }, [0, 1, 2]],
])('closed-loop workload: %s', (_, load, more, expected) => {
  expect(startsMs(runCalls(load, more).run)).toEqual(expected);
});

test.each([
  [{ clients: 2, rate: '1/s' }, /only one of `clients`/],
  [{ rate: '1/s', think: '1s' }, /`think` only together with `clients`/],
  [{ clients: 0 }, /workload\.call\.clients/],
])('the invalid closed-loop workload %j is refused', (load, message) => {
  expect(() => planCalls(load)).toThrow(message);
});

test('a workload passes `clients` and `think` on to an operation that has arguments of these names', () => {
  const operations = defineOperations({
    call: { description: '', arguments: { clients: z.int().default(1), think: z.string().default('') } },
  });
  const [load] = planCalls({ rate: '1/s', clients: 3, think: 'hard' }, {}, { ...calls, operations }).workload;
  expect(load).toMatchObject({ arrivals: { kind: 'rate' }, arguments: { clients: 3, think: 'hard' } });
});

describe('a counterfactual run from a checkpoint', () => {
  function record(load: object) {
    const draws = new RecordedDraws();
    const processing = { nodes: 0, time: { exponential: '10ms' } };
    const run = new Simulation(planCalls({ count: 30, ...load }, { processing }), { draws });
    run.runUntil(30_000);
    const checkpoint = run.snapshot();
    run.run();
    const recorded = { fingerprint: run.fingerprint, startsMs: startsMs(run), history: run.history };
    const rewind = (intervention = {}) => {
      draws.replayWith(intervention);
      run.restore(checkpoint);
      run.setDraws(draws);
    };
    return { run, draws, recorded, rewind };
  }

  test('has the fingerprint of the recorded run if nothing is changed', () => {
    const { run, recorded, rewind } = record({ clients: 3 });
    rewind();
    run.run();
    expect(run.fingerprint).toBe(recorded.fingerprint);
  });

  test('starts each closed-loop operation at its recorded time, even if an added pause delays the results', () => {
    const { run, recorded, rewind } = record({ clients: 3 });
    rewind();
    run.inject(fault('pause', { nodes: 0, for: '2s' }), 'pause');
    run.run();
    expect(run.history.at(-1).endUs).toBeGreaterThan(2e6);
    expect(startsMs(run)).toEqual(recorded.startsMs);
  });

  test('keeps the service times of the other messages if one is removed', () => {
    const { run, draws, recorded, rewind } = record({ clients: 1, think: '50ms' });
    rewind({ removed: new Set([draws.packets[0]]) });
    run.run();
    expect(run.history.map(({ endUs }) => endUs)).toEqual(recorded.history.map(({ endUs }) => endUs).with(0, null));
  });
});
