/** What users wait for: the Chord work as one whole command, against the same work in a plain loop, in turn. */
import { spawnSync } from 'node:child_process';
import { buildSync } from 'esbuild';
import { asRatio, asSeconds, type Benchmark, compareWithTargets, type Outcome } from './benchmark.ts';

const ROUNDS = 3;
const MEMORY_GOAL_MB = 250;
const SIMULATOR = ['scripts/sim.mjs', 'bench/scenarios/chord-large.yaml'];
const PLAIN_LOOP = ['out/plain-chord.mjs'];

/** Makes a process print its resource usage when it exits. */
const PRINT_USAGE = `data:text/javascript,process.on('exit',()=>console.error(JSON.stringify(process.resourceUsage())))`;

function measureCommand(command: readonly string[]): { seconds: number; megabytes: number } {
  const { stderr, status } = spawnSync(process.execPath, ['--import', PRINT_USAGE, ...command], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`node ${command.join(' ')} ended with ${status}: ${stderr}`);
  const usage = JSON.parse(stderr.trim().split('\n').at(-1) ?? '') as NodeJS.ResourceUsage;
  return { seconds: (usage.userCPUTime + usage.systemCPUTime) / 1e6, megabytes: usage.maxRSS / 1000 };
}

export const commandRow: Benchmark = {
  name: 'Chord, 10,000 nodes, the whole command',
  run(): Outcome {
    // Both start from a bundle. The first command after a change builds it.
    buildSync({ entryPoints: ['bench/plain-chord.ts'], outfile: PLAIN_LOOP[0], format: 'esm' });
    measureCommand(['scripts/sim.mjs', 'list']);
    const rounds = Array.from({ length: ROUNDS }, () => ({
      plain: measureCommand(PLAIN_LOOP),
      simulator: measureCommand(SIMULATOR),
    }));
    const byRatio = rounds
      .map((round) => ({ ...round, ratio: round.simulator.seconds / round.plain.seconds }))
      .sort((a, b) => a.ratio - b.ratio);
    const { ratio, simulator, plain } = byRatio[ROUNDS >> 1];
    const details = `${asSeconds(simulator.seconds)} and ${Math.round(simulator.megabytes)} MB; a plain loop takes ${asSeconds(plain.seconds)} and ${Math.round(plain.megabytes)} MB`;
    const outcome = compareWithTargets(ratio, { better: 'less', threshold: 3, goal: 1.5, format: asRatio }, details);
    return { ...outcome, goalReached: outcome.goalReached === true && simulator.megabytes < MEMORY_GOAL_MB };
  },
};
