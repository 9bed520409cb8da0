// What the tests of gossip share: configurations, contexts, and a machine that is checked for purity at each step.

import { expect } from 'vitest';
import { gossip } from '../../../protocols/gossip/index.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import type { GossipConfig } from '../../../protocols/gossip/setup/config.ts';
import type { PeerState } from '../../../protocols/gossip/state.ts';
import type { GossipTypes } from '../../../protocols/gossip/types.ts';
import { deepFreeze } from '../../../sim/engine/processes/freeze.ts';
import {
  type Address,
  type Context,
  type Machine,
  type MachineEnvironment,
  passOn,
  type Random,
  type Step,
  startOf,
  stepOf,
  type Traits,
} from '../../../sim/index.ts';
import { Stream } from '../../../sim/random/stream.ts';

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
