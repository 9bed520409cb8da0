// What the tests of gossip share: configurations, contexts, and a machine that is checked for purity at each step.

import { expect } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import type { PROPERTIES } from '../../../protocols/gossip/judge/properties.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import type { GossipConfig } from '../../../protocols/gossip/setup/config.ts';
import type { PeerState } from '../../../protocols/gossip/state.ts';
import type { GossipTypes } from '../../../protocols/gossip/types.ts';
import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import {
  type Action,
  type Address,
  type Context,
  type Machine,
  type MachineEnvironment,
  passOn,
  type Random,
  SECOND,
  type Step,
  startOf,
  stepOf,
  type Traits,
} from '../../../sim/index.ts';
import { Stream } from '../../../sim/random/stream.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { at, operation } from '../../support/protocols/runs.ts';

export interface Options {
  readonly nodes?: number;
  readonly variant?: 'described' | 'hardened';
  readonly traits?: Traits;
  readonly settings?: Readonly<Record<string, unknown>>;
}

export function configOf({ nodes = 4, variant = 'hardened', traits = {}, settings = {} }: Options = {}): GossipConfig {
  const chosen = gossip.variants[variant];
  return deepFreeze(
    gossip.configure(
      gossip.settings.parse(settings),
      { ...chosen.traits, ...traits },
      { variant, nodes, participants: [] },
    ),
  );
}

export function contextOf(
  config: GossipConfig,
  self: Address,
  nowUs: number,
  random: Random = new Stream(1 + self),
): MachineEnvironment<GossipTypes> {
  return { config, self, nowUs, random };
}

/**
 * The peer's machine, checked at each step: it does not change its arguments (they are frozen), the same step with the
 * same random numbers has the same result, the result is plain data, and an unchanged state is the same object.
 */
export const pure: Machine<GossipTypes> = {
  start: (boot, durable, ctx) => twice(ctx, () => startOf(peer, deepFreeze(boot), deepFreeze(durable), ctx)),
  handle(state, input, ctx) {
    deepFreeze(state);
    deepFreeze(input);
    const next = twice(ctx, () => stepOf(peer, state, input, ctx));
    if (next !== state) expect(next, 'an equal state should be the same object').not.toEqual(state);
    return next;
  },
};

function twice(ctx: Context<GossipTypes>, take: () => Step<GossipTypes>): PeerState {
  const stream = ctx.random as Stream;
  const before = stream.snapshot();
  const first = take();
  const after = stream.snapshot();
  stream.restore(before);
  const second = take();
  expect(second).toEqual(first);
  expect(stream.snapshot()).toEqual(after);
  expect(JSON.parse(JSON.stringify(first))).toEqual(first);
  passOn(deepFreeze(first).effects, ctx);
  return first.state;
}

export type PropertyName = keyof typeof PROPERTIES;

/** Settings with which nothing happens but what the script says. */
export const STILL = {
  settings: {
    t1: '1d',
    t2: '1d',
    t3: '1d',
    phase: 'together',
    files: 0,
    suspicion: '100s',
    t4: '10s',
    expiry: '3m',
    maxAge: '2m',
  },
  network: { latency: { kind: 'constant', us: 10_000 } },
} as const;

/** A script of actions, each at a second. */
export const script = (lines: readonly (readonly [number, Action])[]) =>
  lines.map(([atS, action]) => at(Math.round(atS * SECOND), action));

export const step = (node: string, args: Readonly<Record<string, unknown>>) => operation('step', node, args);

/** Draws these numbers, and notes the ranges that were asked for. */
export function drawing(...numbers: number[]): Random & { readonly ranges: number[] } {
  const ranges: number[] = [];
  return { ...FIRST, ranges, int: (count) => numbers[ranges.push(count) - 1] ?? 0 };
}
