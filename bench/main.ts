/** `npm run bench`: the time and memory of whole commands, alone or in turn with another revision. */
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, readdirSync, statSync } from 'node:fs';
import { cpus, loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { InvalidArgumentError, Option, program } from '@commander-js/extra-typings';
import { measurePeerSim } from './baselines.ts';
import { type Contender, describeDifferentWork, measureInTurn } from './compare.ts';
import { GROWTH, type GrowthTable, measureGrowthRun } from './growth.ts';
import { execute, findCommit, folderOf, type Installation, install, ROOT, STARTS } from './installation.ts';
import type { Sample, Setup } from './measure.ts';
import { ROWS, type Row, run } from './rows.ts';
import { listStarters } from './starters.ts';
import { formatTable } from './table.ts';

const WRONG_INPUT = 2;
/** The help has one line for all rows of the starters. */
const LISTED = [
  ...ROWS,
  ...GROWTH,
  {
    name: 'starters',
    description: 'each starter, small and large: quiet, churn, a lasting fault, both. A part: starters/news/large',
    onRequest: true,
  },
];

const command = program
  .name('npm run bench --')
  .description('Measures whole commands with the Node on the PATH. Exit code 1 if a command fails.')
  .argument('[rows...]', 'the rows to measure; default: those without a star')
  .option('--against <revision>', 'compare with this git revision, in turn', parseRevision)
  .option('--peersim <folder>', 'compare large, phold and average with PeerSim 1.0.5, whose jars are here', parseJars)
  .option('--pairs <n>', 'how often each side is measured', parseCount, 5)
  .option('--cores <list>', 'the cores that a command may use: 1, or 0,1', '0')
  .addOption(
    new Option('--start <way>', './peerscope, npm run sim, or the packed package').choices(STARTS).default('script'),
  )
  .addHelpText('after', ['', 'Rows:', ...LISTED.map(describeRow)].join('\n'))
  .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : WRONG_INPUT))
  .parse();
const { against, peersim, pairs, cores, start } = command.opts();
// Today's starters may have settings that the other revision lacks. Its starters run in both.
const choices = [...ROWS, ...GROWTH, ...listStarters(folderOf(against ?? null))];
const rows = command.args.length === 0 ? ROWS.filter(({ onRequest }) => !onRequest) : command.args.flatMap(findRows);
checkTools();

const installations = [install(null, start), ...(against === undefined ? [] : [install(against, start)])];
const node = execute(ROOT, 'node', '--version').trim();
console.log(`${cpus()[0].model.trim()}, cores ${cores}, load ${loadavg()[0].toFixed(1)}; Node ${node}`);
console.log(`Medians of ${pairs}, started as ${installations[0].command.join(' ')}`);
for (const row of rows) {
  console.log(`\n${row.name}: ${row.description}`);
  try {
    if ('measure' in row) console.log((await measureRow(row)).join('\n'));
    else for (const installation of installations) await printGrowth(row.tables, installation);
  } catch (error) {
    console.log(`  FAILED: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}

async function measureRow({ measure, warmUp = [], baseline, inPeerSim }: Row): Promise<readonly string[]> {
  for (const installation of installations) await withSetup(installation, (setup) => measure(setup, warmUp));
  const contenders = installations.map(
    (installation): Contender => ({
      name: installation.name,
      measure: () => withSetup(installation, (setup) => measure(setup, [])),
    }),
  );
  if (peersim !== undefined && inPeerSim !== undefined)
    for (const [name, [model, ...args]] of Object.entries(inPeerSim))
      contenders.push({
        name,
        measure: () => withSetup(installations[0], (setup) => measurePeerSim(peersim, model, args, setup)),
      });
  else if (baseline !== undefined)
    contenders.push({ name: baseline.name, measure: () => withSetup(installations[0], baseline.measure) });
  const all = await measureInTurn(contenders, pairs);
  const difference = describeDifferentWork(all.slice(0, installations.length));
  const work = difference === null ? `work: ${all[0].samples[0].work}` : `NOT THE SAME WORK. ${difference}`;
  const others = all.slice(installations.length).map(({ name, samples }) => `  ${name}: ${samples[0].work}`);
  return [...formatTable(all), `  ${work}`, ...others];
}

async function printGrowth(tables: readonly GrowthTable[], installation: Installation): Promise<void> {
  const runScenario = (file: string, settings: readonly string[]) =>
    withSetup(installation, (setup) => measureGrowthRun(file, settings, setup));
  await withSetup(installation, (setup) => run('chord-ring')(setup, []));
  for (const measureTable of tables) {
    console.log(`\n${installation.name}:`);
    for await (const line of measureTable(runScenario, pairs)) console.log(line);
  }
}

async function withSetup(installation: Installation, measure: (setup: Setup) => Promise<Sample>): Promise<Sample> {
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'peerscope-'));
  return await measure({ installation, cores, scratch: scratch.path });
}

function describeRow({ name, description, onRequest }: (typeof LISTED)[number]): string {
  return `  ${`${name}${onRequest ? ' *' : ''}`.padEnd(19)}${description}`;
}

function findRows(name: string): typeof choices {
  const found = choices.filter((row) => `${row.name}/`.startsWith(`${name}/`));
  if (found.length > 0) return found;
  return program.error(`error: there is no row "${name}"; expected ${LISTED.map((row) => row.name).join(', ')}`);
}

function parseRevision(revision: string): string {
  const commit = findCommit(revision);
  if (commit === null) throw new InvalidArgumentError('Expected a revision of this repository.');
  return commit;
}

function parseJars(path: string): string {
  const folder = resolve(process.env.INIT_CWD ?? '.', path);
  const files = statSync(folder, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(folder) : [];
  if (!['peersim', 'jep', 'djep'].every((name) => files.some((file) => file.startsWith(name) && file.endsWith('.jar'))))
    throw new InvalidArgumentError('Expected a folder with peersim-1.0.5.jar, jep-2.3.0.jar and djep-1.0.0.jar.');
  if (spawnSync('javac', ['-version']).status !== 0) throw new InvalidArgumentError('PeerSim needs a JDK on the PATH.');
  return folder;
}

function parseCount(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a whole number above 0.');
  return Number(text);
}

function checkTools(): void {
  const { status, stderr } = spawnSync('taskset', ['-c', cores, 'time', '--quiet', 'true'], { encoding: 'utf8' });
  if (status !== 0) program.error(`error: this needs Linux with taskset, GNU time and cores ${cores}\n${stderr ?? ''}`);
}
