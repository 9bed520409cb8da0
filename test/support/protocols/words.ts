// What people read of a system's values: a line for each sample, for a pinned text.

import { bytesOf, type MessageTable, messageText, type NameOf, type OfKind } from '../../../sim/contract/messages.ts';
import type { Kinded } from '../../../sim/protocol.ts';

/** For each kind a few values, without their kind. The compiler names a kind that has none. */
export type Samples<T extends Kinded> = {
  readonly [Kind in T['kind']]: readonly Omit<OfKind<T, Kind>, 'kind'>[];
};

const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Process 0 is `a`, process 1 is `b`. */
export const letterOf: NameOf = (address) => LETTERS[address];

/** `ping (maintenance, 33 bytes): ping`. */
export function messageLines<M extends Kinded>(table: MessageTable<M>, samples: Samples<M>): string[] {
  return valuesOf<M>(samples).map((message) => {
    const { purpose } = table[message.kind as M['kind']];
    return `${message.kind} (${purpose}, ${bytesOf(table, message)} bytes): ${messageText(table, message, letterOf)}`;
  });
}

/** `join: join, attempt 1`; a text on several lines follows its kind, indented. */
export function textLines<T extends Kinded>(samples: Samples<T>, textOf: (value: T) => unknown): string[] {
  return valuesOf<T>(samples).map((value) => {
    const text = textOf(value);
    return `${value.kind}: ${typeof text === 'string' ? text : JSON.stringify(text)}`;
  });
}

function valuesOf<T extends Kinded>(samples: Samples<T>): readonly T[] {
  return Object.entries<readonly object[]>(samples).flatMap(([kind, all]) =>
    all.map((fields) => ({ kind, ...fields }) as unknown as T),
  );
}

/** Sections with titles, as a pinned file has them. */
export function sections(parts: Readonly<Record<string, readonly string[]>>): string {
  return Object.entries(parts)
    .map(([title, lines]) => `# ${title}\n${lines.join('\n')}\n`)
    .join('\n');
}
