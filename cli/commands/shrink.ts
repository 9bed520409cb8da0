import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const NOTES = `
Exit codes: 0 the smallest scenario that was found is written, 1 the scenario does not fail, 2 it is invalid.`;

const EXAMPLES = [
  'shrink out/hunt/gossip-no-zombie.yaml',
  'shrink scenarios/news-double-publish.yaml --seconds 120 --out small.yaml',
];

/** `shrink <scenario>`: a small scenario that fails in the same way, and why it fails. */
export function addShrink(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('shrink')
    .summary('make a failing scenario as small as possible, and show what led to the failure')
    .description(
      'Removes nodes, faults, operations and time from a failing scenario, as long as it still fails in the same way. Then lists the events that led to the failure.',
    )
    .argument('<scenario>', 'a scenario file (YAML) that fails, or that shows a flaw')
    .option('--seed <seed>', "replaces the scenario's seed")
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--property <name>', 'the property that must still fail; default: the first that fails')
    .option('--seconds <n>', 'the longest time to search', '60')
    .option('--out <file>', 'the file for the small scenario; default: next to the original, with -small in its name')
    .option('--force', 'replace files that exist, without asking')
    .option('--json', 'print the result as JSON, and nothing else')
    .option('--quiet', 'show no progress')
    .option('--no-color', 'no colours')
    .addHelpText('after', NOTES)
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { shrink } = await import('../shrink/shrink.ts');
      done(await shrink(file, options, shell));
    });
}
