import type { Command } from '@commander-js/extra-typings';
import { InputError } from '../shell/errors.ts';
import type { ExitCode } from '../shell/exit-code.ts';
import { isClone } from '../shell/modules.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const NOTES = `
Exit codes: 0 both runs are the same, 1 they differ, 2 the input is wrong.`;

const EXAMPLES = [
  'diff scenarios/chord-churn.yaml --set config.successors=1',
  'diff scenarios/gossip-zombie.yaml --set variant=hardened',
  'diff scenarios/chord-churn.yaml --against HEAD~1',
  'diff before.recording after.recording',
];

/** `diff <a> [b]`: where two runs begin to differ, and how. */
export function addDiff(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('diff')
    .summary('find the first event at which two runs differ, and show both side by side')
    .description(
      'Plays two recordings or scenarios event by event and stops at the first difference. With one file, the second run is the same scenario with --set or --seed.',
    )
    .argument('<a>', 'a recording or a scenario')
    .argument('[b]', 'the second one; default: <a> again')
    .option('--against <revision>', 'compare with the code of an earlier commit: --against HEAD~1')
    .option('--set <path=value>', 'edit the second scenario, or with --against both (repeatable)', collect)
    .option('--seed <seed>', 'a seed for the second scenario')
    .option('--until <time>', 'compare up to this virtual time')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (a, b, options) => {
      if (options.against !== undefined) {
        if (b !== undefined) throw new InputError(`--against compares two versions of one scenario; found also ${b}`);
        if (!isClone) throw new InputError('--against needs a clone of Peerscope: the package has no earlier versions');
        const { diffAgainst } = await import('../diff/against.ts');
        done(await diffAgainst(a, options.against, options, shell));
        return;
      }
      const { diff } = await import('../diff/diff.ts');
      done(await diff(a, b ?? a, options, shell));
    });
}
