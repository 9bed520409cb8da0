/** Makes a new system from a built-in one, with a user's functions in place of some of its own. */
import { isOther, isUsable, type Peer, type PeerState, type Target } from '../../protocols/chord/state.ts';
import { mapValues } from '../../sim/base/collections.ts';
import { type Change, MODIFIED, type ModifiedConfig } from '../../sim/contract/modification.ts';
import { userFrames } from '../../sim/engine/contract-violation.ts';
import type { Role, System } from '../../sim/protocol.ts';
import { type Changes, type Functions, findProblems } from './validate.ts';

export interface Modifiable<C = object> {
  readonly name: string;
  /** Only a type: no system has this field. */
  readonly '~changes'?: C;
}

/** The second argument of `modify`, such as `ChangesOf<typeof chord>`. */
export type ChangesOf<S extends Modifiable> = NonNullable<S['~changes']> & {
  /** The name of the new system, for a scenario's `system:`. */
  readonly name: string;
};

/**
 * A built-in system with other `rules` (only Chord), or other handlers of `messages`, by receiving
 * role and kind. Each function gets the original as its last argument, and may call it.
 * The new system has the trait `modified`: with false, it runs as the built-in one.
 */
export function modify<S extends Modifiable>(system: S, changes: NoInfer<ChangesOf<S>>): S {
  const base = system as unknown as System;
  const [problem] = findProblems(base, changes);
  const frames = userFrames(new Error()).slice(0, 1);
  if (problem === undefined) return applyChanges(base, changes, frames) as unknown as S;
  const error = new TypeError(`modify: ${problem}`);
  (Error as { captureStackTrace?(error: Error, above: unknown): void }).captureStackTrace?.(error, modify);
  throw error;
}

function applyChanges(base: System, { name, rules, messages }: Changes, frames: Change['frames']): System {
  const list = (functions: Functions = {}) => Object.entries(functions).map(([name, run]) => ({ name, run, frames }));
  const ofRules = list(rules);
  const ofRoles = mapValues(base.roles, (_, role) => list(messages?.[role]));
  const changes = [...(base.modification?.changes ?? []), ...ofRules, ...Object.values(ofRoles).flat()];
  return {
    ...base,
    name,
    title: base.modification ? base.title : `${base.title} (modified)`,
    modification: { base: base.modification?.base ?? base.name, changes },
    variants: mapValues(base.variants, (each) => ({ ...each, traits: { ...each.traits, [MODIFIED]: true } })),
    roles: mapValues(base.roles, (each, role) => withHandlers(each, ofRoles[role])),
    configure: configureWith(base, ofRules),
  };
}

function withHandlers(role: Role, changes: readonly Change[]): Role {
  if (changes.length === 0) return role;
  const original = role.machine.handle;
  const byKind = new Map(changes.map((change) => [change.name, replace(original as Change['run'], change)]));
  const handle: typeof original = (state, input, ctx) =>
    (('message' in input && byKind.get(input.message.kind)) || original)(state, input, ctx);
  return { ...role, machine: { ...role.machine, handle } };
}

function configureWith(base: System, changes: readonly Change[]): System['configure'] {
  // Equal configurations must share their functions, because shrinking compares configurations.
  const tables = new Map<Functions, Functions>();
  return (settings, { [MODIFIED]: isOn = true, ...traits }, setup) => {
    const baseTraits = base.modification ? { ...traits, [MODIFIED]: isOn } : traits;
    const config = base.configure(settings, baseTraits, setup) as { readonly rules?: Functions };
    const { rules } = config;
    if (!isOn) return config;
    if (rules === undefined) return { ...config, callChange };
    const replaced = changes.map((change) => [change.name, replaceRule(rules[change.name], change)]);
    if (!tables.has(rules)) tables.set(rules, { ...rules, ...Object.fromEntries(replaced) });
    return { ...config, callChange, rules: tables.get(rules) };
  };
}

/**
 * The paper's closest_preceding_node returns the peer itself where ours returns null. With that hop,
 * or one that has failed before, a lookup would never end.
 */
function replaceRule(original: Change['run'], change: Change): Change['run'] {
  const rule = replace(original, change);
  if (change.name !== 'closestPrecedingNode') return rule;
  return (...args) => {
    const [{ me }, { avoid }] = args as [PeerState, Target];
    const hop = rule(...args) as Peer | null;
    return isOther(me, hop) && isUsable(hop, avoid) ? hop : null;
  };
}

const callChange: ModifiedConfig['callChange'] = ({ run }, args) => run(...args);

/** A missing argument or result would otherwise fail much later, within the system's code. */
function replace(original: Change['run'], change: Change): Change['run'] {
  return (...args) => {
    const { config } = args.at(-1) as { readonly config: ModifiedConfig };
    if (config.callChange === undefined) return original(...args);
    const checked = (...given: unknown[]) => {
      if (given.length >= args.length) return original(...given.slice(0, args.length));
      throw new TypeError(`${change.name}: the original takes ${args.length} arguments, found ${given.length}`);
    };
    const result = config.callChange(change, [...args, checked]);
    if (typeof result === 'object' && !(result instanceof Promise)) return result;
    throw new TypeError(`${change.name} returned ${String(result)}, expected a result like the original's`);
  };
}
