import { type Command, Option } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const NOTES = `
Exit codes: 0 no run failed, 1 some failed, 2 the scenario is invalid, 130 interrupted.`;

const EXAMPLES = [
  'hunt scenarios/hunt/gossip.yaml',
  'hunt scenarios/hunt/chord-correct.yaml --seeds 2000 --minutes 10',
  'hunt scenarios/hunt/chord-correct.yaml --seeds 2000 --resume',
  'shrink out/hunt/gossip-no-zombie.yaml',
];

/** `hunt <scenario>`: many seeds, each with its own variation of the scenario. */
export function addHunt(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('hunt')
    .summary('run a scenario with many seeds, vary it for each, and save the runs that fail')
    .description(
      'Runs a scenario with many seeds on all cores. Each run has its own faults, latencies, loss, load and settings, within the limits of the scenario and its `hunt:` (docs/hunting.md).',
    )
    .argument('<scenario>', 'a scenario file (YAML)')
    .option('--seeds <n>', 'how many seeds', '1000')
    .option('--from <n>', 'the first seed', '1')
    .option('--minutes <n>', 'stop after this many minutes')
    .option('--workers <n>', 'number of threads; default: one for each core')
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--out <dir>', 'the folder for scenarios that fail', 'out/hunt')
    .addOption(new Option('--explain', 'explain each finding, as the command why does').conflicts('json'))
    .option('--pages', 'also write each finding as an HTML page, next to its scenario')
    .option('--resume', 'continue the last hunt of this scenario in the --out folder')
    .option('--events <n>', 'the largest number of events in one run', '2000000')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--quiet', 'show no progress')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { hunt } = await import('../hunt/hunt.ts');
      done(await hunt(file, options, shell));
    });
}
