/**
 * The balancer has the only public address. A new peer asks it for a superpeer. The balancer pings
 * all superpeers, and assigns the peer to a group with a live one: the groups take turns (round
 * robin), or the one with the fewest peers is chosen.
 */

import { byMessage, type DatagramHandlers, defineMachine, type RequestHandlers } from '../../sim/protocol.ts';
import { firstDelayUs } from '../common/phase.ts';
import { reply } from '../common/replies.ts';
import type { Goodbye, ToBalancer } from './messages.ts';
import { groupOf, membersOf, type SuperpeerConfig } from './setup/config.ts';
import type { BalancerState } from './state.ts';
import {
  activeSuperpeers,
  dropSuperpeer,
  knownSuperpeer,
  meetSuperpeer,
  onPong,
  pingSuperpeers,
} from './superpeer-liveness.ts';
import type { BalancerBoot, BalancerRole, Incoming, SuperpeerContext } from './types.ts';

function start(_boot: BalancerBoot, _durable: unknown, ctx: SuperpeerContext): BalancerState {
  ctx.setTimer({ kind: 'ping' }, firstDelayUs(ctx.config.pingEveryUs, ctx));
  const others = Array.from({ length: ctx.config.superpeers }, (_, superpeer) => knownSuperpeer(superpeer));
  return { role: 'balancer', others, next: 0, handed: 0 };
}

const DATAGRAMS: DatagramHandlers<BalancerRole, Goodbye> = {
  goodbye: (state, { from }, ctx) => dropSuperpeer(state, from, ctx),
};

const REQUESTS: RequestHandlers<BalancerRole, ToBalancer> = {
  assign,
  ping(state, { id, from }, ctx) {
    ctx.reply(id, { kind: 'pong', peers: 0 });
    return meetSuperpeer(state, from, ctx);
  },
};

export const balancer = defineMachine<BalancerRole>({
  start,
  onDatagram: byMessage(DATAGRAMS),
  onRequest: byMessage(REQUESTS),
  onReply: (state, { from, message }, ctx) => onPong(state, from, message, ctx),
  onFailure: (state, { to }, ctx) => dropSuperpeer(state, to, ctx),
  onTimer: (state, _input, ctx) => pingSuperpeers(state, ctx),
});

/** Assigns the peer to a group, with both partners: if one is down, it may come back. */
function assign(state: BalancerState, { id, from }: Incoming<'assign'>, ctx: SuperpeerContext): BalancerState {
  const { config } = ctx;
  const live = liveGroups(state, config);
  if (live.length === 0) return reply(state, id, { kind: 'noSuperpeer' }, ctx);
  const group = config.leastLoaded ? leastLoaded(state, live, config) : inTurn(live, state.next);
  const superpeers = membersOf(config, group);
  ctx.note({ kind: 'handed', peer: from, group, superpeers });
  ctx.reply(id, { kind: 'assigned', superpeers });
  const isLast = state.others.every((other) => groupOf(config, other.superpeer) <= group);
  return {
    ...state,
    // Counts the peer at once; the next pong will have the correct number.
    others: state.others.map((other) =>
      groupOf(config, other.superpeer) === group ? { ...other, peers: other.peers + 1 } : other,
    ),
    next: isLast ? 0 : group + 1,
    handed: state.handed + 1,
  };
}

/** The groups with a live superpeer, in ascending order. */
export function liveGroups(state: BalancerState, config: SuperpeerConfig): readonly number[] {
  return [...new Set(activeSuperpeers(state).map((superpeer) => groupOf(config, superpeer)))];
}

/** The first live group from `next` on; after the last group the first follows. */
function inTurn(live: readonly number[], next: number): number {
  return live.find((group) => group >= next) ?? live[0];
}

/** The group whose live superpeers have the fewest peers; the first one if there are several. */
function leastLoaded({ others }: BalancerState, live: readonly number[], config: SuperpeerConfig): number {
  const load = (group: number) => {
    const members = others.filter((other) => other.active && groupOf(config, other.superpeer) === group);
    return Math.max(...members.map((other) => other.peers));
  };
  return live.reduce((best, group) => (load(group) < load(best) ? group : best));
}
