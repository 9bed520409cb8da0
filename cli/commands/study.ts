import { type Command, Option } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const NOTES = `
Exit codes: 0 all runs ended, 1 some broke a rule or a figure is outside its published band,
2 the study is invalid, 130 interrupted.`;

const EXAMPLES = [
  'study scenarios/studies/stabilize-and-churn.yaml',
  'study chord-churn --vary nodes=16,64,256 --repeat 20',
  "study chord-churn --vary config.successors=1,4,8 --measure 'lookups wrong'",
];

/** `study <file>`: how numbers of a run depend on settings. */
export function addStudy(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  const command = program
    .command('study')
    .summary('run a scenario with many settings and seeds, and show how its numbers depend on them')
    .description(
      'Runs each combination of settings with the same seeds, on all cores, and writes a folder with plots and tables (docs/studies.md). Runs that the folder has already are not repeated.',
    )
    .argument('<file>', 'a study (YAML), or a scenario to vary or to repeat')
    .option('--vary <path=values>', 'a setting and its values: --vary nodes=64,256 (repeatable)', collect)
    .option('--measure <name>', 'a number of the report: --measure "lookups wrong" (repeatable)', collect)
    .option('--repeat <n>', 'the number of runs of each combination')
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--out <dir>', 'the folder for the results; default: out/studies/ and the name of the file')
    .option('--shard <part/parts>', 'run only a part of the study: --shard 3/10')
    .option('--workers <n>', 'number of threads; default: one for each core')
    .option('--json', 'print the result as JSON, and nothing else')
    .addOption(
      new Option(
        '--queue <url>',
        'let `worker` commands on any machines make the runs: --queue redis://host',
      ).conflicts('workers'),
    )
    .option('--quiet', 'show no progress')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { study } = await import('../study/study.ts');
      done(await study(file, options, shell));
    });
  command
    .command('merge')
    .summary('join the folders of shards')
    .description(
      'Joins the journals in these folders, and writes the results. If runs are missing, it names them, and the exit code is 4.',
    )
    .argument('<folders...>', 'the folders of all shards')
    .option('--out <dir>', 'the folder for the results; default: the first folder')
    .option('--no-color', 'no colours')
    .action(async (folders, _, merge) => {
      const { mergeStudy } = await import('../study/merge.ts');
      // `study` takes the options that it has too.
      done(await mergeStudy(folders, merge.optsWithGlobals(), shell));
    });
}
