/** Chooses what the start page of Peerscope's site shows. `extensions/web/browser/site/` draws it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../../loader/process/installation.ts';
import type { System } from '../../../sim/index.ts';
import type { Contents, Gallery, SystemEntry } from '../browser/site/contents.ts';
import { lessonEntries, type SiteRun } from './contents.ts';

/** At this time, a lookup is on its way around the ring, just after a crash. */
const SHOWCASE = { name: 'chord-come-and-go', timeUs: 103_645_000, factor: 0.3 };

/** For each system, the scenario that is listed after its play and its original demonstration. */
const TYPICAL = ['chord-churn', 'supernode-search', 'superpeer-search', 'news-day', 'gossip-spread'];

const EXCERPT_LINES = 11;

export const runPath = (name: string) => `${name.startsWith('lessons/') ? '' : 'scenarios/'}${name}.html`;

const toEntry = ({ name, title }: SiteRun) => ({ title, address: runPath(name) });

/** @param hasPage whether the manual has a page with this name. */
export function buildContents(
  runs: readonly SiteRun[],
  systems: ReadonlyMap<string, System>,
  gallery: Gallery,
  hasPage: (name: string) => boolean,
): Contents {
  const { name, ...playback } = SHOWCASE;
  const shown = runs.find((run) => run.name === name);
  return {
    showcase: shown === undefined ? null : { ...toEntry(shown), ...playback },
    ...lessonEntries(runs, (run) => runPath(run.name)),
    gallery,
    excerpts: {
      program: readExcerpt('docs/examples/maelstrom/broadcast1.py', 'def on_read'),
      library: readExcerpt('docs/examples/yjs/yjs.test.ts', "fuzz('"),
      protocol: readExcerpt('docs/examples/ping.ts', 'onRequest('),
      scenario: readExcerpt('scenarios/chord-come-and-go.yaml', 'script:'),
    },
    systems: [...systems.values()].map((system) => describeSystem(system, runs, hasPage)),
  };
}

function describeSystem(
  { name, title }: System,
  runs: readonly SiteRun[],
  hasPage: (name: string) => boolean,
): SystemEntry {
  const scenarios = runs.filter(({ system, lesson }) => system === name && lesson === null);
  const isFeatured = (run: SiteRun) =>
    [`play/${name}`, `demo/${name}`, `originals/${name}`, ...TYPICAL].includes(run.name);
  return {
    name,
    title,
    // A user's own system has no introduction, but the editor knows it.
    address: hasPage(`docs/systems/${name}`) ? `docs/systems/${name}.html` : 'edit.html',
    demonstration: scenarios.some((run) => run.name === `demo/${name}`) ? runPath(`demo/${name}`) : null,
    lectures: scenarios.filter(({ isLecture }) => isLecture).map(toEntry),
    featured: scenarios.filter(isFeatured).map(toEntry),
    others: scenarios.filter((run) => !isFeatured(run)).map(toEntry),
  };
}

/** The lines from the first one with this text, or else from the top, without their indentation. */
function readExcerpt(file: string, start: string): string {
  const lines = readFileSync(join(PROJECT, file), 'utf8').split(/\r?\n/);
  const first = Math.max(
    0,
    lines.findIndex((line) => line.includes(start)),
  );
  const indentation = new RegExp(`^ {0,${lines[first].search(/\S|$/)}}`);
  return lines
    .slice(first)
    .filter((line, index, all) => line !== '' || all[index - 1] !== '')
    .slice(0, EXCERPT_LINES)
    .map((line) => line.replace(indentation, ''))
    .join('\n');
}
