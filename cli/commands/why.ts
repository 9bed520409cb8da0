import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const EXAMPLES = [
  'why scenarios/chord-churn.yaml          # the first wrong answer or failure',
  'why scenarios/chord-churn.yaml 515      # answer #515 of the report',
  'why scenarios/gossip-zombie.yaml "no zombie"     # where this property broke',
];

/** `why <scenario> [what]`: explains an answer or a broken property. */
export function addWhy(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('why')
    .summary('explain a wrong answer or a broken property')
    .description(
      'Runs a scenario up to an answer or a violation, and tells why it came to that. It makes the run again with one thing otherwise, to find what the failure cannot do without.',
    )
    .argument('<scenario>', 'a scenario file')
    .argument('[what]', 'the number of an answer, or the name of a property; default: the first that is wrong')
    .option('--seed <seed>', "replaces the scenario's seed")
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--seconds <n>', 'how long to look for causes, after the first explanation', '10')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--no-color', 'no colours')
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, what, options) => {
      const { why } = await import('../why/why.ts');
      done(await why(file, what, options, shell));
    });
}
