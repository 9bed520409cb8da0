/** What this extension adds to the `peerscope` command. */
import type { CommandSetup } from '../../../cli/shell/extensions.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { exportCommand } from './command.ts';

export function addCommands({ add, lazily }: CommandSetup<Shell>): void {
  exportCommand(add).action(lazily(async () => (await import('./export.ts')).exportRun));
}
