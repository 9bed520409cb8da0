/** Requests at their limits: short time-outs, retransmissions, and late or foreign replies. */
import { describe, expect, test } from 'vitest';
import { type ObservedDrop, type ObservedEvent, Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import {
  at,
  constant,
  does,
  MS,
  planFor,
  type RunSpec,
  testTranscripts,
  UDP,
} from '../../../support/engine/scripted-runs.ts';
import { ask, echo, tell } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

const TCP = { transport: 'tcp', rtoUs: 100 * MS, retries: 2 } as const;
const silence = (n: number) => ({ kind: 'silence', n }) as const;

testTranscripts('./testdata/requests.txt', {
  'addresses just outside the run have no process': {
    actions: [does(0, 0, tell(-1, 1), tell(2, 2), ask(-1, echo(3)), ask(2, echo(4)))],
  },
  'a time-out is short if it is less than the round trip over UDP': {
    network: { requests: UDP },
    actions: [does(0, 0, ask(1, silence(1), 100 * MS), ask(1, echo(2), 99 * MS), ask(1, echo(3), 98 * MS))],
  },
  'a time-out is short if it is less than two round trips over TCP, but never on one host': {
    actions: [does(0, 1, ask(0, silence(1), 200 * MS), ask(0, echo(2), 40 * MS), ask(1, echo(3), 50))],
  },
  'a round trip has the delays of both directions, with rules and distances': {
    network: {
      requests: UDP,
      distances: { kind: 'matrix', size: 2, delaysUs: new Uint32Array([0, 1_000, 2_000, 0]) },
      links: [
        { from: who(0), to: who(1), bothWays: false, latency: constant(10) },
        { from: who(0), to: who(1), bothWays: true, loss: 0 },
      ],
    },
    actions: [does(0, 0, ask(1, echo(1), MS))],
  },
  'a reply is not sent again by a process that has crashed, but its host repeats a reset': {
    network: { requests: TCP },
    actions: [
      does(0, 0, ask(1, echo(1)), ask(1, silence(2))),
      at(120, 'isolate', { nodes: 'p1', for: '60ms' }),
      at(160, 'crash', 'p1'),
    ],
  },
  'a host that is down does not repeat a refusal': {
    network: { requests: TCP },
    actions: [
      at(0, 'crash', 'p1'),
      does(0, 0, ask(1, echo(1))),
      at(10, 'isolate', { nodes: 'p1', for: '60ms' }),
      at(60, 'crashHost', 'p1'),
    ],
  },
  'a request reaches its receiver although it has timed out': {
    actions: [does(0, 0, ask(1, echo(1), 120 * MS), ask(1, echo(2), 70 * MS))],
  },
  'over UDP a request that is cut off is not sent again': {
    network: { requests: { ...UDP, retries: 3 } },
    actions: [at(0, 'isolate', 'p1'), does(0, 0, ask(1, echo(1)))],
  },
  'only the receiver of a request can answer it': {
    nodes: 3,
    network: { requests: UDP },
    actions: [
      does(0, 0, ask(1, silence(1))),
      does(10, 1, effect('reply', { target: 0x100_0000, value: echo(2) })),
      does(60, 2, effect('reply', { target: 0x100_0000, value: echo(3) })),
      does(70, 1, effect('reply', { target: 0x100_0000, value: echo(4) })),
    ],
  },
});

/** A byte takes a microsecond. */
const FAST = 8_000_000;

function watched(spec: RunSpec) {
  const [events, drops] = [[] as ObservedEvent[], [] as ObservedDrop[]];
  const run = new Simulation(planFor(spec), {
    observer: { event: (event) => events.push(event), dropped: (drop) => drops.push(drop) },
  });
  run.run();
  const eventsOf = (...kinds: readonly string[]) => events.filter(({ kind }) => kinds.includes(kind));
  const timesOf = (...kinds: readonly string[]) => eventsOf(...kinds).map(({ timeUs }) => timeUs);
  return { run, drops, eventsOf, timesOf };
}

test.each([
  ['a connection', 0, [], [100, 300]],
  ['an acceptance', 10, [], [150, 350]],
  ['a request', 60, [], [200, 400]],
  ['a reply', 110, [], [250, 450]],
  ['a refusal', 10, [20], [150, 350]],
  ['the resets of a crash and of a request that comes after it', 110, [120], [220, 250, 420, 450]],
])('TCP tries twice more, after one time-out and after two: %s', (_, lossMs, crashesMs, timesMs) => {
  const { timesOf } = watched({
    network: { requests: { transport: 'tcp', rtoUs: 100 * MS, retries: 2 } },
    actions: [
      at(lossMs, 'degrade', { loss: 1 }),
      does(0, 0, ask(1, echo(1), 4_000 * MS)),
      ...crashesMs.map((ms) => at(ms, 'crash', 'p1')),
    ],
  });
  expect(timesOf('retransmit')).toEqual(timesMs.map((ms) => ms * MS));
});

describe('a request and its reply', () => {
  const distances = { kind: 'matrix', size: 2, delaysUs: new Uint32Array([0, 5_000, 7_000, 0]) } as const;
  const access = [{ who: who('all'), up: FAST, down: FAST }];

  test.each<[string, number, RunSpec['network'], readonly number[]]>([
    ['a link', 1_000, { bandwidth: FAST }, [51_000, 102_000]],
    ['a link', 10_000, { bandwidth: FAST }, [60_000, 120_000]],
    ['a long link', 1_000, { bandwidth: FAST, distances }, [56_000, 114_000]],
    ['a long link', 10_000, { bandwidth: FAST, distances }, [65_000, 132_000]],
    ['access lines', 1_000, { access }, [52_000, 104_000]],
    ['access lines', 10_000, { access }, [60_000, 120_000]],
  ])('pass %s with %d bytes', (_, bytes, network, timesUs) => {
    const actions = [does(0, 0, ask(1, echo(bytes)))];
    const { run, timesOf } = watched({ network: { ...network, requests: UDP }, actions });
    expect(timesOf('request', 'reply')).toEqual(timesUs);
    expect(run.counters.bytes).toEqual(2 * bytes);
  });

  test('a reply to no request is dropped, and has no receiver', () => {
    const { drops } = watched({ actions: [does(0, 1, effect('reply', { target: 5, value: echo(1) }))] });
    expect(drops).toEqual([{ reason: 'late', from: 1, to: -1, message: echo(1) }]);
  });
});
