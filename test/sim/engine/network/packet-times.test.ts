/** When packets leave and arrive, to the microsecond. At 8 Mbit/s a byte takes a microsecond. */
import { describe, expect, test } from 'vitest';
import { type ObservedDrop, type ObservedEvent, Simulation } from '../../../../sim/index.ts';
import { effect } from '../../../support/engine/effects.ts';
import { at, constant, does, MS, planFor, type RunSpec, UDP } from '../../../support/engine/scripted-runs.ts';
import { ask, echo, tell } from '../../../support/engine/scripted-system.ts';
import { who } from '../../../support/engine/selectors.ts';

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
    expect([timesOf('request', 'reply'), run.counters.bytes]).toEqual([timesUs, 2 * bytes]);
  });

  test('a reply to no request is dropped, and has no receiver', () => {
    const { drops } = watched({ actions: [does(0, 1, effect('reply', { target: 5, value: echo(1) }))] });
    expect(drops).toEqual([{ reason: 'late', from: 1, to: -1, message: echo(1) }]);
  });
});

describe('a file', () => {
  test('passes a link of one bit per second', () => {
    const durationUs = 20_000_000 * MS;
    const actions = [does(0, 0, tell(1, 2_000))];
    const { timesOf } = watched({ durationUs, sampleUs: durationUs, network: { bandwidth: 1 }, actions });
    expect(timesOf('datagram')).toEqual([16_000_050 * MS]);
  });

  test('with a microsecond of latency is stopped by a partition when it has left', () => {
    const { drops } = watched({
      network: { bandwidth: FAST, latency: constant(0.001) },
      actions: [does(0, 0, tell(1, 2_000)), at(1, 'isolate', 'p1')],
    });
    expect(drops).toEqual([{ reason: 'cut', from: 0, to: 1, message: echo(2_000) }]);
  });

  test('keeps the event of its end while a longer one begins on another link', () => {
    const { eventsOf } = watched({
      network: { bandwidth: FAST },
      actions: [does(0, 0, tell(1, 10_000)), does(4, 1, tell(0, 20_000))],
    });
    expect(eventsOf('transmitted').map(({ bornUs, timeUs }) => [bornUs, timeUs])).toEqual([
      [0, 10 * MS],
      [10 * MS, 24 * MS],
    ]);
  });
});
