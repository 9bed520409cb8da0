/** What this extension adds to the `peerscope` command. */
import { commandFactory } from '../../../cli/commands/command.ts';
import type { CommandSetup } from '../../../cli/shell/extensions.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { consoleCommand, liveCommand } from './command.ts';

export function addCommands({ add, lazily, shell }: CommandSetup<Shell>): void {
  const live = liveCommand(add).action(lazily(async () => (await import('./live.ts')).live));
  consoleCommand(commandFactory(live, shell.env)).action(
    lazily(async () => (await import('./console.ts')).liveConsole),
  );
}
