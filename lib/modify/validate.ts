/** The command runs TypeScript without checking it, and a misspelt key would silently change nothing. */
import type { Change } from '../../sim/contract/modification.ts';
import type { System } from '../../sim/protocol.ts';
import { CHORD_RULES } from './changes.ts';

export type Functions = Readonly<Record<string, Change['run']>>;

export interface Changes {
  readonly name: string;
  readonly rules?: Functions;
  readonly messages?: Readonly<Record<string, Functions>>;
}

/** What is wrong with the arguments of `modify`. Read only the first problem. */
export function* findProblems(system: System, changes: Changes): Generator<string> {
  if (system?.isBuiltIn !== true) yield 'expected a system of "peerscope/systems" as the first argument';
  const base = system.modification?.base ?? system.name;
  yield* checkKeys('the second argument', changes, ['name', 'messages', ...(base === 'chord' ? ['rules'] : [])]);
  const { name, rules = {}, messages = {} } = changes;
  if (typeof name !== 'string' || ['', base, system.name].includes(name))
    yield `name: expected a new name, such as "my-${system.name}"`;
  yield* checkFunctions('rules', rules, CHORD_RULES);
  yield* checkKeys('messages', messages, Object.keys(system.roles), 'the roles');
  for (const [role, handlers] of Object.entries(messages))
    yield* checkFunctions(`messages.${role}`, handlers, Object.keys(system.messages ?? {}));
}

function* checkKeys(path: string, value: object, known: readonly string[], what = 'these'): Generator<string> {
  const expected = `one of ${what}: ${known.join(', ')}`;
  if (typeof value !== 'object' || value === null) yield `${path}: expected an object with ${expected}`;
  for (const key of Object.keys(value)) if (!known.includes(key)) yield `${path}: found "${key}", expected ${expected}`;
}

function* checkFunctions(path: string, functions: Functions, known: readonly string[]): Generator<string> {
  yield* checkKeys(path, functions, known);
  for (const [key, value] of Object.entries(functions))
    if (typeof value !== 'function') yield `${path}.${key}: expected a function`;
}
