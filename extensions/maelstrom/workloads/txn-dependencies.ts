/**
 * Infers from the history of one key which transactions must precede which others in any serial
 * order. The kinds of dependency are Adya's; inferring them from lists is the idea of Elle
 * (Kingsbury and Alvaro, VLDB 2020). A longer history only adds dependencies.
 *
 * A transaction without a known result takes part like any other. It can be in a cycle only if
 * one of its writes was read, and then it must have committed.
 */
import type { Request } from '../types.ts';
import { type DataType, findSource, findWrite, isAmbiguous, type KeyHistory, startsWith } from './txn-history.ts';

export interface Dependency {
  /**
   * `wr`: the second transaction read a write of the first. `ww`: it wrote a later version than the
   * first. `rw`: it wrote a later version than the first one read (an anti-dependency).
   */
  readonly kind: 'wr' | 'ww' | 'rw';
  readonly from: Request;
  readonly to: Request;
  readonly key: number;
  /** For `wr` the value that was read, and otherwise the one that the second transaction wrote. */
  readonly value: string;
}

/** Some are from a transaction to itself, and mean nothing. */
export function inferDependencies(type: DataType, key: KeyHistory): Dependency[] {
  if (isAmbiguous(key)) return [];
  const found: Dependency[] = [];
  const add: Add = (kind, from, { writer: to, value }) => found.push({ kind, from, to, key: key.name, value });
  for (const read of key.reads) {
    const source = findSource(read);
    if (source?.isLast) add('wr', source.writer, { writer: read.reader, value: source.value });
  }
  (type === 'list' ? inferFromList : inferFromRegister)(key, add);
  return found;
}

type Add = (kind: Dependency['kind'], from: Request, to: { readonly writer: Request; readonly value: string }) => void;

/** The longest read gives the order of its appends. All others follow them, in an unknown order. */
function inferFromList(key: KeyHistory, add: Add): void {
  const order = key.reads.reduce<readonly string[]>(
    (longest, { values }) => (startsWith(values, longest) ? values : longest),
    [],
  );
  const observed = order.map((value) => findWrite(key, value));
  const unobserved = [...key.writes.values()].flat().filter(({ value }) => !order.includes(value));
  const appendsAfter = (length: number) => (length < order.length ? [observed[length] ?? []].flat() : unobserved);
  observed.forEach((write, index) => {
    if (write !== undefined) for (const next of appendsAfter(index + 1)) add('ww', write.writer, next);
  });
  for (const { reader, values } of key.reads)
    if (startsWith(order, values)) for (const next of appendsAfter(values.length)) add('rw', reader, next);
}

/** Null precedes all versions, and a write follows what its transaction has read. More is not visible. */
function inferFromRegister(key: KeyHistory, add: Add): void {
  for (const read of key.reads) {
    const { reader, values, ownAfter } = read;
    if (values.length === 0) for (const [write] of key.writes.values()) add('rw', reader, write);
    const source = findSource(read);
    if (ownAfter.length === 0 || !source?.isLast) continue;
    const next = { writer: reader, value: ownAfter[0] };
    add('ww', source.writer, next);
    for (const other of key.reads) if (other.values[0] === source.value) add('rw', other.reader, next);
  }
}
