/**
 * `npm run bench -- growth`: what a run costs with ten times the nodes, the duration, the files or
 * the request rate, and with two sizes enlarged at once. All properties are watched, so that a judge
 * or a property whose cost grows with the run shows here.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { systems } from '../protocols/registry.ts';
import { compareMetric, measureInTurn, medianMetric, type Series } from './compare.ts';
import { ROOT } from './installation.ts';
import { measureCommand, type Sample, type Setup } from './measure.ts';
import { toOverrides } from './rows.ts';

/** The variant that is closest to its description, and the hardened one. */
const VARIANTS = {
  supernode: ['described', 'hardened'],
  chord: ['paper', 'correct'],
  superpeer: ['described', 'hardened'],
  news: ['described', 'hardened'],
  gossip: ['described', 'hardened'],
};

/** Each scenario has 20 nodes and lasts 3 minutes. */
const SIZES = { usual: [], '10 × nodes': ['nodes=200'], '10 × duration': ['duration=30m'] };

const PAIRS = [
  ['rate', 'duration'],
  ['nodes', 'rate'],
  ['churn', 'duration'],
];

const FILES = 2_000;

/** The settings for this many files on 20 nodes. The files of news are items, which clients publish. */
const WITH_FILES: Record<string, (files: number) => readonly string[]> = {
  supernode: (files) => [`config.filesPerNode=${files / 20}`, `config.catalogue=${files}`],
  chord: (files) => [`config.files.perPeer=${files / 20}`],
  superpeer: (files) => [`config.numFiles=${files / 20}`, `config.catalogue=${files}`],
  news: (files) => [`workload.0.publish.rate=${Math.round(files / 3)}/min`],
  gossip: (files) => [`config.files=${files / 20}`, `config.catalogue=${files}`],
};

/** Its time is subtracted: the start of Node, loading, and the report. */
const EMPTY_RUN = ['duration=1ms', 'workload=[]'];

/** Runs a scenario with these settings. */
type Run = (file: string, settings: readonly string[]) => Promise<Sample>;

/** Yields the lines of a Markdown table. */
export type GrowthTable = (run: Run, rounds: number) => AsyncIterable<string>;

export const GROWTH = [
  {
    name: 'growth',
    description: 'each system with ten times the nodes, the duration, the files and the request rate; and pairs',
    tables: [measureSizes, measureLoads, measurePairs],
    onRequest: true,
  },
  { name: 'growth-load', description: 'only the files and the request rate', tables: [measureLoads], onRequest: true },
  {
    name: 'growth-pairs',
    description: 'only the pairs: two sizes, each doubled',
    tables: [measurePairs],
    onRequest: true,
  },
] as const;

export async function measureGrowthRun(file: string, settings: readonly string[], setup: Setup): Promise<Sample> {
  const { metrics, stdout } = await measureCommand([file, '--json', ...toOverrides(settings)], setup);
  const { run, messages } = JSON.parse(stdout);
  const counts = { events: run.events, messages: messages.sent, bytes: messages.bytes };
  return { metrics: { ...metrics, ...counts }, work: run.fingerprint };
}

const formatLine = (cells: readonly string[]) => `| ${cells.join(' | ')} |`;
const toPath = (system: string) => join(ROOT, `bench/scenarios/growth/${system}.yaml`);

async function* measureSizes(run: Run, rounds: number): AsyncIterable<string> {
  yield* formatHead(Object.keys(SIZES).flatMap((size) => [`${size}: events`, 'µs', 'MiB']));
  for (const [system, variants] of Object.entries(VARIANTS)) {
    for (const variant of variants) {
      const contenders = listContenders(run, system, variant, [EMPTY_RUN, ...Object.values(SIZES)]);
      const [empty, ...sizes] = await measureInTurn(contenders, rounds);
      yield formatLine([`${system}, ${variant}`, ...sizes.flatMap((size) => formatCost(size, empty))]);
    }
  }
}

/** More files need not cause more events, so this table has the time of whole runs. */
async function* measureLoads(run: Run, rounds: number): AsyncIterable<string> {
  yield* formatHead([`${FILES.toLocaleString('en')} files`, '10 × files', '10 × request rate']);
  for (const [system, [, variant]] of Object.entries(VARIANTS)) {
    const usual = WITH_FILES[system](FILES);
    const loads = [EMPTY_RUN, usual, WITH_FILES[system](10 * FILES), [multiplyRates(system, 10), ...usual]];
    const [empty, ...all] = await measureInTurn(listContenders(run, system, variant, loads), rounds);
    const [first, ...larger] = all.map((load) => netSeconds(load, empty));
    const cells = larger.map((seconds) => `${seconds.toFixed(1)} s (${(seconds / first).toFixed(1)} ×)`);
    yield formatLine([`${system}, ${variant}`, `${first.toFixed(1)} s`, ...cells]);
  }
}

/**
 * A cost such as restarts × versions stays hidden while only one of its factors grows. If the time
 * grows faster than both the messages and their bytes, the simulator is at fault: profile that run.
 * Both runs of a pair are large: in a run of under a second, noise and the compiler decide the factor.
 */
async function* measurePairs(run: Run, rounds: number): AsyncIterable<string> {
  yield* formatHead(['2 × each of', 'seconds', 'time', 'messages', 'bytes']);
  for (const [system, [, variant]] of Object.entries(VARIANTS)) {
    for (const pair of PAIRS) {
      const sizes = [3, 6].map((factor) => enlarge(system, { [pair[0]]: factor, [pair[1]]: factor }));
      const contenders = listContenders(run, system, variant, [EMPTY_RUN, ...sizes]);
      const [empty, half, full] = await measureInTurn(contenders, rounds);
      const seconds = netSeconds(full, empty);
      const traffic = ['messages', 'bytes'].map((metric) => compareMetric(full, half, metric).median);
      const factors = [seconds / netSeconds(half, empty), ...traffic].map((factor) => `${factor.toFixed(1)} ×`);
      yield formatLine([`${system}, ${variant}`, pair.join(' and '), seconds.toFixed(1), ...factors]);
    }
  }
}

/** The settings for a run under churn, in which some sizes are multiplied by these factors. */
function enlarge(system: string, { rate = 1, duration = 1, nodes = 1, churn = 1 }): readonly string[] {
  return [
    multiplyRates(system, 2 * rate),
    `duration=${3 * duration}m`,
    `nodes=${20 * nodes}`,
    `churn={ sessions: { length: { exponential: ${240 / churn}s }, downtime: 5s, crashes: 50% } }`,
    'measure.metrics=[bytes sent per node]',
  ];
}

function listContenders(run: Run, system: string, variant: string, settings: readonly (readonly string[])[]) {
  const expect = Object.keys(systems.get(system)!.properties).map((name) => ({ [name]: 'always' }));
  const common = [`variant=${variant}`, `expect=${JSON.stringify(expect)}`];
  return settings.map((own) => ({ name: own.join(' '), measure: () => run(toPath(system), [...common, ...own]) }));
}

function multiplyRates(system: string, factor: number): string {
  const { workload } = parse(readFileSync(toPath(system), 'utf8'));
  return `workload=${JSON.stringify(workload).replace(/(?<="rate":")[\d.]+/g, (rate) => `${factor * Number(rate)}`)}`;
}

function formatHead(columns: readonly string[]): readonly string[] {
  return [formatLine(['system', ...columns]), formatLine(['---', ...columns.map(() => '---:')])];
}

function netSeconds(series: Series, empty: Series): number {
  return medianMetric(series, 'processor s') - medianMetric(empty, 'processor s');
}

function formatCost(size: Series, empty: Series): readonly string[] {
  const { events } = size.samples[0].metrics;
  const eventUs = (1e6 * netSeconds(size, empty)) / events;
  return [events.toLocaleString('en'), eventUs.toFixed(0), medianMetric(size, 'MiB').toFixed(0)];
}
