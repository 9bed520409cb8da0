/** What this extension adds to the `peerscope` command. */
import { commandFactory } from '../../../cli/commands/command.ts';
import type { CommandSetup } from '../../../cli/shell/extensions.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { listGivenOptions, maelstromCommand, maelstromTestCommand } from './command.ts';

export function addCommands({ add, addBinArgs, done, shell }: CommandSetup<Shell>): void {
  maelstromTestCommand(commandFactory(maelstromCommand(add), shell.env)).action(async (_, options, command) => {
    // These are the arguments as written, without expanded wildcards.
    addBinArgs(command.args);
    done(await (await import('./test.ts')).maelstromTest(options, listGivenOptions(command), shell));
  });
}
