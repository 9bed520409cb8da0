/** The latency of a message tells whether it went between the halves, without asking the selectors. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { defineMachine, defineSystem } from '../../../sim/protocol.ts';
import { formatProblems, loadScenario } from '../../../sim/scenario/load.ts';

const SESSIONS = { sessions: { length: { exponential: '2s' }, downtime: '500ms', crashes: 1, return: false } };

/** The latencies in milliseconds of the messages that were sent during the fault, and arrived. */
function listLatencies(fault: object, more: object): number[] {
  const latencies = new Set<number>();
  const peer = defineMachine({
    start: (_boot, _saved, ctx) => ctx.setTimer({ kind: 'tick' }, SECOND / 2) ?? null,
    onTimer(state, { timer }, ctx) {
      for (let other = 0; other < ctx.self; other++) ctx.send(other, { kind: 'ping', sentUs: run.nowUs });
      ctx.setTimer(timer, SECOND / 2);
      return state;
    },
    onDatagram(state, { message: { sentUs } }) {
      if (sentUs > 3 * SECOND) latencies.add((run.nowUs - sentUs) / 1000);
      return state;
    },
  });
  const text = JSON.stringify({
    system: 'pings',
    duration: '8s',
    participants: { left: { count: 3 }, right: { count: 3 } },
    network: {
      regions: {
        names: ['eu', 'us'],
        placement: { us: 'right' },
        latency: [
          ['1ms', '9ms'],
          ['9ms', '2ms'],
        ],
      },
    },
    faults: { at: '3s', ...fault },
    ...more,
  });
  const systems = new Map([['pings', defineSystem({ name: 'pings', roles: { peer } })]]);
  const loaded = loadScenario(text, { file: 'a.yaml', systems });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems));
  const run = new Simulation(loaded.plan);
  run.run();
  return [...latencies].sort();
}

test.each([
  [{ partition: ['eu', 'us'] }, [SESSIONS, { joins: '1/s' }], [1, 2]],
  [{ partition: ['rest', 'eu'] }, [SESSIONS, { joins: '1/s' }], [1, 2]],
  [{ partition: ['left', 'right'] }, SESSIONS, [1, 2]],
  [{ partition: ['right', 'rest'] }, SESSIONS, [1, 2]],
  [{ partition: ['0-2', '3-5'] }, SESSIONS, [1, 2]],
  [{ degrade: { between: ['eu', 'us'], loss: 1 } }, SESSIONS, [1, 2]],
  [{ isolate: 'right' }, SESSIONS, [1]],
])('under churn, nothing crosses %j', async (fault, churn, within) => {
  const holds = (seed: number) => void expect(listLatencies(fault, { churn, seed })).toEqual(within);
  await fc.assert(fc.property(fc.nat(), holds), { numRuns: 5 });
});
