/** `docs/reference/corrections.md`: what an earlier `version` changes. */
import { CORRECTIONS } from '../../sim/contract/corrections.ts';
import { isEarlier } from '../../sim/scenario/version.ts';
import { code, formatText, GENERATED, joinBlocks } from './markdown.ts';

const INTRODUCTION = `These fixes changed a run or a verdict. A scenario with an earlier \`version\`, and so an old recording, runs without the later corrections. A setting in parentheses gives
the old behaviour too.`;

export function formatCorrectionsPage(): string {
  const versions = [...new Set(Object.values(CORRECTIONS).map(({ since }) => since))];
  versions.sort((a, b) => (isEarlier(a, b) ? 1 : -1));
  return `${joinBlocks('# Corrections', GENERATED, INTRODUCTION, ...versions.map(formatVersion))}\n`;
}

function formatVersion(version: string): string {
  const items = Object.values(CORRECTIONS)
    .filter(({ since }) => since === version)
    .map(({ systems, what, formerly = {} }) => {
      const settings = Object.entries(formerly).map(([key, value]) => ` (${code(`${key}: ${value}`)})`);
      return `- ${systems === undefined ? '' : `**${systems.join(', ')}:** `}${formatText(what)}${settings.join('')}`;
    });
  return joinBlocks(`## Since ${version}`, items.join('\n'));
}
