// Push-sum: what is never made or lost, what a lost message changes, and how fast the estimates agree.

import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import type { GossipMessage } from '../../../../protocols/gossip/messages.ts';
import { peer } from '../../../../protocols/gossip/peer.ts';
import { TOPOLOGIES } from '../../../../protocols/gossip/setup/topology.ts';
import type { PeerState, PushSum } from '../../../../protocols/gossip/state.ts';
import type { Activity, GossipOperation, GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Input, SECOND, startOf, stepOf } from '../../../../sim/index.ts';
import { runs } from '../../../support/long.ts';
import { FIRST } from '../../../support/protocols/news/harness.ts';
import { configOf, contextOf } from '../context.ts';
import { type Run, run } from '../runs.ts';

interface Options {
  readonly nodes?: number;
  readonly seed?: number;
  readonly seconds?: number;
  readonly loss?: number;
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** The values are 0, 1, 2, … Messages need 50 ms, so that some are on their way at the end. */
function pushSum({ nodes = 16, seed = 1, seconds = 40.03, loss = 0, settings = {} }: Options): Run {
  const quiet = { strategy: 'rumor', publishers: 1, t1: '1d', expiry: 'never', suspicion: 'never' };
  return run(
    {
      nodes,
      seed,
      durationUs: seconds * SECOND,
      settings: { ...quiet, pushSum: { every: '1s' }, ...settings },
      network: { loss },
    },
    { watch: ['means accurate'] },
  );
}

/** What all peers and messages have together. */
function total({ simulation: { world } }: Run): { readonly sum: number; readonly weight: number } {
  const ofPeers = Array.from({ length: world.size }, (_, address) => world.process(address).state.pushSum);
  const onTheWay = world.inFlight().map(({ message }) => message as GossipTypes['Message']);
  const parts = [...ofPeers, ...onTheWay.filter(({ kind }) => kind === 'share')] as { sum: number; weight: number }[];
  return {
    sum: parts.reduce((sum, part) => sum + part.sum, 0),
    weight: parts.reduce((sum, part) => sum + part.weight, 0),
  };
}

property.prop(
  [
    fc.constantFrom(...TOPOLOGIES),
    fc.integer({ min: 2, max: 20 }),
    fc.integer({ min: 1, max: 3 }),
    fc.constantFrom('never', 'rounds', 'arrivals'),
    fc.nat(),
  ],
  { numRuns: runs(20) },
)('without losses, sum and weight are never made or lost', (topology, nodes, fanout, stop, seed) => {
  const { sum, weight } = total(
    pushSum({ nodes, seed, seconds: 10.03, settings: { topology, fanout, pushSum: { every: '1s', stop } } }),
  );
  expect(sum).toBeCloseTo((nodes * (nodes - 1)) / 2, 9);
  expect(weight).toBeCloseTo(nodes, 9);
});

test('a lost message takes its part along: the estimates agree, but on a wrong mean', () => {
  const lossy = pushSum({ loss: 0.1, seconds: 100.03 });
  const { sum, weight } = total(lossy);
  expect(weight).toBeLessThan(16);
  const { world } = lossy.simulation;
  for (let address = 0; address < 16; address++) {
    const { pushSum: part } = world.process(address).state;
    expect((part?.sum ?? 0) / (part?.weight ?? 0)).toBeCloseTo(sum / weight, 3);
  }
  expect(Math.abs(sum / weight - 7.5)).toBeGreaterThan(0.01);
});

test('on a line, the end rule of the exercise fires long before the estimates are right', () => {
  const onLine = (stop: string) =>
    pushSum({ nodes: 10, seconds: 400, settings: { topology: 'line', pushSum: { every: '1s', stop } } });
  expect(onLine('never').summary['rounds until accurate']).toBeGreaterThan(100);
  const stopped = onLine('rounds');
  expect(stopped.summary['rounds until the last stop']).toBeLessThan(50);
  expect(stopped.watch('means accurate').holds).toBe(false);
});

const NOW = 100 * SECOND;
const BOOT = { publishes: true, files: ['a'], neighbours: null, value: 0 };

const got = (message: GossipMessage): Input<GossipTypes> => ({ kind: 'datagram', from: 3, message, group: null });
const asked = (operation: GossipOperation): Input<GossipTypes> => ({ kind: 'operation', id: 7, operation });
const timer = (kind: Activity | 'suspect'): Input<GossipTypes> => ({ kind: 'timer', timer: { kind } });

/** Peer 0 of four, hardened and without a failure detector, takes one input. */
function take(settings: Record<string, unknown>, some: Partial<PeerState>, input: Input<GossipTypes>) {
  const ctx = contextOf(configOf({ settings: { suspicion: 'never', ...settings } }), 0, NOW, FIRST);
  const before = { ...startOf(peer, BOOT, null, ctx).state, ...some };
  const { state, effects } = stepOf(peer, before, input, ctx);
  const values = (kind: string) => effects.filter((effect) => effect.kind === kind).map(({ value }) => value);
  const timers = effects.filter(({ kind }) => kind === 'setTimer').map(({ name, us }) => `${name} ${us}`);
  const [outcome] = values('complete');
  return { state, isSame: state === before, effects, sent: values('send'), notes: values('note'), outcome, timers };
}

describe('push-sum', () => {
  const PART: PushSum = { sum: 0, weight: 1, before: 0, hasNews: true, unchanged: 1, rounds: 4 };
  const round = (some: Partial<PushSum>, stop = 'rounds') =>
    take({ pushSum: { every: '1s', stop } }, { pushSum: { ...PART, ...some } }, timer('share'));

  test.each<readonly [Partial<PushSum>, string, number]>([
    [{ sum: 0.9e-10 }, 'rounds', 2],
    [{ sum: 1e-10 }, 'rounds', 0],
    [{ sum: -1e-10 }, 'rounds', 0],
    [{ rounds: 0 }, 'rounds', 1],
    [{ rounds: 1, hasNews: false }, 'rounds', 2],
    [{ hasNews: false }, 'arrivals', 1],
    [{}, 'arrivals', 2],
    [{}, 'never', 1],
  ])('with %j and the rule %s has %i rounds without a change', (some, stop, unchanged) => {
    expect(round(some, stop).state.pushSum).toMatchObject({ unchanged, hasNews: false });
  });

  test('stops after three such rounds, and then does nothing', () => {
    expect(round({ unchanged: 2 })).toMatchObject({ sent: [], timers: [], notes: [{ kind: 'stopped', rounds: 4 }] });
    expect(round({ unchanged: 3 })).toMatchObject({ isSame: true, effects: [] });
  });

  test('keeps a weight that is too small to share', () => {
    expect(round({ weight: 1e-250 }).sent).toEqual([{ kind: 'share', sum: 0, weight: 0.5e-250 }]);
    expect(round({ weight: 0.9e-250 })).toMatchObject({ sent: [], timers: ['share 1000000'], isSame: false });
  });

  test('that is switched off ignores its inputs', () => {
    const inputs = [timer('share'), got({ kind: 'share', sum: 1, weight: 1 }), asked({ kind: 'estimate' })];
    expect(inputs.map((input) => take({}, {}, input))).toMatchObject(Array(3).fill({ isSame: true, effects: [] }));
  });
});
