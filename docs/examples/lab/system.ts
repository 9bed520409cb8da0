/** The built-in Chord, with two of its decisions left to `rules.ts`. You need not change this file. */
import { type ChangesOf, modify, traced } from 'peerscope';
import { chord } from 'peerscope/systems';
import * as yours from './rules.ts';

// A failure names the call of a traced function, with its arguments and its result.
const successorOwns = traced(yours.successorOwns);
const acceptsPredecessor = traced(yours.acceptsPredecessor);

type Rules = Required<NonNullable<ChangesOf<typeof chord>['rules']>>;

/** Calls `successorOwns` in `rules.ts`. */
const knownOwner: Rules['knownOwner'] = ({ me, successors }, { key, avoid }, ctx) => {
  // A lookup avoids the peers that have not responded to it.
  const successor = successors.find(({ address }) => !avoid.includes(address));
  if (successor === undefined) return null;
  return successorOwns(me.id, successor.id, key, ctx.config.ringSize) ? successor : null;
};

/** Calls `acceptsPredecessor` in `rules.ts`. */
const notify: Rules['notify'] = (state, other, ctx) => {
  const { me, predecessor } = state;
  if (other.id === predecessor?.id) return state;
  if (!acceptsPredecessor(me.id, predecessor?.id ?? null, other.id, ctx.config.ringSize)) return state;
  ctx.note({ kind: 'newPredecessor', before: predecessor, now: other });
  return { ...state, predecessor: other };
};

// Each test runs one of your rules, so that a mistake in the other cannot make it fail.
export const withYourLookup = modify(chord, { name: 'chord-lab-lookup', rules: { knownOwner } });
export const withYourNotify = modify(chord, { name: 'chord-lab-notify', rules: { notify } });

/** The scenario runs both. */
export const lab = modify(chord, { name: 'chord-lab', rules: { knownOwner, notify } });
