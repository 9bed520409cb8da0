/** Step by step, with all effects. The superpeers are 0 to 3, the balancer is 4, and the peers are 5 to 7. */

import { superpeer as system } from '../../../protocols/superpeer/index.ts';
import type { Query } from '../../../protocols/superpeer/messages.ts';
import { describe } from '../../../protocols/superpeer/show/describe.ts';
import type { BalancerState, SuperpeerState } from '../../../protocols/superpeer/state.ts';
import { superpeer as machine } from '../../../protocols/superpeer/superpeer.ts';
import type { SuperpeerRole } from '../../../protocols/superpeer/types.ts';
import { planOf, type Traits } from '../../../sim/index.ts';
import { Dialogue } from '../../support/protocols/dialogue.ts';
import type { Variant } from '../../support/protocols/superpeer/harness.ts';

const TIMES = {
  pingTimeout: '600ms',
  requestTimeout: '800ms',
  searchTimeout: '300ms',
  peerPingEvery: '3s',
  fileSize: '2kB',
};
export const PARTNERS = { redundancy: 2 };
export const PING = { kind: 'ping' } as const;
export const GOODBYE = { kind: 'goodbye' } as const;

export const configOf = (variant: Variant, settings: object, traits: Traits = {}) =>
  planOf(system, { variant, traits, nodes: 3, settings: { ...TIMES, ...settings } }).config;

/** Each other superpeer is a field of its own, so that a transcript shows only the one that has changed. */
export function fieldsOf(state: SuperpeerState | BalancerState) {
  const { others, ...rest } = describe.state!(state, String) as BalancerState;
  return { ...rest, ...Object.fromEntries(others.map(({ superpeer, ...fields }) => [`other ${superpeer}`, fields])) };
}

export function starting(variant: Variant, settings = {}, traits: Traits = {}, neighbours = [1, 2, 3], self = 0) {
  const boot = { role: 'superpeer', name: 'hub', neighbours } as const;
  return new Dialogue<SuperpeerRole>({ machine, config: configOf(variant, settings, traits), self, boot, fieldsOf });
}

export const started = (...parts: Parameters<typeof starting>) => starting(...parts).given(`${parts[0]}, started`);

export const registration = (peer: number, resources: readonly string[], version: number | null = null) =>
  ({ kind: 'register', name: `p${peer}`, version, resources }) as const;
export const pong = (peers: number) => ({ kind: 'pong', peers }) as const;
export const lookup = (name: string, ttl: number, query: Partial<Query> = {}) =>
  ({ kind: 'lookup', name, ttl, query: { origin: 3, startedAtUs: 0, number: 1, ...query } }) as const;

export const withPeers = (variant: Variant, settings = {}) =>
  starting(variant, settings)
    .asked(5, registration(5, ['b', 'a'], 1))
    .asked(6, registration(6, ['c', 'a', 'd'], 1))
    .asked(7, registration(7, ['a'], 1))
    .given(`${variant}, 5 has b and a, 6 has c, a and d, 7 has a`);
