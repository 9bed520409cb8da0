/** The test oracle: a read must not return a value that an acknowledged write has replaced. */
import { formatDuration, type Judge, type World } from 'peerscope/protocol';
import type { LastWriteTypes, StampedValue } from './last-write-wins.ts';

/** For the picture: the latest writes, each with the real time at which it began. */
export type RecentWrites = readonly (StampedValue & { readonly startUs: number })[];

const MAX_RECENT = 4;

export const judge: Partial<Judge<LastWriteTypes, RecentWrites>> = {
  init: () => [],
  observeEffect(recent, address, effect, { nowUs }) {
    const message = effect.value as LastWriteTypes['Message'];
    // A write is sent to each replica, also to the one that took it.
    if (effect.kind !== 'request' || effect.target !== address || message.kind !== 'store') return recent;
    return [...recent, { ...message.stamped, startUs: nowUs }].slice(-MAX_RECENT);
  },
  verdict(_recent, _atStart, { issuer, outcome, startUs }, world) {
    if (outcome?.kind !== 'value') return { verdict: 'correct' };
    const newer = findNewerWrite(outcome.held, startUs, world);
    if (newer?.operation.kind !== 'write') return { verdict: 'correct' };
    const { name } = world.process(issuer);
    const why = `${name} returned "${outcome.held.value}", although "${newer.operation.value}" was written later and acknowledged`;
    return { verdict: 'wrong', why };
  },
};

/**
 * A write that began after this value was acknowledged, and was itself acknowledged before `us`.
 */
export function findNewerWrite({ write }: StampedValue, us: number, world: World<LastWriteTypes>) {
  const done = world.ended().filter(({ outcome }) => outcome?.kind === 'done');
  const sinceUs = write < 0 ? -1 : (done.find(({ id }) => id === write)?.endUs ?? Infinity);
  return done.findLast(({ startUs, endUs }) => startUs > sinceUs && endUs !== null && endUs < us);
}

/** A clock that is behind can show a time before the start of the run. */
export const formatTimestamp = ({ stampUs }: StampedValue) =>
  `${stampUs < 0 ? '-' : ''}${formatDuration(Math.abs(stampUs))}`;
