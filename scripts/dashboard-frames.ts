/** Draws the dashboard between its markers in `docs/`. */
import { readFileSync } from 'node:fs';
import { systems } from '../protocols/registry.ts';
import { loadScenario } from '../sim/scenario/load.ts';
import { frameText } from '../tui/index.ts';
import { textBlock } from './quoted-outputs.ts';

interface Frame {
  readonly scenario: string;
  readonly at: string;
  /** Keys to press at that time, one on each line. */
  readonly keys: string;
  readonly columns: number;
  readonly rows: number;
}

/** By the name of their marker: `<!-- frame:chord -->`. */
const FRAMES: Readonly<Record<string, Frame>> = {
  chord: { scenario: 'scenarios/demo/chord.yaml', at: '2650ms', keys: '', columns: 80, rows: 24 },
  supernode: { scenario: 'scenarios/demo/supernode.yaml', at: '9350ms', keys: '', columns: 80, rows: 24 },
  superpeer: { scenario: 'scenarios/demo/superpeer.yaml', at: '9450ms', keys: '', columns: 80, rows: 24 },
  news: { scenario: 'scenarios/demo/news.yaml', at: '9350ms', keys: '', columns: 80, rows: 24 },
  gossip: { scenario: 'scenarios/demo/gossip.yaml', at: '20s', keys: '', columns: 80, rows: 24 },
};

function drawFrame({ scenario: file, at, keys, columns, rows }: Frame): string {
  const text = readFileSync(file, 'utf8');
  const loaded = loadScenario(text, { file, systems });
  if (!loaded.ok) throw new Error(`${file} is invalid: ./peerscope ${file} shows why`);
  const { plan, scenario } = loaded;
  const flags = { at, script: keys === '' ? undefined : { file: 'keys', text: keys } };
  return frameText({ plan, scenario, edits: { overrides: [], seed: undefined }, flags }, { columns, rows });
}

/** Fills the markers that the page has. */
export function withFrames(page: string, file: string): string {
  return page.replace(/^<!-- frame:(\S+) -->$[\s\S]*?^<!-- \/frame:\1 -->$/gm, (_, name: string) => {
    const frame = FRAMES[name];
    if (frame === undefined) throw new Error(`${file}: there is no frame "${name}" in scripts/dashboard-frames.ts`);
    return `<!-- frame:${name} -->\n\n${textBlock(drawFrame(frame))}\n\n<!-- /frame:${name} -->`;
  });
}
