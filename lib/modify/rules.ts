/** Puts a user's functions on top of Chord's table of rules. */
import { isOther, isUsable, type Peer, type PeerState, type Target } from '../../protocols/chord/state.ts';
import type { Rules } from '../../protocols/chord/types.ts';
import type { Change, ModifiedContext } from '../../sim/contract/modification.ts';
import type { BuiltIn } from './built-in.ts';
import { replace } from './replace.ts';
import type { Functions } from './validate.ts';

/** For speed, Chord's own function copies only the fields that it knows. */
const withPending: Rules['withPending'] = (state, pending, nextLookup) => ({ ...state, pending, nextLookup });

/** Returns the function that turns the table of a configuration into the modified table. */
export function modifyRules(changes: readonly Change[], chord: BuiltIn, addsFields: boolean) {
  // Equal configurations must share their functions, because shrinking compares configurations.
  const tables = new Map<Functions, Functions>();
  return (rules: Functions): Functions => {
    const table = tables.get(rules) ?? {
      ...rules,
      ...(addsFields && { withPending: withPending as Change['run'] }),
      ...Object.fromEntries(changes.map((change) => [change.name, replaceRule(rules[change.name], change, chord)])),
    };
    tables.set(rules, table);
    return table;
  };
}

/**
 * The paper's closest_preceding_node returns the peer itself where ours returns null. With that hop,
 * or one that has failed before, a lookup would never end.
 */
function replaceRule(original: Change['run'], change: Change, chord: BuiltIn): Change['run'] {
  if (change.name !== 'closestPrecedingNode') return replace(original, change, chord, change.name !== 'knownOwner');
  const rule = replace(original, change, chord, false);
  return (...args) => {
    const [{ me }, { avoid }, { config }] = args as [PeerState, Target, ModifiedContext];
    const hop = rule(...args) as Peer | null;
    return config.callChange === undefined || (isOther(me, hop) && isUsable(hop, avoid)) ? hop : null;
  };
}
