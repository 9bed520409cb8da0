/**
 * What is measured: the commands that people wait for. A scenario with a name is the revision's own;
 * one with a path is this tree's.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MODELS, measureScript } from './baselines.ts';
import { ROOT } from './installation.ts';
import { measureCommand, type Sample, type Setup } from './measure.ts';
import { measureWait, WAITS } from './waits.ts';

export interface Row {
  readonly name: string;
  readonly description: string;
  /** Measured only if it is named: it takes long, or needs Chromium or Go. */
  readonly onRequest?: true;
  /** @param more further arguments of the command. */
  readonly measure: (setup: Setup, more: readonly string[]) => Promise<Sample>;
  /** Arguments that shorten the command, for the unmeasured first run, which fills the caches. */
  readonly warmUp?: readonly string[];
  /** A simpler program that does comparable work. */
  readonly baseline?: { readonly name: string; readonly measure: (setup: Setup) => Promise<Sample> };
  /** By the name of its column: a model and its arguments. These replace the baseline if PeerSim's jars are given. */
  readonly inPeerSim?: Readonly<Record<string, readonly [model: string, ...args: string[]]>>;
}

const toPath = (name: string) => join(ROOT, 'bench/scenarios', name);
const LARGE = toPath('chord-large.yaml');
const WATCHED = toPath('chord-watched.yaml');
const HOSTED = join(ROOT, 'docs/examples/library');
const MILLION = ['nodes=1000000', 'duration=5s', 'workload=[{ lookup: { rate: 100000/s } }]'];
export const toOverrides = (settings: readonly string[]) => settings.flatMap((setting) => ['--set', setting]);
const SHRUNK = toOverrides(['nodes=100', 'duration=1s']);
const BRIEF = toOverrides(['duration=10s', 'expect=[]']);

export const ROWS: readonly Row[] = [
  { name: 'small', description: 'chord-ring', measure: run('chord-ring') },
  { name: 'churn', description: 'chord-churn', measure: run('chord-churn') },
  { name: 'why', description: 'why chord-churn', measure: measureWhy },
  ...WAITS.map(
    (wait): Row => ({
      name: `waits/${wait.name}`,
      description: `chord-churn in the dashboard: ${wait.description}`,
      measure: (setup) => measureWait(wait, setup),
      baseline: { name: '--no-tui', measure: (setup) => run('chord-churn')(setup, []) },
    }),
  ),
  { name: 'small-study', description: 'a study of chord-ring, 3 runs', ...study('chord-ring', 3) },
  { name: 'study', description: 'a study of chord-churn, 6 runs', ...study('chord-churn', 6) },
  { name: 'gossip', description: 'a hunt of gossip, 50 seeds', ...hunt(['hunt/gossip'], 50) },
  { name: 'storm', description: "a hunt of Raft's storm, 150 seeds", ...hunt(['famous/raft/storm'], 150) },
  {
    name: 'large',
    description: 'chord-large.yaml, 10,000 nodes',
    measure: run(LARGE),
    warmUp: SHRUNK,
    baseline: { name: 'plain loop', measure: (setup) => measureScript('plain-chord.ts', [], setup) },
    inPeerSim: { 'equal model': ['full-chord'], 'lean model': ['chord'] },
  },
  createModelRow('phold', 10_000, 300),
  createModelRow('average', 10_000, 100),
  ...(
    [
      createModelRow('phold', 100_000, 30),
      createModelRow('average', 100_000, 10),
      {
        name: 'million',
        description: 'chord-large.yaml, a million nodes for 5 s',
        measure: run(LARGE, ...toOverrides(MILLION)),
        warmUp: SHRUNK,
      },
      { name: 'long-hunt', description: 'a hunt of gossip, 2,000 seeds', ...hunt(['hunt/gossip'], 2000) },
      { name: 'long-storm', description: "a hunt of Raft's storm, 500 seeds", ...hunt(['famous/raft/storm'], 500) },
      { name: 'long-study', description: 'a study of chord-churn, 100 runs', ...study('chord-churn', 100) },
      {
        name: 'news',
        description: 'news with one busy area, for 40 minutes',
        measure: run(toPath('news-busy.yaml')),
        warmUp: BRIEF,
      },
      ...['supernode', 'superpeer', 'chord'].map((system) => ({
        name: `${system}-files`,
        description: `files/${system}.yaml, thousands of files and their expectations`,
        measure: run(toPath(`files/${system}.yaml`)),
        warmUp: BRIEF,
      })),
      { name: 'news-hunt', description: 'a hunt of news, 20 seeds', ...hunt(['hunt/news'], 20) },
      ...['superpeer', 'supernode'].map((system) => ({
        name: `${system}s`,
        description: `${system}s with churn and properties, for 50 minutes`,
        measure: run(toPath(`${system}-long.yaml`)),
        warmUp: BRIEF,
      })),
      ...[160, 640].map((nodes) => ({
        name: `gossip-${nodes}`,
        description: `gossip with ${nodes} nodes and its properties`,
        measure: run(toPath('gossip-wide.yaml'), '--set', `nodes=${nodes}`),
        warmUp: [...BRIEF, '--set', 'nodes=10'],
      })),
      {
        name: 'check',
        description: 'check of five nodes that ping each other',
        ...check(toPath('pairs.yaml'), '--systems', toPath('pairs.ts')),
      },
      {
        name: 'check-chord',
        description: 'check of Chord with a lookup, a join and a crash, 5,000 states',
        ...check(toPath('chord-lookup.yaml'), '--states', '5000'),
      },
      {
        name: 'kafka',
        description: "Maelstrom's kafka exercise in Go, a test of 20 s",
        measure: measureKafka,
        warmUp: ['--time-limit', '1', '--rate', '10'],
      },
      {
        name: 'hosted',
        description: 'a hunt of hosted JavaScript, 50 seeds',
        ...hunt([join(HOSTED, 'store.yaml'), '--systems', join(HOSTED, 'system.ts')], 50),
      },
      {
        name: 'dashboard',
        description: 'chord-watched.yaml at full speed, 120×40',
        measure: measureDashboard,
        warmUp: ['--set', 'nodes=4', '--set', 'workload=[]'],
        baseline: { name: '--no-tui', measure: (setup) => run(WATCHED)(setup, []) },
      },
      {
        name: 'web',
        description: 'a lesson, the site and a run of 1,000 nodes, in Chromium',
        measure: async (setup) => (await import('./page.ts')).measurePages(setup),
      },
      {
        name: 'web-timeline',
        description: 'chord-churn in Chromium: a jump to the end of the timeline',
        measure: async (setup) => (await import('./page.ts')).measureTimeline(setup),
      },
    ] satisfies Row[]
  ).map((row): Row => ({ ...row, onRequest: true })),
];

export function run(...args: readonly string[]): Row['measure'] {
  return async (setup, more) => {
    const { metrics, stdout } = await measureCommand([...args, ...more], setup);
    const work = findRun(stdout);
    const events = Number.parseInt(work.replaceAll(',', ''), 10);
    return { metrics: { ...metrics, 'µs/event': (1e6 * metrics['processor s']) / events }, work };
  };
}

/** The events and the fingerprint, from the text of a report. */
function findRun(report: string): string {
  const found = /([\d,]+ events), [^;]*;\s+fingerprint\s+(\w+)/.exec(report);
  if (found === null) throw new Error(`the report has no fingerprint:\n${report.slice(-500)}`);
  return `${found[1]}, fingerprint ${found[2]}`;
}

async function measureWhy(setup: Setup): Promise<Sample> {
  const { metrics, stdout } = await measureCommand(['why', 'chord-churn', '--json'], setup);
  const { question, steps, causes } = JSON.parse(stdout);
  return { metrics, work: `operation ${/#\d+/.exec(question)}, ${steps.length} steps, ${causes.length} causes` };
}

function check(...args: readonly string[]): Pick<Row, 'measure' | 'warmUp'> {
  const measure: Row['measure'] = async (setup, more) => {
    const { metrics, stdout } = await measureCommand(['check', ...args, '--json', ...more], setup);
    const { states, moves } = JSON.parse(stdout);
    return { metrics, work: `${states} states, ${moves} moves` };
  };
  return { measure, warmUp: ['--states', '10'] };
}

/** With the options of Gossip Glomers. */
async function measureKafka(setup: Setup, more: readonly string[]): Promise<Sample> {
  const options = '-w kafka --node-count 2 --concurrency 2n --time-limit 20 --rate 1000'.split(' ');
  const args = ['maelstrom', 'test', '--bin', toPath('kafka.go'), ...options, ...more];
  const { metrics, stdout } = await measureCommand(args, setup);
  return { metrics, work: stdout.trim().split('\n').at(-1) ?? '' };
}

function hunt(args: readonly string[], seeds: number) {
  return sweep(['hunt', ...args, '--from', '1', '--seeds', String(seeds)], ['--seeds', '2']);
}

function study(scenario: string, runs: number) {
  return sweep(['study', scenario, '--repeat', String(runs)], ['--repeat', '2']);
}

/** A command with many runs, on one thread for each core. Its journal says what it did. */
function sweep(args: readonly string[], warmUp: readonly string[]): Pick<Row, 'measure' | 'warmUp'> {
  const measure: Row['measure'] = async (setup, more) => {
    const out = join(setup.scratch, 'results');
    const { metrics } = await measureCommand([...args, '--out', out, ...more], setup);
    const lines = readFileSync(join(out, 'journal.ndjson'), 'utf8').trim().split('\n');
    const runs = lines.map((line) => JSON.parse(line)).filter((line) => 'fingerprint' in line);
    const events = runs.reduce((sum, each) => sum + each.events, 0).toLocaleString('en');
    const fingerprints = runs.map((each) => each.fingerprint).sort();
    const hash = createHash('sha256').update(fingerprints.join()).digest('hex').slice(0, 8);
    return { metrics, work: `${runs.length} runs, ${events} events, hash of fingerprints ${hash}` };
  };
  return { measure, warmUp };
}

/** About 3 million events, with different random numbers on each side. */
function createModelRow(model: string, nodes: number, seconds: number): Row {
  // The other sides do not look for mutations either.
  const size = toOverrides([`nodes=${nodes}`, `duration=${seconds}s`, 'strict=false']);
  return {
    name: `${model}-${nodes / 1000}k`,
    description: `models/${model}.yaml, ${nodes.toLocaleString('en')} nodes for ${seconds} s`,
    measure: run(join(MODELS, `${model}.yaml`), '--systems', join(MODELS, 'models.ts'), ...size),
    warmUp: SHRUNK,
    baseline: {
      name: 'bare loop',
      measure: (setup) => measureScript('bare-loop.ts', [model, `${nodes}`, `${seconds}`], setup),
    },
    inPeerSim: { PeerSim: [model, `NODES=${nodes}`, `SECONDS=${seconds}`] },
  };
}

/** Each frame begins with this escape sequence (`tui/screen/changed-rows.ts`). */
const BEGIN_FRAME = '\u001b[?2026h';

async function measureDashboard(setup: Setup, more: readonly string[]): Promise<Sample> {
  const keys = join(setup.scratch, 'keys.txt');
  writeFileSync(keys, 'at 1h\nq\n');
  const args = [WATCHED, '--speed', 'max', '--keys', keys, ...more];
  const { metrics, stdout, chunks } = await measureCommand(args, setup, true);
  const framesMs = chunks.flatMap(({ ms, text }) => Array<number>(text.split(BEGIN_FRAME).length - 1).fill(ms));
  const seconds = (framesMs[framesMs.length - 1] - framesMs[0]) / 1000;
  return { metrics: { ...metrics, 'frames/s': (framesMs.length - 1) / seconds }, work: findRun(stdout) };
}
