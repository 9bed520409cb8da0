/** What peers gossip about: the names of the files in each peer's folder, in numbered versions. */
import { type Address, counted, formatDuration, type NameOf } from '../../sim/protocol.ts';

/** The version of a peer that has not published yet; its first one is 0. */
export const UNPUBLISHED = -1;

/** Identifies one version of one peer's metadata. */
export interface Stamp {
  /** The peer whose metadata it is. */
  readonly origin: Address;
  /**
   * Counts the starts of the origin, from 1. It ranks above the version. Without the trait
   * `incarnations` it is always 0, and not sent.
   */
  readonly incarnation: number;
  /** Counts the versions of an incarnation, from 0. */
  readonly version: number;
}

/** What a peer publishes about its folder. All holders share the same immutable object. */
export interface Metadata extends Stamp {
  /** Sorted by code units, without duplicates. */
  readonly files: readonly string[];
}

/** Metadata in a message. */
export interface AgedMetadata {
  readonly metadata: Metadata;
  /** Its age in microseconds, by the sender's knowledge; null without the trait `ageTravels`. */
  readonly ageUs: number | null;
}

type Rank = Pick<Stamp, 'incarnation' | 'version'>;

/** Whether `a` is newer than `b`, which has the same origin. */
export function isNewer(a: Rank, b: Rank): boolean {
  return a.incarnation !== b.incarnation ? a.incarnation > b.incarnation : a.version > b.version;
}

export function isSame(a: Rank, b: Rank): boolean {
  return a.incarnation === b.incarnation && a.version === b.version;
}

export function stampOf({ origin, incarnation, version }: Stamp): Stamp {
  return { origin, incarnation, version };
}

/** Without duplicates, sorted by code units: the same order on every machine. */
export function sortedNames(names: readonly string[]): readonly string[] {
  return [...new Set(names)].sort();
}

export function sameNames(a: readonly string[], b: readonly string[]): boolean {
  return a === b || (a.length === b.length && a.every((name, i) => name === b[i]));
}

/** `version 7 of W`. */
export function stampText(stamp: Stamp, nameOf: NameOf): string {
  return `version ${versionText(stamp)} of ${nameOf(stamp.origin)}`;
}

/** `7`, or `2.7` with an incarnation; `none` before the first one. */
export function versionText({ incarnation, version }: Rank): string {
  if (version === UNPUBLISHED) return 'none';
  return `${incarnation === 0 ? '' : `${incarnation}.`}${version}`;
}

/** `version 7, files a.txt, b.txt`: what a peer says of its folder. */
export function folderText(metadata: Metadata): string {
  const { files } = metadata;
  return `version ${versionText(metadata)}, ${files.length === 0 ? 'no files' : `files ${files.join(', ')}`}`;
}

export function carriedText({ metadata, ageUs }: AgedMetadata, nameOf: NameOf): string {
  const age = ageUs === null ? '' : `, ${formatDuration(ageUs)} old`;
  return `${stampText(metadata, nameOf)}, ${counted(metadata.files.length, 'file')}${age}`;
}
