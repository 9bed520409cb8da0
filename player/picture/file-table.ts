/** The words of a ring's table of files, for both UIs. */
import { counted } from '../../sim/base/format.ts';
import type { SceneCopy, SceneFile, SceneFiles } from '../../sim/contract/scene-files.ts';
import type { RichText } from '../../sim/index.ts';

/** It stands for a copy, in the table and on the ring. */
export const COPY = '■';
/** Of so few files, each has a row for each holder. Otherwise only the followed file has. */
const MAX_ALL_IN_FULL = 2;

export const ROLES = { owner: 'owner', replica: 'replica', extra: 'extra', former: '' } as const;

/** The files that have a row for each holder, and those that have one row. */
export function divideFiles({ rows }: SceneFiles): Record<'full' | 'brief', readonly SceneFile[]> {
  const full = rows.filter(({ isFollowed }) => isFollowed || rows.length <= MAX_ALL_IN_FULL);
  return { full, brief: rows.slice(full.length) };
}

/** `key 30, latest v2` */
export function describeFile({ key, state, version }: SceneFile): RichText {
  const place = [`key ${key}`, 'sought'] as const;
  if (state === 'lost') return [place, ', ', [version === undefined ? 'lost' : `${version} is lost`, 'wrong']];
  if (state === 'not stored') return [place, ', ', ['not stored', 'quiet']];
  return version === undefined ? [place] : [place, ', ', `latest ${version}`];
}

/** `■v1 stale, paused` */
export function describeCopy(copy: SceneCopy, file: SceneFile): RichText {
  const { state, status, version } = copy;
  const problems = listProblems(copy, file);
  if (state === 'missing') return problems.length > 0 ? problems : [['no copy', 'quiet']];
  const tone = status === 'down' || state === 'stale' ? 'wrong' : 'sought';
  const symbol = [`${status === 'down' ? '✕' : COPY}${version ?? ''}`, tone] as const;
  if (problems.length > 0) return [symbol, ' ', ...problems];
  return version === undefined ? [symbol, ' ', 'has a copy'] : [symbol];
}

/** `32 v1 (stale), 38 v2`. The owner comes first. */
export function describeHolders(file: SceneFile, nameOf: (process: number) => string): RichText {
  const holders = file.copies.flatMap((copy, index): RichText => {
    const problems = listProblems(copy, file);
    const name = [nameOf(copy.process), copy.version ?? []].flat().join(' ');
    return [
      index === 0 ? '' : ', ',
      ...(problems.length === 0 ? [name] : [[`${name} (`, 'wrong'] as const, ...problems, [')', 'wrong'] as const]),
    ];
  });
  return file.state === 'lost' ? [['lost', 'wrong'], holders.length > 0 ? ': ' : '', ...holders] : holders;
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
export function summarizeFiles({ count, damaged, rows }: SceneFiles): RichText {
  if (count <= 1 && rows.length === 1) return [];
  const all = [counted(count, 'file'), 'quiet'] as const;
  return [all, ', ', damaged === 0 ? ['none damaged', 'quiet'] : [`${damaged} damaged`, 'wrong']];
}
