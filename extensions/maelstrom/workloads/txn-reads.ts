/** The anomalies of transactions that one read shows, or two. */
import { type Anomaly, type Checker, nodeOf } from '../history.ts';
import { clip, formatJson } from '../json.ts';
import type { Request } from '../types.ts';
import {
  type DataType,
  findSource,
  findWrite,
  listTransactions,
  type MicroOperation,
  type Read,
  requestedSteps,
  returnedSteps,
  startsWith,
  TransactionHistory,
} from './txn-history.ts';

/** A checker that gets each read of each successful transaction. */
function checkEachRead(type: DataType, check: (read: Read) => Anomaly | null): Checker {
  const history = new TransactionHistory(type);
  return {
    begin: (request) => history.begin(request),
    end: (request) => history.end(request).reduce<Anomaly | null>((found, read) => found ?? check(read), null),
  };
}

const formatValue = ({ key }: Read, value: string) => `${clip(value)} of key ${key.name}`;

export function findChangedSteps(): Checker {
  const withoutReadValues = (steps: readonly MicroOperation[]) =>
    formatJson(steps.map(([action, key, value]) => [action, key, action === 'r' ? null : value]));
  return {
    end(request) {
      const asked = withoutReadValues(requestedSteps(request));
      if (request.outcome?.kind !== 'ok' || asked === withoutReadValues(returnedSteps(request))) return null;
      return listTransactions(`${nodeOf(request)} returned other steps than those of the request (${asked})`, request);
    },
  };
}

export function findInventedValue(type: DataType): Checker {
  return checkEachRead(type, (read) => {
    const value = read.values.find((each) => !read.key.writes.has(each));
    if (value === undefined) return null;
    const hint = value === '0' && type === 'register' ? '. A key that was never written must read as null' : '';
    const message = `${nodeOf(read.reader)} returned a value that no transaction wrote (${formatValue(read, value)})`;
    return listTransactions(message + hint, read.reader);
  });
}

/** The steps of a transaction run in order, at every level of isolation. */
export function findIgnoredOwnWrite(type: DataType): Checker {
  return checkEachRead(type, (read) => {
    const { reader, key, values, ownBefore, ownAfter } = read;
    const future = values.find((value) => ownAfter.includes(value) && findWrite(key, value)?.writer.id === reader.id);
    if (future !== undefined)
      return listTransactions(`a transaction read what it writes only later (${formatValue(read, future)})`, reader);
    const expected = type === 'list' ? ownBefore : ownBefore.slice(-1);
    if (startsWith(values.toReversed(), expected.toReversed())) return null;
    const own = formatValue(read, expected[expected.length - 1]);
    const other = findWrite(key, values.at(-1))?.writer;
    if (other === undefined || other.id === reader.id)
      return listTransactions(`a transaction did not read its own write (${own})`, reader);
    const message = `a transaction read another one's write in place of its own (${own}): a dirty write, or a stale read`;
    return listTransactions(message, reader, other);
  });
}

/** The writer may abort before or after the reader ends. */
export function findAbortedRead(type: DataType): Checker {
  const aborted = new Map<number, Request>();
  /** By the id of a writer: the first read of one of its values. */
  const firstReads = new Map<number, { readonly read: Read; readonly value: string }>();
  const check = (id: number) => {
    const [writer, first] = [aborted.get(id), firstReads.get(id)];
    if (writer === undefined || first === undefined) return null;
    const message = `a transaction read a write of an aborted one (${formatValue(first.read, first.value)})`;
    return listTransactions(message, writer, first.read.reader);
  };
  const reads = checkEachRead(type, (read) => {
    for (const value of read.values) {
      const id = findWrite(read.key, value)?.writer.id;
      if (id === undefined || firstReads.has(id)) continue;
      firstReads.set(id, { read, value });
      if (aborted.has(id)) return check(id);
    }
    return null;
  });
  return {
    ...reads,
    end(request) {
      if (request.outcome?.kind === 'refused') aborted.set(request.id, request);
      return reads.end(request) ?? check(request.id);
    },
  };
}

export function findIntermediateRead(type: DataType): Checker {
  return checkEachRead(type, (read) => {
    const write = findSource(read);
    if (write?.isLast !== false) return null;
    const message = `a transaction read a value that another one overwrote before it ended (${formatValue(read, write.value)})`;
    return listTransactions(message, write.writer, read.reader);
  });
}

export function findDuplicateElement(): Checker {
  return checkEachRead('list', (read) => {
    const { key, values, reader } = read;
    const twice = values.find((value, index) => values.indexOf(value) < index && findWrite(key, value) !== undefined);
    if (twice === undefined) return null;
    return listTransactions(`a list has an element twice that was appended once (${formatValue(read, twice)})`, reader);
  });
}

/** A list only grows, so of any two reads one is a prefix of the other. */
export function findIncompatibleOrder(): Checker {
  const longestReads = new Map<number, Read>();
  return checkEachRead('list', (read) => {
    const { key, values, reader } = read;
    const other = longestReads.get(key.name) ?? read;
    const [shorter, longer] = values.length > other.values.length ? [other, read] : [read, other];
    longestReads.set(key.name, longer);
    if (startsWith(longer.values, shorter.values)) return findReorderedAppends(read);
    const message = `two reads of a list disagree about its elements (key ${key.name}): neither is a prefix of the other`;
    return listTransactions(message, other.reader, reader);
  });
}

function findReorderedAppends(read: Read): Anomaly | null {
  for (const [index, value] of read.values.entries()) {
    const write = findWrite(read.key, value);
    if (write?.previous === undefined || read.values.slice(0, index).includes(write.previous)) continue;
    const message = `a list has an append without the earlier one of the same transaction (${formatValue(read, value)})`;
    return listTransactions(message, write.writer, read.reader);
  }
  return null;
}
