/**
 * System 2: Chord, a ring-shaped distributed hash table for files. Read `peer.ts` first, which tells the protocol and
 * joins the activities of a peer; then `state.ts`, what a peer keeps, and `messages.ts`, what peers send each other.
 *
 * - Activities: `lookup.ts` (with `routing.ts`, the next hop as a formula), `stabilize.ts`, `join.ts`, `eager.ts` (the
 *   variant described), `storage.ts` and `repair.ts` (with `files.ts`, sorted lists of files). All use `sending.ts` and
 *   `routines.ts`, and arithmetic on the circle from `identifiers.ts`.
 * - What a scenario can say: `config.ts`, `variants.ts`, `membership.ts`, `operations.ts`.
 * - What is said of a run: `judge.ts` (with `timeline.ts`, membership through time), `properties.ts` (with `ring.ts`,
 *   the ring in Zave's terms), `metrics.ts`, `describe.ts`, `view.ts`, `scene.ts`.
 */
import type { System } from '../../sim/protocol.ts';
import { type ChordSettings, chordSettings, configureChord } from './config.ts';
import { describe } from './describe.ts';
import { explain, flaws } from './explain.ts';
import { type Judged, judge } from './judge.ts';
import { membership } from './membership.ts';
import { MESSAGES } from './messages.ts';
import { gauges, metrics, summary } from './metrics.ts';
import { operations } from './operations.ts';
import { peer } from './peer.ts';
import { properties } from './properties.ts';
import { scene } from './scene.ts';
import type { ChordTypes } from './types.ts';
import { variants } from './variants.ts';
import { type ChordView, view } from './view.ts';

export const chord: System<ChordTypes, Judged, ChordSettings, ChordView> = {
  name: 'chord',
  title: 'Chord: a ring-shaped distributed hash table for files',
  settings: chordSettings,
  margins: ['successors', 'replicas'],
  variants,
  defaultVariant: 'paper',
  corrections: [
    { since: '0.4.0', what: 'After a partition, the rings become one again.', formerly: { reunite: 'off' } },
  ],
  configure: configureChord,
  roles: { peer: { description: 'A place on the ring: server and client alike.', machine: peer } },
  membership,
  operations,
  judge,
  properties,
  metrics,
  gauges,
  summary,
  messages: MESSAGES,
  describe,
  explain,
  flaws,
  scene,
  view,
};
