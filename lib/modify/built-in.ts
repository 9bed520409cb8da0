/** What `modify` must know of each built-in system, and cannot read from a `System`. */

import type { ChordTypes } from '../../protocols/chord/types.ts';
import { countReceipt } from '../../protocols/gossip/sending.ts';
import type { PeerState } from '../../protocols/gossip/state.ts';
import type { GossipTypes } from '../../protocols/gossip/types.ts';
import type { NewsTypes } from '../../protocols/news/types.ts';
import type { SupernodeTypes } from '../../protocols/supernode/types.ts';
import type { SuperpeerTypes } from '../../protocols/superpeer/types.ts';
import { sumOf } from '../../sim/base/collections.ts';
import type { EffectList } from '../../sim/contract/context.ts';
import { findBase } from '../../sim/contract/modification.ts';
import {
  bytesOf,
  type Effect,
  type Kinded,
  type Machine,
  type MessageTable,
  type ProtocolTypes,
  type Role,
  type System,
} from '../../sim/protocol.ts';

type OptionalKeys<T> = T extends object
  ? { [Key in keyof T]-?: object extends Pick<T, Key> ? Key : never }[keyof T]
  : never;

/** The names are keys, so that the compiler reports a missing one. */
export interface BuiltIn<P extends ProtocolTypes = ProtocolTypes> {
  readonly timers: Readonly<Record<P['Timer']['kind'], true>>;
  /** The fields that a state may lack at its start. */
  readonly optionalFields: Readonly<Record<OptionalKeys<P['State']>, true>>;
  /** For a system whose processes count their own traffic: makes them count the user's messages too. */
  countTraffic?(machine: Role['machine'], base: System, datagrams: MessageTable): Role['machine'];
}

const toKeys = <Name extends string = never>(...names: Name[]) =>
  Object.fromEntries(names.map((name) => [name, true])) as Record<NoInfer<Name>, true>;

const BUILT_IN: Readonly<Record<string, BuiltIn>> = {
  chord: {
    timers: {
      ...toKeys('stabilize', 'fixFingers', 'checkPredecessor', 'pingSuccessor', 'repair'),
      ...toKeys('publish', 'republish', 'slowCopy', 'join', 'reunite', 'lookupTimeout', 'transferred'),
    },
    optionalFields: {},
  } satisfies BuiltIn<ChordTypes>,
  gossip: {
    timers: toKeys('look', 'tellOwn', 'tellOther', 'expire', 'cycle', 'share', 'suspect', 'announce'),
    optionalFields: toKeys('isUnsaved', 'copies', 'listed'),
    countTraffic: countGossipTraffic,
  } satisfies BuiltIn<GossipTypes>,
  news: {
    timers: toKeys('retry', 'register', 'enrol', 'progress', 'work', 'health', 'execute', 'heartbeat', 'takeover'),
    optionalFields: toKeys('cursors', 'early', 'isUnsaved', 'slow', 'window'),
  } satisfies BuiltIn<NewsTypes>,
  supernode: {
    timers: toKeys('evaluate', 'searchDeadline', 'forgotten', 'register'),
    optionalFields: {},
  } satisfies BuiltIn<SupernodeTypes>,
  superpeer: {
    timers: toKeys('keepAlive', 'seek', 'pollUpload', 'transferred', 'ping', 'pingPeers', 'searchDeadline'),
    optionalFields: toKeys('storing'),
  } satisfies BuiltIn<SuperpeerTypes>,
};

/** Nothing is known of a copy that a user has renamed. */
export function findBuiltIn(system: System): BuiltIn {
  return BUILT_IN[findBase(system)] ?? { timers: {}, optionalFields: {} };
}

/** The built-in kinds of timers, and the kinds that earlier modifications have added. */
export function listTimers(system: System): readonly string[] {
  return [...Object.keys(findBuiltIn(system).timers), ...(system.kinds?.timers ?? [])];
}

/** False if the system's timers are not known. */
export function lacksTimer(system: System, kind: string): boolean {
  const timers = BUILT_IN[findBase(system)]?.timers;
  return timers !== undefined && !Object.hasOwn(timers, kind) && !system.kinds?.timers?.includes(kind);
}

const SENDING_EFFECTS = ['send', 'multicast', 'request', 'reply'];

/** The effects of the step so far that send a message. A test's own context may not record them. */
export function listSent(ctx: object): readonly Effect[] {
  const { rows = [], count } = ctx as Partial<EffectList<ProtocolTypes>>;
  return rows.slice(0, count).filter(({ kind }) => SENDING_EFFECTS.includes(kind));
}

/** Counts the bytes of a step from its effects, whoever has asked for them. */
function countGossipTraffic(
  machine: Machine<GossipTypes>,
  base: System,
  datagrams: MessageTable,
): Machine<GossipTypes> {
  const table = { ...base.messages, ...datagrams };
  const countBytes = (bytesBefore: number, next: PeerState, ctx: object): PeerState => {
    const sent = listSent(ctx);
    if (sent.length === 0) return next;
    return { ...next, bytesSent: bytesBefore + sumOf(sent, ({ value }) => bytesOf(table, value as Kinded)) };
  };
  return {
    start: (boot, durable, ctx) => countBytes(0, machine.start(boot, durable, ctx), ctx),
    handle(state, input, ctx) {
      const next = countBytes(state.bytesSent, machine.handle(state, input, ctx), ctx);
      return 'message' in input && datagrams[input.message.kind]?.purpose === 'metadata' ? countReceipt(next) : next;
    },
  };
}
