// One machine, led by hand, as a transcript: each input with all its effects, and what it changed in the state.

import {
  type Address,
  type Effect,
  type FailureReason,
  type Input,
  type Machine,
  type ProtocolTypes,
  type Random,
  type Step,
  startOf,
  stepOf,
} from '../../../sim/index.ts';
import { frozen } from './runs.ts';

export interface Cast<P extends ProtocolTypes> {
  readonly machine: Machine<P>;
  readonly config: P['Config'];
  readonly self: Address;
  readonly boot: P['Boot'];
  readonly durable?: P['Durable'] | null;
  /** The state as the system shows it to people. */
  fieldsOf(state: P['State']): unknown;
}

/** Draws the largest number, so that a transcript shows the range. */
const LARGEST = { int: (count: number) => count - 1 } as unknown as Random;

export class Dialogue<P extends ProtocolTypes> {
  state: P['State'];
  private readonly cast: Cast<P>;
  private lines: string[] = [];
  private nowUs = 0;
  private lastId = 0;
  /** Its requests that have not ended, the oldest first. */
  private open: Effect<P>[] = [];

  constructor(cast: Cast<P>) {
    this.cast = cast;
    this.lines.push('starts');
    this.state = this.take(startOf(cast.machine, cast.boot, cast.durable ?? null, this.surroundings()), {});
  }

  get text(): string {
    return this.lines.join('\n');
  }

  /** Leaves all that happened so far out of the transcript. @param summary stands in its place. */
  given(summary: string): this {
    this.lines = [`(${summary})`];
    return this;
  }

  at(us: number): this {
    this.nowUs = us;
    this.lines.push(`at ${us / 1000}ms`);
    return this;
  }

  /** Requests and operations have the ids 1, 2, … */
  asked(from: Address, message: P['Message']): this {
    const id = ++this.lastId;
    return this.gets(`request ${id} of ${from}: ${flow(message)}`, { kind: 'request', from, id, message });
  }

  client(operation: P['Operation']): this {
    const id = ++this.lastId;
    return this.gets(`operation ${id}: ${flow(operation)}`, { kind: 'operation', id, operation });
  }

  datagram(from: Address, message: P['Message']): this {
    return this.gets(`datagram of ${from}: ${flow(message)}`, { kind: 'datagram', from, group: null, message });
  }

  timer(timer: P['Timer']): this {
    return this.gets(`timer ${flow(timer)}`, { kind: 'timer', timer });
  }

  leaves(): this {
    return this.gets('is asked to leave', { kind: 'leave' });
  }

  /** Its oldest open request of this kind to that process gets an answer. */
  hears(from: Address, kind: P['Message']['kind'], message: P['Message']): this {
    const tag = this.end(from, kind);
    return this.gets(`${from} answers ${kind}: ${flow(message)}`, { kind: 'reply', from, message, tag });
  }

  /** Its oldest open request of this kind to that process fails. */
  fails(to: Address, kind: P['Message']['kind'], reason: FailureReason = 'timeout'): this {
    return this.gets(`${kind} to ${to} fails: ${reason}`, { kind: 'failure', to, reason, tag: this.end(to, kind) });
  }

  gets(line: string, input: Input<P>): this {
    const { machine, fieldsOf } = this.cast;
    const before = frozen(this.state);
    const step = stepOf(machine, before, frozen(input), this.surroundings());
    // The engine compares references: a copy makes it check the properties again.
    this.lines.push(step.state === before ? `${line}  (same state)` : line);
    this.state = this.take(step, fieldsOf(before) as Record<string, unknown>);
    return this;
  }

  private take({ state, effects }: Step<P>, before: Readonly<Record<string, unknown>>): P['State'] {
    this.open.push(...effects.filter(({ kind }) => kind === 'request'));
    const fields = Object.entries(this.cast.fieldsOf(state) as object);
    const changed = fields.filter(([key, value]) => flow(value) !== flow(before[key]));
    this.lines.push(...effects.map((effect) => `  → ${effectText(effect)}`));
    if (changed.length > 0)
      this.lines.push(`  = ${changed.map(([key, value]) => `${key}: ${flow(value)}`).join(', ')}`);
    return state;
  }

  private end(to: Address, kind: string): P['Tag'] {
    const request = this.open.find(({ target, value }) => target === to && (value as P['Message']).kind === kind);
    if (request === undefined) throw new Error(`there is no open ${kind} to ${to}:\n${this.text}`);
    this.open = this.open.filter((one) => one !== request);
    return request.tag as P['Tag'];
  }

  private surroundings() {
    return { self: this.cast.self, nowUs: this.nowUs, config: this.cast.config, random: LARGEST };
  }
}

function effectText({ kind, target, value, tag, us, name }: Effect): string {
  switch (kind) {
    case 'request':
      return `request to ${target} for ${us / 1000}ms: ${flow(value)}, tag ${flow(tag)}`;
    case 'setTimer':
      return `setTimer ${target} in ${us / 1000}ms: ${flow(value)}`;
    case 'cancelTimer':
      return `cancelTimer ${target}: ${name}`;
    case 'reply':
    case 'complete':
    case 'send':
      return `${kind} ${target}: ${flow(value)}`;
    default:
      return [kind, name, value === null ? '' : flow(value)].filter(Boolean).join(' ');
  }
}

/** A value on one line, with few signs: `hit { peer: 5, superpeer: 0 }`. */
export function flow(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flow).join(', ')}]`;
  if (typeof value === 'string') return /^$|^ | $/.test(value) ? `'${value}'` : value;
  if (typeof value !== 'object' || value === null) return String(value);
  const { kind = '', ...rest } = value as Record<string, unknown>;
  const fields = Object.entries(rest).map(([key, inner]) => `${key}: ${flow(inner)}`);
  return fields.length === 0 ? String(kind) || '{}' : `${kind} { ${fields.join(', ')} }`.trimStart();
}

/** The transcripts of all cases, each below its title. */
export function dialogues(cases: Readonly<Record<string, () => { readonly text: string }>>): string {
  return Object.entries(cases)
    .map(([title, play]) => `# ${title}\n${play().text}\n`)
    .join('\n');
}
