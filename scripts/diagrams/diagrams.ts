/** The sequence diagram on each system's page, from a run. `npm run generate e2e/docs` writes the files. */
import { readFileSync } from 'node:fs';
import { collectStatements } from '../../extensions/export/mermaid.ts';
import { TimelineWriter } from '../../extensions/export/timeline.ts';
import { systems } from '../../protocols/registry.ts';
import { SECOND } from '../../sim/base/time.ts';
import { Simulation } from '../../sim/index.ts';
import { formatProblems, loadScenario } from '../../sim/scenario/load.ts';
import { StepRecorder } from '../../sim/steps/recorder.ts';
import { drawSequence } from './svg.ts';

interface Diagram {
  readonly scenario: string;
  readonly overrides?: readonly string[];
  readonly seconds: readonly [from: number, until: number];
  /** The names of the processes, from left to right. */
  readonly lanes: readonly string[];
  /** Background traffic, by its text. */
  readonly omit?: RegExp;
}

/** By the file that shows it. */
export const DIAGRAMS: Readonly<Record<string, Diagram>> = {
  'docs/pictures/sequence-chord.svg': {
    scenario: 'textbook/chord-join',
    overrides: ['config.fixFingers=1h'],
    seconds: [1, 2.35],
    lanes: ['4', '7', '9'],
    omit: /fingers/i,
  },
  'docs/pictures/sequence-supernode.svg': {
    scenario: 'check/supernode-crossed',
    overrides: [
      'script=[{ at: 2s, find: { node: node-1, resource: b.txt } }, { at: 2.01s, find: { node: node-1, resource: c.txt } }]',
      'faults={ at: 1s, degrade: { nodes: supernode-2, latency: 50ms } }',
    ],
    seconds: [2, 2.6],
    lanes: ['node-1', 'supernode-1', 'supernode-2', 'supernode-3'],
    omit: /;22;|violated/,
  },
  'docs/pictures/sequence-superpeer.svg': {
    scenario: 'demo/superpeer',
    seconds: [9, 9.5],
    lanes: ['ida', 'north', 'middle', 'south'],
    omit: /^p[io]ng/,
  },
  'docs/pictures/sequence-news.svg': {
    scenario: 'demo/news',
    overrides: [
      'duration=20s',
      'faults={ at: 6.6s, degrade: { from: west, to: ida, latency: 5s, for: 1s } }',
      'script={ at: 6s, publish: { node: ida, area: sport, text: Rain } }',
    ],
    seconds: [6, 14],
    lanes: ['ida', 'west', 'west-1', 'database'],
    omit: /I am here|rotation|health|checkArea|^done/,
  },
  'docs/pictures/sequence-gossip.svg': {
    scenario: 'demo/gossip',
    seconds: [15, 21.8],
    lanes: ['zoe', 'max', 'ida'],
    omit: /of (max|ida)|violated/,
  },
};

export function drawDiagram({ scenario, overrides = [], seconds: [from, until], lanes, omit }: Diagram): string {
  const file = `scenarios/${scenario}.yaml`;
  const text = readFileSync(file, 'utf8');
  const loaded = loadScenario(text, { file, systems, overrides });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  const timeline = new TimelineWriter(Math.round(from * SECOND));
  const simulation = new Simulation(loaded.plan, { observer: new StepRecorder(timeline) });
  simulation.runUntil(Math.round(until * SECOND));
  const findLane = (address: number) => lanes.indexOf(simulation.world.process(address).name);
  // A multicast also reaches its sender, and that copy has no arrow.
  const rows = collectStatements(timeline, simulation)
    .map((row) => ({ ...row, processes: row.processes.map(findLane) }))
    .filter(
      (row) =>
        !row.processes.includes(-1) &&
        new Set(row.processes).size === row.processes.length &&
        omit?.test(row.text) !== true,
    );
  return drawSequence(lanes, rows);
}
