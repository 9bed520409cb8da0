/** The words of a ring's table of files, for both UIs. */

import { counted } from '../../sim/base/format.ts';
import type { SceneCopy, SceneFile, SceneFiles } from '../../sim/contract/scene-files.ts';
import type { RichText } from '../../sim/index.ts';
import type { ShownRegion } from './shown-split.ts';

/** It stands for a copy, in the table and on the ring. */
export const COPY = '■';
/** Of so few files, each has a row for each holder. Otherwise only the followed file has. */
const MAX_ALL_IN_FULL = 2;

const ROLES = { owner: 'owner', replica: 'replica', extra: 'extra', former: '' } as const;
const NO_COPY = ['no copy', 'wrong'] as const;

export interface ShownFiles extends SceneFiles {
  readonly rows: readonly ShownFile[];
  /** The copies are grouped by the sides of a partition. */
  readonly isBySide?: boolean;
}

export interface ShownFile extends SceneFile {
  readonly copies: readonly ShownCopy[];
  /** The names of the sides that have no copy. */
  readonly lacking?: readonly string[];
}

export interface ShownCopy extends SceneCopy {
  /** The name of its side. */
  readonly side?: string | undefined;
}

/**
 * The roles are those of the whole ring, which no side knows, so the side takes their place. The files
 * whose sides have different versions come first, after the followed one.
 */
export function groupCopiesBySide(
  files: SceneFiles,
  regions: readonly Pick<ShownRegion, 'name' | 'members'>[],
): ShownFiles {
  const names = [...new Set(regions.map(({ name }) => name))];
  const rows = files.rows.map((file) => {
    const held = file.copies.filter(({ state }) => state !== 'missing');
    const copies = regions.flatMap(({ name: side, members }) =>
      held.filter(({ process }) => members.includes(process)).map((copy) => ({ ...copy, side })),
    );
    const lacking = names.filter((name) => !copies.some(({ side }) => side === name));
    return { ...file, copies, lacking: file.state === 'not stored' ? [] : lacking };
  });
  const rank = ({ isFollowed, copies }: ShownFile) =>
    isFollowed ? 2 : Number(new Set(copies.map(({ version }) => version)).size > 1);
  return { ...files, rows: rows.sort((a, b) => rank(b) - rank(a)), isBySide: true };
}

/** The files that have a row for each holder, and those that have one row. */
export function divideFiles({ rows }: ShownFiles): Record<'full' | 'brief', readonly ShownFile[]> {
  const full = rows.filter(({ isFollowed }) => isFollowed || rows.length <= MAX_ALL_IN_FULL);
  return { full, brief: rows.slice(full.length) };
}

/** The number of stored files that have no row. */
export function countUnlisted({ count, rows }: ShownFiles): number {
  return count - rows.filter(({ state }) => state !== 'not stored').length;
}

/** `key 30, latest v2` */
export function describeFile({ key, state, version }: SceneFile): RichText {
  const place = [`key ${key}`, 'sought'] as const;
  if (state === 'lost') return [place, ', ', [version === undefined ? 'lost' : `${version} is lost`, 'wrong']];
  if (state === 'not stored') return [place, ', ', ['not stored', 'quiet']];
  return version === undefined ? [place] : [place, ', ', `latest ${version}`];
}

/** `■v1 stale, paused` */
function describeCopy(copy: SceneCopy, file: SceneFile): RichText {
  const { state, status, version } = copy;
  const problems = listProblems(copy, file);
  if (state === 'missing') return problems.length > 0 ? problems : [['no copy', 'quiet']];
  const tone = status === 'down' || state === 'stale' ? 'wrong' : 'sought';
  const symbol = [`${status === 'down' ? '✕' : COPY}${version ?? ''}`, tone] as const;
  if (problems.length > 0) return [symbol, ' ', ...problems];
  return version === undefined ? [symbol, ' ', 'has a copy'] : [symbol];
}

/** `32 v1 (stale), 38 v2`, with the owner first. Under a partition: `side A: 32 v1 (stale); side B: no copy`. */
export function describeHolders(file: ShownFile, nameOf: (process: number) => string): RichText {
  const describe = (copy: ShownCopy, index: number): RichText => {
    const problems = listProblems(copy, file);
    const name = [nameOf(copy.process), copy.version ?? []].flat().join(' ');
    return [
      index === 0 ? '' : ', ',
      ...(problems.length === 0 ? [name] : [[`${name} (`, 'wrong'] as const, ...problems, [')', 'wrong'] as const]),
    ];
  };
  const bySide = new Map(
    [...Map.groupBy(file.copies, ({ side }) => side)].map(([side, own]) => [side, own.flatMap(describe)]),
  );
  for (const side of file.lacking ?? []) bySide.set(side, [NO_COPY]);
  const holders = [...bySide.keys()].sort().flatMap((side, index): RichText => {
    const start: RichText = side === undefined ? [] : [index === 0 ? '' : '; ', [side, 'quiet'], [': ', 'quiet']];
    return [...start, ...(bySide.get(side) ?? [])];
  });
  return file.state === 'lost' ? [['lost', 'wrong'], holders.length > 0 ? ': ' : '', ...holders] : holders;
}

/** A row for each holder, and under a partition one for each side that has none. */
export function listCopyRows(file: ShownFile, nameOf: (process: number) => string) {
  const { lacking = [] } = file;
  const rows = [
    ...file.copies.map((copy) => ({
      name: nameOf(copy.process),
      role: copy.side ?? ROLES[copy.role],
      words: describeCopy(copy, file),
    })),
    ...lacking.map((side) => ({ name: '', role: side, words: [NO_COPY] })),
  ];
  return lacking.length === 0 ? rows : rows.sort((a, b) => Number(a.role > b.role) - Number(a.role < b.role));
}

function listProblems({ state, status }: SceneCopy, file: SceneFile): RichText {
  const words = [
    state === 'stale' && 'stale',
    // Nothing is missing before the first upload has been acknowledged.
    state === 'missing' && file.state !== 'not stored' && 'missing',
    status === 'paused' && 'paused',
    status === 'down' && 'crashed',
  ].filter((word) => word !== false);
  return words.flatMap((word, index): RichText => [index === 0 ? '' : ', ', [word, 'wrong']]);
}

/** `128 files, 3 damaged`. It is empty if one file is all there is to see. */
export function summarizeFiles({ count, damaged, rows, isBySide }: ShownFiles): RichText {
  if (count <= 1 && rows.length === 1) return [];
  const all = [counted(count, 'file'), 'quiet'] as const;
  // A file counts as damaged if a holder in the whole ring lacks it, and no side can see to that.
  if (isBySide) return [all];
  return [all, ', ', damaged === 0 ? ['none damaged', 'quiet'] : [`${damaged} damaged`, 'wrong']];
}
