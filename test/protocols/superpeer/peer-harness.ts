/** A peer, step by step, with all its effects. The superpeers are 0 to 3, and the balancer is 4. */

import { peer as machine } from '../../../protocols/superpeer/peer.ts';
import { describe } from '../../../protocols/superpeer/show/describe.ts';
import type { PeerState } from '../../../protocols/superpeer/state.ts';
import type { PeerBoot, PeerDisk, PeerRole } from '../../../protocols/superpeer/types.ts';
import type { Traits } from '../../../sim/index.ts';
import { Dialogue } from '../../support/protocols/dialogue.ts';
import { configOf, type Variant } from '../../support/protocols/superpeer/harness.ts';

/** A superpeer removes a silent peer after 2 · 3s + 600ms + 800ms = 7.4s at the latest. */
const TIMES = { pingTimeout: '600ms', requestTimeout: '800ms', peerPingEvery: '3s', fileSize: '2kB' };
export const PARTNERS = { redundancy: 2 };
export const REGISTERED = { kind: 'registered' } as const;
export const GOODBYE = { kind: 'goodbye' } as const;

interface Start {
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly traits?: Traits;
  readonly boot?: Partial<PeerBoot>;
  readonly durable?: PeerDisk;
}

/** Each partner is a field of its own, so that a transcript shows only the one that has changed. */
function fieldsOf(state: PeerState) {
  const { partners, ...rest } = describe.state!(state, String) as PeerState;
  const each = partners.map(({ superpeer, ...fields }) => [`partner ${superpeer}`, fields]);
  return { ...rest, partners: partners.map(({ superpeer }) => superpeer), ...Object.fromEntries(each) };
}

export function starting(variant: Variant, { settings, traits, boot, durable }: Start = {}) {
  return new Dialogue<PeerRole>({
    machine,
    config: configOf(variant, { ...TIMES, ...settings }, traits),
    self: 5,
    boot: { role: 'peer', name: 'ana', resources: ['own'], group: 0, knowsGroup: false, ...boot },
    durable: durable ?? null,
    fieldsOf,
  });
}

export const assigned = (...superpeers: number[]) => ({ kind: 'assigned', superpeers }) as const;

export const registering = (variant: Variant, start: Start = {}) =>
  starting(variant, { ...start, boot: { knowsGroup: true } }).given(`${variant}, its registration is on its way`);

export const atHome = (variant: Variant, start: Start = {}) =>
  registering(variant, start).hears(0, 'register', REGISTERED).given(`${variant}, registered with 0`);

export const withPartners = (variant: Variant) =>
  atHome(variant, { settings: PARTNERS }).hears(1, 'register', REGISTERED).given(`${variant}, registered with 0 and 1`);

export const add = (name: string) => ({ kind: 'addResource', name }) as const;
export const search = (name: string) => ({ kind: 'search', name }) as const;
