/** The judge of Chord. It knows which peers were members when, and which files were stored. */

import type { Judge } from '../../../sim/protocol.ts';
import { isMember, NONE, type SharedFile } from '../state.ts';
import type { ChordTypes, ChordWorld, Note } from '../types.ts';
import { isLiveMember, liveMembers } from './ground-truth.ts';
import { type JudgeState, withFile } from './state.ts';
import { withMember, withoutMember } from './timeline.ts';
import { VERDICTS, verdict } from './verdicts.ts';

export const judge: Judge<ChordTypes, JudgeState> = {
  init(world) {
    const timeline = { members: liveMembers(world), changes: null };
    return {
      timeline,
      placed: findInitialFiles(world),
      added: null,
      addedCount: 0,
      byName: null,
      uploads: 0,
      falseDeaths: 0,
    };
  },

  watches: (before, after) => before.phase !== after.phase,
  begins: ({ kind }) => kind === 'upload',

  observe(judged, seen, world) {
    switch (seen.kind) {
      case 'started':
      case 'changed':
      case 'stopped': {
        const { state, boot } = world.process(seen.address);
        const isIn = seen.kind !== 'stopped' && isMember(state);
        const timeline = (isIn ? withMember : withoutMember)(judged.timeline, boot.me);
        return timeline === judged.timeline ? judged : { ...judged, timeline };
      }
      case 'noted':
        return withNote(judged, seen.note, world);
      case 'began':
        return { ...judged, uploads: judged.uploads + 1 };
    }
  },

  verdict,

  stretch: {
    metric: 'lookup stretch',
    found: (outcome) => (outcome.kind === 'found' ? outcome.owner.address : null),
  },

  verdicts: VERDICTS,
};

function withNote(judged: JudgeState, note: Note, world: ChordWorld): JudgeState {
  if (note.kind === 'stored') return withFile(judged, note.file);
  if (note.kind !== 'successorDead' && note.kind !== 'takenForDead') return judged;
  const dead = note.kind === 'successorDead' ? note.peer.address : note.at;
  return isLiveMember(world, dead) ? { ...judged, falseDeaths: judged.falseDeaths + 1 } : judged;
}

function findInitialFiles(world: ChordWorld): readonly SharedFile[] {
  for (let address = 0; address < world.size; address++) {
    const { boot } = world.process(address);
    if (boot.members !== null) return boot.placed;
  }
  return NONE;
}
