/** Why a lookup gave a wrong answer, in plain sentences. */

import { type Flaws, formatDuration, MINUTE, type OperationRecord, type Reason } from '../../../sim/protocol.ts';
import { beforeText } from '../../common/texts.ts';
import { successorIndex } from '../identifiers.ts';
import type { ChordTypes, ChordWorld } from '../types.ts';
import { isLiveMember, liveMembers } from './ground-truth.ts';

export const flaws: Flaws = {
  keepsSuccessorList: {
    sentence: 'A peer knows only one successor.',
    breaks: ['at least one ring', 'at most one ring', 'connected appendages', 'ideal ring', 'ideal pointers'],
  },
  replicates: { sentence: 'Only one peer keeps each file.', breaks: ['lost', 'no stored key lost'] },
  adoptsUnchecked: {
    sentence: 'A peer takes a new successor without asking whether it is alive.',
    breaks: ['at least one ring', 'ordered ring', 'valid ring', 'one live successor'],
  },
  joinsWithList: {
    sentence: 'A newcomer knows only one successor at first.',
    breaks: ['connected appendages', 'one live successor'],
  },
};

export function explain({ outcome, issuer }: OperationRecord<ChordTypes>, world: ChordWorld): Reason | null {
  if (outcome?.kind !== 'found') return null;
  const { owner, route } = outcome;
  const members = liveMembers(world);
  const right = members[successorIndex(members, route.key)];
  // The last peer of the path named the owner; if the path is empty, the initiator did.
  const namedBy = world.process(route.path.at(-1)?.address ?? issuer);
  const answer = world.process(owner.address);
  if (right === undefined || right.address === owner.address) return null;
  const missing = world.process(right.address);
  const processes = [namedBy.address, answer.address, missing.address];
  const check = `Peers ${checksText(world)}.`;
  if (answer.stoppedAtUs !== null && !isLiveMember(world, answer.address)) {
    const died = `${answer.name} stopped ${beforeText(answer.stoppedAtUs, world.nowUs)}, and ${namedBy.name} had not noticed.`;
    return { sentences: [died, check], processes };
  }
  if (missing.state.phase === 'leaving') {
    const early = `${missing.name} was leaving, but not gone yet, and ${namedBy.name} already named the peer behind it.`;
    return { sentences: [early], processes };
  }
  const isNew = missing.startedAtUs > Math.max(0, world.nowUs - MINUTE);
  const unknown = `${namedBy.name} did not know ${missing.name}${isNew ? ' yet' : ''}, and named the peer behind it.`;
  const joined = `${missing.name} started to join only ${beforeText(missing.startedAtUs, world.nowUs)}.`;
  return { sentences: [unknown, ...(isNew ? [joined] : []), check], processes };
}

function checksText({ config, nowUs }: ChordWorld): string {
  const period = nowUs < config.maintenanceUntilUs ? (config.stabilize ?? config.ping) : null;
  if (period === null) return 'do not check their successor here';
  if (period.kind === 'constant') return `check their successor every ${formatDuration(period.us)}`;
  return period.kind === 'uniform'
    ? `check their successor every ${formatDuration(period.lowUs)} to ${formatDuration(period.highUs)}`
    : 'check their successor at random times';
}
