import type { Command } from '@commander-js/extra-typings';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';
import { wholeNumber } from './numbers.ts';

const NOTES = `
Exit codes: 0 no difference, 1 the system broke a rule, 2 a scenario is invalid, 3 two runs of one scenario differ.`;

const EXAMPLES = [
  'verify scenarios/chord-churn.yaml',
  'verify scenarios/*.yaml --seeds 200 --events 20000',
  'verify out/studies/stabilize-and-churn --sample 20',
];

/** `verify <scenario…>`: does a scenario give the same run each time? */
export function addVerify(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('verify')
    .summary('check that each run of a scenario is the same, in this process and in a new one')
    .description(
      'Runs each scenario twice in this process, side by side, and once in a new process. Reports the first event that differs.',
    )
    .argument('<scenarios...>', 'scenario files (YAML)')
    .option('--seeds <n>', "number of seeds: the scenario's own, then 1, 2, 3, …", '1')
    .option('--set <path=value>', 'edit the scenarios first (repeatable)', collect)
    .option('--until <time>', 'compare up to this virtual time')
    .option('--events <n>', 'compare only this many events of each run')
    .option('--sample <n>', 'of a study: make this many of its runs again')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--quiet', 'show no progress')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (files, options) => {
      if (options.sample !== undefined) {
        if (options.json === true) throw new InputError('--json does not work with --sample');
        const { verifyStudy } = await import('../study/verify.ts');
        const sample = wholeNumber('--sample', options.sample, 1);
        const codes: ExitCode[] = [];
        for (const file of files) codes.push(await verifyStudy(file, sample, shell));
        done(codes.find((code) => code !== EXIT.ok) ?? EXIT.ok);
        return;
      }
      const { verify } = await import('../verify/verify.ts');
      done(await verify(files, options, shell));
    });
}
