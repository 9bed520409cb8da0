import type { Command } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';

/** `list [dir]`: the scenarios in a directory. */
export function addList(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('list')
    .summary('list the scenarios in a directory, and what each one shows')
    .description('Lists the scenarios in a directory and its subdirectories: file, system, and the line "Shows:".')
    .argument('[dir]', 'where to look; default: scenarios, or the ones of Peerscope')
    .option('--json', 'print the list as JSON, and nothing else')
    .option('--no-color', 'no colours')
    .action(async (dir, options) => {
      const { list } = await import('../list/list.ts');
      done(await list(dir, options, shell));
    });
}
