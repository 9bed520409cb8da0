/**
 * Searches for a serial order of transactions over registers. A register hides the order of blind
 * writes, so a history without a visible cycle may still have no such order. The problem is
 * NP-complete, but the search is short if transactions took effect about when they ran.
 *
 * It runs the transactions one by one, and backtracks. A transaction can run if the versions that
 * it read are current, and no other one that has yet to run read a version that it overwrites.
 */
import { type OperationClock, spanOf } from '../../../sim/linearizability/span.ts';
import type { Violation } from '../../../sim/protocol.ts';
import type { Request } from '../types.ts';
import { isAmbiguous, type KeyHistory, listTransactions, TransactionHistory } from './txn-history.ts';

/** How often a search may look at a transaction: about a second. */
const MAX_WORK = 5_000_000;
const MAX_SHOWN = 4;

interface Version {
  readonly register: { current: Version | null };
  /** How many transactions have read it, and have yet to run. */
  readers: number;
}

interface Transaction {
  readonly request: Request;
  readonly start: number;
  /** Infinity if its result is unknown. */
  readonly end: number;
  /** The versions of others that it read, and its own last version of each key. */
  readonly reads: readonly Version[];
  readonly writes: readonly Version[];
  /** Null while it has not run. */
  overwritten: readonly Version[] | null;
}

/** @param isStrict whether the order must also agree with real time. */
export function checkSerialOrder(
  requests: readonly Request[],
  clock: OperationClock,
  isStrict: boolean,
): Violation | null {
  // Real time narrows the search, and most serializable stores respect it.
  const strict = new Search(listCommitted(requests, clock), true).run();
  return strict === null || isStrict ? strict : new Search(listCommitted(requests, clock), false).run();
}

/** In the order of their starts. One with an unknown result has committed if one of its writes was read. */
function listCommitted(requests: readonly Request[], clock: OperationClock): Transaction[] {
  const history = new TransactionHistory('register');
  const versions = new Versions();
  const all = requests
    .toSorted((a, b) => spanOf(a, clock).start - spanOf(b, clock).start)
    .map((request) => ({ request, written: new Set(history.begin(request)), reads: history.end(request) }))
    .map(({ request, written, reads }): Transaction => {
      const external = reads.filter(({ key, ownBefore }) => ownBefore.length === 0 && !isAmbiguous(key));
      const lastWrites = (key: KeyHistory) =>
        [...key.writes.values()].flat().filter(({ writer, isLast }) => writer === request && isLast);
      const { start, end } = spanOf(request, clock);
      return {
        request,
        start,
        end: request.outcome?.kind === 'ok' ? (end ?? Infinity) : Infinity,
        reads: [...new Set(external.map(({ key, values }) => versions.find(key, values[0])))],
        writes: [...written].flatMap((key) => lastWrites(key).map(({ value }) => versions.find(key, value))),
        overwritten: null,
      };
    });
  for (const { reads } of all) for (const version of reads) version.readers++;
  return all.filter(({ end, writes }) => end < Infinity || writes.some(({ readers }) => readers > 0));
}

class Versions {
  private readonly byKey = new Map<KeyHistory, Map<string | undefined, Version>>();

  /** @param value undefined for the version before the first write. */
  find(key: KeyHistory, value: string | undefined): Version {
    const versions = this.byKey.get(key) ?? this.addKey(key);
    const version = versions.get(value) ?? { register: (versions.get(undefined) as Version).register, readers: 0 };
    versions.set(value, version);
    return version;
  }

  private addKey(key: KeyHistory): Map<string | undefined, Version> {
    const initial: Version = { register: { current: null }, readers: 0 };
    initial.register.current = initial;
    const versions = new Map<string | undefined, Version>([[undefined, initial]]);
    this.byKey.set(key, versions);
    return versions;
  }
}

class Search {
  private readonly all: readonly Transaction[];
  private readonly isStrict: boolean;
  /** The sets of waiting transactions from which the search has already branched. */
  private readonly tried = new Set<string>();
  /** The transactions that wait after the longest order so far. */
  private furthest = { length: -1, waiting: [] as readonly Transaction[] };
  private work = 0;

  constructor(all: readonly Transaction[], isStrict: boolean) {
    this.all = all;
    this.isStrict = isStrict;
  }

  run(): Violation | null {
    /** For each place in the order: who runs there, the others that could, and the first that had not run. */
    const order: { readonly chosen: Transaction; readonly others: Transaction[]; readonly first: number }[] = [];
    let first = 0;
    while (order.length < this.all.length) {
      if (this.work > MAX_WORK)
        return { message: 'the search for a serial order took too long', processes: [], gaveUp: true };
      while (this.all[first].overwritten !== null) first++;
      let choices = this.listChoices(first, order.length);
      while (choices.length === 0) {
        const last = order.pop();
        if (last === undefined) return this.describeFailure();
        undo(last.chosen);
        [choices, first] = [last.others, last.first];
      }
      const [chosen, ...others] = choices;
      apply(chosen);
      order.push({ chosen, others, first });
    }
    return null;
  }

  private listChoices(first: number, length: number): Transaction[] {
    const waiting = this.listWaiting(first);
    if (length > this.furthest.length) this.furthest = { length, waiting };
    const ready = waiting.filter(canRun);
    // If nobody reads its writes, running it now can hinder no other transaction.
    const harmless = ready.find(({ writes }) => writes.every(({ readers }) => readers === 0));
    if (harmless !== undefined) return [harmless];
    const state = waiting.map(({ request }) => request.id).join();
    if (this.tried.has(state)) return [];
    this.tried.add(state);
    return ready.sort((a, b) => (a.end === b.end ? 0 : a.end - b.end));
  }

  /** Those that have not run; if the order is strict, only those that real time allows next. */
  private listWaiting(first: number): Transaction[] {
    const waiting: Transaction[] = [];
    let end = Infinity;
    for (let index = first; this.all[index]?.start <= end; index++, this.work++) {
      if (this.all[index].overwritten !== null) continue;
      waiting.push(this.all[index]);
      if (this.isStrict) end = Math.min(end, this.all[index].end);
    }
    return waiting;
  }

  private describeFailure(): Violation {
    const { length, waiting } = this.furthest;
    const order = this.isStrict ? 'serial order that agrees with real time' : 'serial order';
    const message = `no ${order} explains all reads (the longest has ${length} of ${this.all.length} transactions). These cannot come next:`;
    return listTransactions(message, ...waiting.slice(0, MAX_SHOWN).map(({ request }) => request));
  }
}

const currentOf = ({ register }: Version) => register.current as Version;

function canRun({ reads, writes }: Transaction): boolean {
  const isNeededByOthers = (version: Version) => version.readers > Number(reads.includes(version));
  return reads.every((version) => currentOf(version) === version) && !writes.map(currentOf).some(isNeededByOthers);
}

function apply(transaction: Transaction): void {
  transaction.overwritten = transaction.writes.map(currentOf);
  for (const version of transaction.reads) version.readers--;
  for (const version of transaction.writes) version.register.current = version;
}

function undo(transaction: Transaction): void {
  for (const version of transaction.reads) version.readers++;
  for (const version of transaction.overwritten ?? []) version.register.current = version;
  transaction.overwritten = null;
}
