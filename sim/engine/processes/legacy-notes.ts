/** The deprecated `reactions.kept` and `count`, for programs of version 0.12.0. No report reads them. */
import type { Address, Kinded, ProtocolTypes } from '../../contract/protocol-types.ts';
import { AppendLog } from '../measure/append-log.ts';
import { EnginePart, type SnapshotOf } from '../part.ts';

/** This many different notes of each kind are kept after each disturbance. */
const NOTES_PER_KIND = 3;

export interface KeptNote {
  readonly event: number;
  readonly timeUs: number;
  readonly address: Address;
  readonly note: Kinded;
  /** The number of earlier notes of the same kind, kept or not. */
  readonly ordinal: number;
}

export interface Tally {
  readonly total: number;
  /** The notes that were kept since the disturbance at `sinceUs`. */
  readonly recent: readonly KeptNote[];
  readonly sinceUs: number | null;
}

/** A `describe.reaction`. Those of the built-in systems select more notes than reports list. */
export interface NoteSelector<P extends ProtocolTypes> {
  (note: P['Note'], state: P['State']): P['Note'] | null;
  /** Whether reports list a selected note. Default: true. */
  isListed?(note: P['Note'], state: P['State']): boolean;
}

export class KeptNotes<P extends ProtocolTypes> extends EnginePart<P> {
  private readonly log = new AppendLog<KeptNote>();
  private tallies = new Map<string, Tally>();
  readonly kept = this.log.items;

  count(kind: string): number {
    return this.tallies.get(kind)?.total ?? 0;
  }

  add(address: Address, note: Kinded): void {
    const { events: event, nowUs: timeUs, lastDisturbanceUs: sinceUs } = this.engine;
    const tally = this.tallies.get(note.kind);
    const recent = tally?.sinceUs === sinceUs ? tally.recent : [];
    const entry = { event, timeUs, address, note, ordinal: this.count(note.kind) };
    const isKept = recent.length < NOTES_PER_KIND && !recent.some((other) => isRepetition(entry, other));
    if (isKept) this.log.push(entry);
    this.tallies.set(note.kind, { total: entry.ordinal + 1, recent: isKept ? [...recent, entry] : recent, sinceUs });
  }

  snapshot() {
    return { log: this.log.snapshot(), tallies: [...this.tallies] };
  }

  restore({ log, tallies }: SnapshotOf<KeptNotes<P>>): void {
    this.log.restore(log);
    this.tallies = new Map(tallies);
  }
}

function isRepetition(one: KeptNote, other: KeptNote): boolean {
  return one.address === other.address && JSON.stringify(one.note) === JSON.stringify(other.note);
}
