/**
 * System 3: a superpeer network. A balancer assigns each peer to a superpeer, with which it
 * registers its files. Superpeers keep an index and ask each other. Files are sent from peer to
 * peer.
 *
 * Read the three roles first: `superpeer.ts`, `peer.ts` and `balancer.ts`. Their activities are in
 * `superpeer-search.ts`, `superpeer-peers.ts`, `superpeer-liveness.ts`, `peer-search.ts` and
 * `peer-home.ts`. `messages.ts` has what they send, and `variants.ts` the flaws of the original.
 * The judge (`judge.ts`, `verdict.ts`) compares their answers with `truth.ts`.
 */
import type { System } from '../../sim/protocol.ts';
import { balancer } from './balancer.ts';
import { configure, type SuperpeerSettings, superpeerSettings } from './config.ts';
import { describe } from './describe.ts';
import { explain, flaws } from './explain.ts';
import { judge } from './judge.ts';
import type { Judged } from './judged.ts';
import { membership } from './membership.ts';
import { MESSAGES } from './messages.ts';
import { gauges, METRICS, summary } from './metrics.ts';
import { OPERATIONS } from './operations.ts';
import { peer } from './peer.ts';
import { PROPERTIES } from './properties.ts';
import { scene } from './scene.ts';
import { superpeer as superpeerMachine } from './superpeer.ts';
import type { SuperpeerTypes } from './types.ts';
import { VARIANTS } from './variants.ts';
import { type SuperpeerView, view } from './view.ts';

export const superpeer: System<SuperpeerTypes, Judged, SuperpeerSettings, SuperpeerView> = {
  name: 'superpeer',
  title: 'A superpeer network with a balancer',
  settings: superpeerSettings,
  margins: ['redundancy', 'strikes'],
  variants: VARIANTS,
  defaultVariant: 'described',
  configure,
  roles: {
    superpeer: {
      description: 'Indexes the files of its peers, and asks the other superpeers.',
      machine: superpeerMachine,
    },
    balancer: { description: 'Has the only public address, and assigns peers to live superpeers.', machine: balancer },
    peer: {
      description: 'Has files, registers them with its superpeer, searches, and sends files to other peers.',
      machine: peer,
    },
  },
  membership,
  operations: OPERATIONS,
  judge,
  properties: PROPERTIES,
  metrics: METRICS,
  gauges,
  summary,
  messages: MESSAGES,
  describe,
  explain,
  flaws,
  scene,
  view,
};
