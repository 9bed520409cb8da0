/** The last section of `docs/reference/settings.md`: what an earlier `version` changes. */
import { CORRECTIONS } from '../../sim/contract/corrections.ts';
import { isEarlier } from '../../sim/scenario/version.ts';
import { code, formatTable, formatText, joinBlocks } from './markdown.ts';

const INTRODUCTION = `A scenario with an earlier \`version\`, and so an old recording, runs without the later corrections. A setting in the last column gives
the old behaviour too.`;

export function formatCorrections(): string {
  const rows = Object.values(CORRECTIONS)
    .sort((a, b) => Number(isEarlier(a.since, b.since)) - Number(isEarlier(b.since, a.since)))
    .map(({ since, systems = ['any'], what, formerly = {} }) => [
      since,
      systems.join(', '),
      formatText(what),
      Object.entries(formerly)
        .map(([key, value]) => code(`${key}: ${value}`))
        .join(', '),
    ]);
  return joinBlocks('## Corrections', INTRODUCTION, formatTable(['since', 'system', 'correction', 'before'], rows));
}
