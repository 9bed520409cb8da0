/**
 * A process cannot be rewound. But if it is deterministic, its inputs so far say everything about
 * it. So its history is a list of steps, and the histories of all runs with one launch form a tree.
 */
import type { Hosting } from '../../sim/contract/hosting.ts';
import type { Launch, Output, Program } from './program.ts';

/** What all histories of one tree have in common. */
export interface Origin {
  readonly program: Program;
  readonly launch: Launch;
  readonly recorded: Hosting['recorded'];
}

/** The arguments of `Process.step`. */
export interface StepInput {
  readonly atUs: number;
  readonly line: string | null;
  readonly wallOffsetUs: number;
}

/** A history, by its last step. The root of a tree is the empty history. */
export interface History extends StepInput {
  /** A hash of the launch and of all inputs with their times. Recordings name outputs by it. */
  readonly id: string;
  readonly origin: Origin;
  readonly parent: History | null;
  readonly output: Output;
  /** About how much memory all its steps take. */
  readonly bytes: number;
  /** The step that came next in the first run, so that playing it again needs no process. */
  next: History | null;
}

const NO_OUTPUT: Output = { lines: [], log: [], wakeUs: null, exit: null };

/** The objects of one step, without their texts. */
const BYTES_PER_STEP = 300;

export function emptyHistory(origin: Origin): History {
  const id = hashToText(`${origin.launch.name} ${origin.launch.seed}`);
  return { id, origin, parent: null, atUs: 0, line: null, wallOffsetUs: 0, output: NO_OUTPUT, bytes: 0, next: null };
}

export function nextId({ id }: History, { atUs, line, wallOffsetUs }: StepInput): string {
  return hashToText(`${id} ${atUs} ${wallOffsetUs}${line === null ? '' : ` ${line}`}`);
}

export function extendHistory(parent: History, id: string, input: StepInput, output: Output): History {
  const { atUs, line, wallOffsetUs } = input;
  let bytes = parent.bytes + BYTES_PER_STEP + (line?.length ?? 0);
  for (const text of output.lines) bytes += text.length;
  for (const text of output.log) bytes += text.length;
  return { id, origin: parent.origin, parent, atUs, line, wallOffsetUs, output, bytes, next: null };
}

/** The part of an output that must be the same in every run, as one text. */
export function behaviourOf({ lines, wakeUs, exit }: Output): string {
  return `${lines.join('\n')}\n${wakeUs} ${exit?.kind}`;
}

/** 64 bits in 14 characters. It protects against accidents, not attacks. */
function hashToText(text: string): string {
  let low = 0x9e3779b9 | 0;
  let high = 0x7f4a7c15;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    low = Math.imul(low ^ code, 0x9e3779b1);
    low ^= low >>> 15;
    high = Math.imul(high + low + code, 0x85ebca6b);
    high ^= high >>> 13;
  }
  return (high >>> 0).toString(36).padStart(7, '0') + (low >>> 0).toString(36).padStart(7, '0');
}
