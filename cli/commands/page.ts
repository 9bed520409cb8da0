import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';
import { collect } from './collect.ts';

const EXAMPLES = [
  'page scenarios/chord-churn.yaml --out churn.html',
  'page scenarios/lessons/a-key-finds-its-peer.recording --out lesson.html',
];

/** `page <file>`: writes a run as one HTML file. */
export function addPage(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('page')
    .summary('write a run as one HTML file, for any browser')
    .description(
      'Writes one HTML file with the run and the simulator in it. It opens from a disk, offline, at the first thing that goes wrong; a lesson opens at its first stop.',
    )
    .argument('<file>', 'a scenario, a recording or a lesson')
    .requiredOption('--out <file>', 'the HTML file')
    .option('--seed <seed>', "replaces the scenario's seed")
    .option('--set <path=value>', 'edit the scenario first (repeatable)', collect)
    .option('--force', 'replace a file that exists, without asking')
    .addHelpText('after', examples(shell.env, ...EXAMPLES))
    .action(async (file, options) => {
      const { page } = await import('../page/page.ts');
      done(await page(file, options, shell));
    });
}
