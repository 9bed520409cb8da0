/**
 * Remembers for which processes each local check fails (`contract/local-check.ts`). A step only makes
 * results *stale*. They are computed again when somebody asks, and only as far as the answer needs.
 *
 * All of this is a cache: no run depends on it, and a checkpoint has none of it.
 */
import { BitSet } from '../../base/bit-set.ts';
import type { LocalResults } from '../../contract/local-results.ts';
import type { Address, ProtocolTypes } from '../../contract/protocol-types.ts';
import type { LocalCheck } from '../../contract/world.ts';
import type { Engine } from '../engine.ts';
import { EnginePart } from '../part.ts';
import { isImmutable } from '../processes/freeze.ts';
import type { StateTracker } from '../processes/process-record.ts';

/** A user's property may make a new check in each call. Those are not worth remembering. */
const MAX_CHECKS = 32;

export class LocalChecks<P extends ProtocolTypes> extends EnginePart<P> {
  isUsed = false;
  private readonly tables = new Map<LocalCheck<P>, ResultTable<P>>();
  /** Those that have had a step since the last question. */
  private readonly stepped = new BitSet();
  /** By address: the state at the last question, or null if the process was not live. */
  private readonly seen: (P['State'] | null)[] = [];
  /** Whether a fault or a restore has come since then. A check may read pauses and partitions. */
  private isDisturbed = false;
  private memberChanges = 0;

  /** Undefined if the caller must check all processes itself. */
  follow(check: LocalCheck<P>): LocalResults | undefined {
    // Whoever records the reads of the caller must see all of them.
    if (this.engine.table.tracker !== null) return undefined;
    this.isUsed = true;
    this.catchUp();
    if (!this.tables.has(check) && this.tables.size < MAX_CHECKS)
      this.tables.set(check, new ResultTable(check, this.engine));
    return this.tables.get(check);
  }

  onStep(address: Address, before: P['State'], after: P['State']): void {
    if (after !== before || this.isChangeable(after)) this.stepped.add(address);
  }

  onDisturbance(): void {
    this.isDisturbed = true;
  }

  private isChangeable(state: P['State']): boolean {
    return this.engine.mayChangeInPlace && !isImmutable(state);
  }

  private catchUp(): void {
    const { stepped, seen, engine } = this;
    if (this.isDisturbed || this.memberChanges !== engine.table.changes || seen.length === 0) this.compareAll();
    while (stepped.size > 0) {
      const address = stepped.lowest;
      stepped.delete(address);
      if (address < engine.world.size) this.noteChange(address);
    }
  }

  private compareAll(): void {
    const { seen, tables, engine } = this;
    const { size } = engine.world;
    this.isDisturbed = false;
    this.memberChanges = engine.table.changes;
    // A restore has removed processes.
    if (size < seen.length) {
      tables.clear();
      seen.length = 0;
    }
    for (const table of tables.values()) table.onDisturbance(seen.length);
    while (seen.length < size) seen.push(null);
    for (let address = 0; address < size; address++)
      if (seen[address] !== this.liveStateOf(address)) this.noteChange(address);
  }

  private noteChange(address: Address): void {
    const before = this.seen[address];
    const after = this.liveStateOf(address);
    this.seen[address] = after;
    const isChangeable = this.isChangeable(after);
    for (const table of this.tables.values()) table.onChange(address, before, after, isChangeable);
  }

  private liveStateOf(address: Address): P['State'] | null {
    const { transport, table } = this.engine;
    return transport.isLive(address) ? table.states[address] : null;
  }

  snapshot() {
    return null;
  }

  restore(): void {
    this.isDisturbed = true;
  }
}

/** The results of one check. */
class ResultTable<P extends ProtocolTypes> implements LocalResults, StateTracker {
  private readonly check: LocalCheck<P>;
  private readonly engine: Engine<P>;
  private readonly failing = new BitSet();
  /** The same as a list; null after a change. */
  private listed: readonly Address[] | null = null;
  private readonly stale = new BitSet();
  /** Those whose last check has read the time, messages or operations, which change without a step. */
  private volatile: Address[] = [];
  /** By address: whose checks have read its state since it last changed. */
  private readonly readers: (Set<Address> | undefined)[] = [];
  private checking: Address = -1;

  constructor(check: LocalCheck<P>, engine: Engine<P>) {
    this.check = check;
    this.engine = engine;
    this.markFrom(0);
  }

  findFirst(): Address | undefined {
    const { stale, failing } = this;
    this.markVolatile();
    while (stale.size > 0 && stale.lowest <= failing.lowest) this.evaluate(stale.lowest);
    return failing.size === 0 ? undefined : failing.lowest;
  }

  list(): readonly Address[] {
    this.markVolatile();
    while (this.stale.size > 0) this.evaluate(this.stale.lowest);
    this.listed ??= this.failing.toArray();
    return this.listed;
  }

  /** @param knownSize how many processes there were before. */
  onDisturbance(knownSize: number): void {
    this.markFrom(this.check.listAffected === undefined ? 0 : knownSize);
  }

  /** @param isChangeable whether the step may have changed a part of the state in place. */
  onChange(address: Address, before: P['State'] | null, after: P['State'] | null, isChangeable: boolean): void {
    if (!isChangeable && before !== null && after !== null && this.check.touchedBy?.(before, after) === false) return;
    const affected = this.check.listAffected?.(address, before, after, this.engine.world);
    if (affected === undefined || isChangeable) this.stale.add(address);
    for (const each of affected ?? this.readers[address] ?? []) this.stale.add(each);
    this.readers[address]?.clear();
  }

  track<State>(address: Address, state: State): State {
    const { readers, checking } = this;
    if (address === checking) return state;
    while (readers.length <= address) readers.push(undefined);
    readers[address] ??= new Set();
    readers[address].add(checking);
    return state;
  }

  private markFrom(first: Address): void {
    for (let address = first; address < this.engine.world.size; address++) this.stale.add(address);
  }

  private markVolatile(): void {
    if (this.volatile.length === 0) return;
    for (const address of this.volatile) this.stale.add(address);
    this.volatile = [];
  }

  private evaluate(address: Address): void {
    const { check, failing, engine } = this;
    const { world } = engine;
    const { reader } = world;
    const earlierReads = reader.reads;
    reader.reads = 0;
    this.checking = address;
    const fails = world.readAs(reader, () => check.fails(address, world), check.listAffected ? null : this);
    if (reader.reads !== 0) this.volatile.push(address);
    reader.reads |= earlierReads;
    this.stale.delete(address);
    if (fails ? failing.add(address) : failing.delete(address)) this.listed = null;
  }
}
