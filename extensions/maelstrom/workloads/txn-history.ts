/**
 * What transactions did to each key. Values are unique for each key, so a read names the
 * transactions that wrote what it returns. Registers and lists share this: a read returns a
 * sequence of values, which for a register has at most one.
 */
import { type Anomaly, anomalyOf, nodeOf, okBody } from '../history.ts';
import { canonicalJson, clip, formatJson } from '../json.ts';
import { outcomeText } from '../texts.ts';
import type { Request } from '../types.ts';

export type DataType = 'register' | 'list';

export type MicroOperation = readonly [action: 'r' | 'w' | 'append', key: number, value: unknown];

export interface Write {
  readonly writer: Request;
  /** As JSON, like all values here. */
  readonly value: string;
  /** The value of its transaction's write to this key before it, if any. */
  readonly previous: string | undefined;
  /** Whether it is the last write of its transaction to this key. */
  readonly isLast: boolean;
}

export interface Read {
  readonly reader: Request;
  readonly key: KeyHistory;
  readonly values: readonly string[];
  /** What the reader writes to the key before and after this read. */
  readonly ownBefore: readonly string[];
  readonly ownAfter: readonly string[];
}

export interface KeyHistory {
  readonly name: number;
  /** Of all transactions that have begun, by value. Only a script can write a value twice. */
  readonly writes: Map<string, Write[]>;
  /** Of those that have succeeded. */
  readonly reads: Read[];
}

export const requestedSteps = ({ operation }: Request) => operation.txn as readonly MicroOperation[];
export const returnedSteps = (request: Request) => (okBody(request, 'txn')?.txn ?? []) as readonly MicroOperation[];

export class TransactionHistory {
  private readonly type: DataType;
  private readonly keys = new Map<number, KeyHistory>();

  constructor(type: DataType) {
    this.type = type;
  }

  /** Adds its writes. @returns their keys. */
  begin(writer: Request): KeyHistory[] {
    return requestedSteps(writer).flatMap(([action, name, written], index, steps) => {
      if (action === 'r') return [];
      const [key, value] = [this.findKey(name), canonicalJson(written)];
      const previous = listWrites(steps.slice(0, index), name).at(-1);
      const isLast = listWrites(steps.slice(index + 1), name).length === 0;
      key.writes.set(value, [...(key.writes.get(value) ?? []), { writer, value, previous, isLast }]);
      return key;
    });
  }

  /** Adds its reads, and returns them. */
  end(reader: Request): Read[] {
    return returnedSteps(reader).flatMap(([action, name, found], index, steps) => {
      if (action !== 'r') return [];
      const values = found === null ? [] : (this.type === 'list' ? (found as unknown[]) : [found]).map(canonicalJson);
      const [ownBefore, ownAfter] = [steps.slice(0, index), steps.slice(index + 1)].map((part) =>
        listWrites(part, name),
      );
      const read = { reader, key: this.findKey(name), values, ownBefore, ownAfter };
      read.key.reads.push(read);
      return read;
    });
  }

  private findKey(name: number): KeyHistory {
    const key = this.keys.get(name) ?? { name, writes: new Map(), reads: [] };
    this.keys.set(name, key);
    return key;
  }
}

function listWrites(steps: readonly MicroOperation[], name: number): string[] {
  return steps.filter(([action, key]) => action !== 'r' && key === name).map(([, , value]) => canonicalJson(value));
}

/** The write of a value; undefined unless there is exactly one. */
export function findWrite({ writes }: KeyHistory, value: string | undefined): Write | undefined {
  const found = value === undefined ? [] : (writes.get(value) ?? []);
  return found.length === 1 ? found[0] : undefined;
}

/** The write of another transaction that made the version that was read, if that is known. */
export function findSource({ reader, key, values }: Read): Write | undefined {
  const isForeign = (value: string) => findWrite(key, value)?.writer.id !== reader.id;
  return findWrite(key, values.findLast(isForeign));
}

/** Whether a value does not tell its write: it was written twice, or is null. */
export function isAmbiguous({ writes }: KeyHistory): boolean {
  return writes.has('null') || [...writes.values()].some((same) => same.length > 1);
}

export function startsWith(list: readonly string[], prefix: readonly string[]): boolean {
  return prefix.every((value, index) => value === list[index]);
}

/** A transaction with its response if that is known here, or else with its request. */
export function formatTransaction(request: Request): string {
  const { id, outcome } = request;
  const steps = formatJson(outcome?.kind === 'ok' ? returnedSteps(request) : requestedSteps(request));
  const error = outcome?.kind === 'refused' ? ` → ${outcomeText(outcome)}` : '';
  return `  #${id} at ${nodeOf(request)}: ${clip(steps)}${error}`;
}

/** With a line for each transaction. */
export function listTransactions(message: string, ...requests: readonly Request[]): Anomaly {
  return anomalyOf([message, ...[...new Set(requests)].map(formatTransaction)].join('\n'), ...requests);
}
