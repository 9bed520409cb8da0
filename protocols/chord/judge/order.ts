/** What "in order" means for Chord. */
import type { Property } from '../../../sim/protocol.ts';
import type { NameIn } from '../../common/order.ts';
import { liveProcesses, violation, violationListing } from '../../common/world.ts';
import type { ChordTypes } from '../types.ts';
import type { PROPERTIES } from './properties.ts';
import type { JudgeState } from './state.ts';

export const TRANSIENT_PROPERTIES = {
  'the ring has a member': {
    description: 'At least one live peer has joined the ring.',
    source: 'the other properties hold vacuously without one',
    check: (_world, { timeline }) => (timeline.members.length === 0 ? violation('the ring has no member') : null),
    touchedBy: (before, after) => before.phase !== after.phase,
  },
  'every live peer has joined': {
    description: 'No live peer is still joining the ring.',
    source: 'a ring can be ideal without a peer that has just started',
    check(world) {
      const joining = liveProcesses(world).flatMap(({ address, state }) => (state.phase === 'joining' ? address : []));
      return violationListing('peers are still joining', joining, world);
    },
    touchedBy: (before, after) => before.phase !== after.phase,
  },
} satisfies Record<string, Property<ChordTypes, JudgeState>>;

export const IN_ORDER: readonly NameIn<typeof PROPERTIES, typeof TRANSIENT_PROPERTIES>[] = [
  'the ring has a member',
  'every live peer has joined',
  'ideal ring',
  'no stored key lost',
  'keys in place',
];
