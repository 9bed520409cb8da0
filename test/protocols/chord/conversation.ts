/**
 * One peer, input by input, as a text: all that it asks for, and all that changes in its state.
 *
 * Addresses are the same as identifiers. `(39)` is padding. Fields that are null, false or empty are
 * left out, and so are the counters of a lookup while they are 0.
 */
import { chord } from '../../../protocols/chord/index.ts';
import type { Datagram, Reply, Request } from '../../../protocols/chord/messages.ts';
import { peer as machine } from '../../../protocols/chord/peer.ts';
import { blankState, type Peer, type PeerState, type SharedFile } from '../../../protocols/chord/state.ts';
import type { Boot, ChordTypes, Operation, Timer } from '../../../protocols/chord/types.ts';
import { type Effect, type Input, planOf, type Random, startOf, stepOf } from '../../../sim/index.ts';
import { type Distribution, NO_PROCESS } from '../../../sim/protocol.ts';
import { frozen, type Parts } from '../../support/protocols/runs.ts';

const PEERS: readonly Peer[] = Array.from({ length: 64 }, (_, id) => ({ id, address: id }));

/** The peer with this identifier. A negative number is padding. */
export const p = (id: number): Peer => (id < 0 ? { id: -id, address: NO_PROCESS } : PEERS[id]);
export const file = (key: number, bytes = 1000): SharedFile => ({ key, name: `f${key}`, bytes });
export const files = (...keys: readonly number[]) => keys.map((key) => file(key));
const maybe = (id: number | null) => (id === null ? null : p(id));

/** Parts of a state, with identifiers for peers and keys for files. */
export interface Tables extends Partial<Pick<PeerState, 'phase' | 'directory' | 'busy' | 'deferred'>> {
  readonly before?: number | null;
  readonly list?: readonly number[];
  readonly fingers?: readonly (number | null)[];
  readonly via?: readonly number[];
  readonly store?: readonly number[];
}

export const NO_FINGERS = [null, null, null, null, null, null];
export const NEWCOMER: Tables = { phase: 'waiting', before: null, list: [], fingers: [], via: [1, 8] };
export const ALONE: Tables = { before: null, list: [21], fingers: [21, 21, 21, 21, 21, 21] };
export const LOST: Tables = { list: [], fingers: NO_FINGERS };
const MEMBER: Tables = { phase: 'member', before: 14, list: [32, 38, 42], fingers: [32, 32, 32, 32, 38, 56] };

export function withTables(state: PeerState, { before, list, fingers, via, store, ...rest }: Tables): PeerState {
  return {
    ...state,
    ...rest,
    predecessor: before === undefined ? state.predecessor : maybe(before),
    successors: list?.map(p) ?? state.successors,
    fingers: fingers?.map(maybe) ?? state.fingers,
    bootstraps: via?.map(p) ?? state.bootstraps,
    store: store === undefined ? state.store : files(...store),
  };
}

type Move =
  | Input<ChordTypes>
  | { readonly kind: 'answer'; readonly with: Reply | 'timeout' | 'refused' | 'reset' }
  | { readonly kind: 'fire'; readonly timer: Timer['kind'] }
  | { readonly kind: 'start'; readonly boot: Boot }
  | { readonly kind: 'meanwhile'; readonly tables: Tables };

/** Answers the latest request that is still open. */
export const answer = (reply: Reply): Move => ({ kind: 'answer', with: reply });
export const SILENCE: Move = { kind: 'answer', with: 'timeout' };
export const REFUSED: Move = { kind: 'answer', with: 'refused' };
export const RESET: Move = { kind: 'answer', with: 'reset' };
export const PONG = answer({ kind: 'pong' });
export const OK = answer({ kind: 'acknowledged' });
export const LEAVE: Move = { kind: 'leave' };
/** The latest timer of this kind fires. */
export const fire = (kind: Timer['kind']): Move => ({ kind: 'fire', timer: kind });
export const timer = (set: Timer): Move => ({ kind: 'timer', timer: set });
export const start = (boot: Boot): Move => ({ kind: 'start', boot });
export const meanwhile = (tables: Tables): Move => ({ kind: 'meanwhile', tables });
export const asked = (operation: Operation): Move => ({ kind: 'operation', id: 5, operation });
export const request = (message: Request, from = 14): Move => ({ kind: 'request', from, id: 7, message });
export const datagram = (message: Datagram): Move => ({ kind: 'datagram', from: 14, group: null, message });
export const neighbours = (before: number | null, ...list: readonly number[]) =>
  answer({ kind: 'neighbours', predecessor: maybe(before), successors: list.map(p) });
export const nextIs = (id: number | null) =>
  answer({ kind: 'nextHopIs', final: false, peer: maybe(id), candidates: [] });
export const ownerIs = (id: number, candidates = [id]) =>
  answer({ kind: 'nextHopIs', final: true, peer: p(id), candidates: candidates.map(p) });

export type Given = Tables & Pick<Parts, 'variant' | 'traits' | 'settings'>;
export type Cases = Readonly<Record<string, readonly [Given, ...Move[]]>>;

/** Unless a case says otherwise: peer 21 of the variant `paper`, at 1s, with lists of 3 and 2 replicas. */
export function conversations(cases: Cases): string {
  return Object.entries(cases)
    .map(([title, [given, ...moves]]) => `# ${title}\n${conversation(given, moves).join('\n')}\n`)
    .join('\n');
}

function conversation({ variant = 'paper', traits = {}, settings, ...tables }: Given, moves: readonly Move[]) {
  const { config } = planOf(chord, {
    variant,
    traits,
    settings: { idBits: 6, successors: 3, replicas: 2, ...settings },
  });
  const lines: string[] = [];
  const around = { self: 21, nowUs: 1_000_000, config, random: largest(lines) };
  const effects: Effect<ChordTypes>[] = [];
  let state = frozen(withTables(blankState({ me: p(21), bootstraps: [] }), { ...MEMBER, ...tables }));
  for (const move of moves) {
    if (move.kind === 'meanwhile') {
      lines.push(`meanwhile ${JSON.stringify(move.tables).replaceAll('"', '')}`);
      state = frozen(withTables(state, move.tables));
      continue;
    }
    const input = move.kind === 'start' ? move : inputOf(move, effects);
    lines.push(inputText(input));
    const step =
      input.kind === 'start' ? startOf(machine, input.boot, null, around) : stepOf(machine, state, input, around);
    lines.push(...step.effects.map((effect) => `  ${effectText(effect)}`), ...changes(state, step.state));
    effects.push(...step.effects);
    state = frozen(step.state);
  }
  return lines;
}

function inputOf(
  move: Exclude<Move, { kind: 'start' | 'meanwhile' }>,
  effects: Effect<ChordTypes>[],
): Input<ChordTypes> {
  if (move.kind !== 'answer' && move.kind !== 'fire') return move;
  const at = effects.findLastIndex(({ kind, name }) =>
    move.kind === 'answer' ? kind === 'request' : kind === 'setTimer' && name === move.timer,
  );
  if (at < 0) throw new Error(`the peer does not wait for ${JSON.stringify(move)}`);
  const [{ target, value, tag: maybeTag }] = effects.splice(at, 1);
  if (move.kind === 'fire') return { kind: 'timer', timer: value as Timer };
  const tag = maybeTag as ChordTypes['Tag'];
  return typeof move.with === 'string'
    ? { kind: 'failure', to: target, reason: move.with, tag }
    : { kind: 'reply', from: target, message: move.with, tag };
}

/** Draws the largest whole number, the longest time, and one half. It writes down what was drawn. */
function largest(lines: string[]): Random {
  const drawn = (what: string, value: number) => {
    lines.push(`  draws ${what}`);
    return value;
  };
  const random: Partial<Random> = {
    double: () => 0.5,
    int: (n) => drawn(`one of ${n}`, n - 1),
    sampleUs: (time: Distribution) => drawn('a period', time.kind === 'constant' ? time.us : 9_000_000),
  };
  return random as Random;
}

function inputText(input: Input<ChordTypes> | { readonly kind: 'start' }): string {
  if (input.kind === 'failure') return `${input.to}: ${input.reason}`;
  if (input.kind === 'reply') return `${input.from}: ${show(input.message)}`;
  if (input.kind === 'timer') return `timer ${show(input.timer)}`;
  if (input.kind === 'operation') return `client: ${show(input.operation)}`;
  return 'message' in input ? `${input.kind} ${show(input.message)}` : input.kind;
}

function effectText({ kind, target, value, tag, us, name }: Effect<ChordTypes>): string {
  if (kind === 'request') return `asks ${target} for ${us / 1000}ms: ${show(value)} tag ${show(tag)}`;
  if (kind === 'setTimer') return `in ${us / 1000}ms: ${show(value)}${target === 0 ? '' : ` #${target}`}`;
  return [kind, name, target || '', value === null ? '' : show(value)].filter((part) => part !== '').join(' ');
}

/** A field that is another object counts as changed: the engine compares references. */
function changes(before: PeerState, after: PeerState): readonly string[] {
  if (before === after) return [];
  const keys = (Object.keys(before) as (keyof PeerState)[]).filter((key) => before[key] !== after[key]);
  return [`  now ${keys.map((key) => `${key} ${show(after[key])}`).join(', ') || 'a copy of the state'}`];
}

export function show(value: unknown): string {
  if (value === null) return 'nil';
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[${value.map(show).join(' ')}]`;
  if ('address' in value && 'id' in value) return value.address === NO_PROCESS ? `(${value.id})` : String(value.id);
  if ('bytes' in value && 'name' in value) return String(value.name);
  const { kind = '', ...rest } = value as Record<string, unknown>;
  const fields = Object.entries(rest)
    .filter(([key, field]) => !isUsual(key, field))
    .map(([key, field]) => (field === true ? key : `${key} ${show(field)}`));
  return fields.length === 0 && kind !== '' ? String(kind) : `${kind}{${fields.join(', ')}}`;
}

function isUsual(key: string, value: unknown): boolean {
  if (key === 'dead') return value === NO_PROCESS;
  if (['hops', 'timeouts', 'deadAnswers'].includes(key)) return value === 0;
  return value === null || value === false || (Array.isArray(value) && value.length === 0);
}
