/** `scenarios/README.md`: each shipped scenario and study, with what it shows. */
import { capitalize } from '../../sim/base/format.ts';
import { formatTable, formatText, GENERATED, joinBlocks } from './markdown.ts';

/** An entry of `list --json`. */
interface Listed {
  readonly file: string;
  readonly shows: string;
}

const INTRODUCTION = `Run a scenario by its path, or by its name: \`./peerscope demo/chord\`. [The reference](../docs/reference/scenario.md) explains the format.
\`lessons/\` has the recordings of [the course](../docs/how-to/teach.md).`;

/** By the first word of a path, in the order of the page. */
const SECTIONS: Readonly<Record<string, string>> = {
  demo: 'Demonstrations',
  start: 'Starter files, to copy and edit',
  chord: 'Chord',
  supernode: 'Supernodes',
  superpeer: 'Superpeers',
  news: 'News cluster',
  gossip: 'Gossip',
  originals: 'The original projects',
  textbook: 'Textbook examples',
  play: 'Challenges',
  hunt: 'For `hunt`',
  check: 'For `check`',
  papers: 'Published experiments',
  studies: 'For `study`',
};

export function formatScenariosPage(scenarios: readonly Listed[]): string {
  const entries = scenarios.map(({ file, shows }) => ({ path: file.replace(/^scenarios\//, ''), shows }));
  const groups = Map.groupBy(entries, ({ path }) => path.split(/[/-]/)[0]);
  const sections = [...new Set([...Object.keys(SECTIONS), ...groups.keys()])].map((key) => {
    const rows = (groups.get(key) ?? []).map(({ path, shows }) => [
      `[${path.replace(/\.yaml$/, '')}](${path})`,
      formatText(capitalize(shows)),
    ]);
    return joinBlocks(`## ${SECTIONS[key] ?? key}`, formatTable(['file', 'shows'], rows));
  });
  return `${joinBlocks('# Scenarios', GENERATED, INTRODUCTION, ...sections)}\n`;
}
