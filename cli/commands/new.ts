import { type Command, Option } from '@commander-js/extra-typings';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { examples } from '../shell/typed.ts';

/** `new <folder>`: a project for a protocol of one's own. */
export function addNew(program: Command, shell: Shell, done: (code: ExitCode) => void): void {
  program
    .command('new')
    .summary('start a project for a protocol of your own')
    .description('Writes a small project that runs at once: a protocol, a scenario and a test.')
    .argument('<folder>', 'a new folder, or an empty one')
    .addHelpText('after', examples(shell.env, 'new my-protocol', 'new my-kademlia --example kademlia'))
    .addOption(
      new Option('--example <name>', 'what it begins with')
        .choices(['ping', 'kademlia'] as const)
        .default('ping' as const),
    )
    .action(async (folder, { example }) => {
      const { newProject } = await import('../new/new-project.ts');
      done(newProject(folder, example, shell));
    });
}
