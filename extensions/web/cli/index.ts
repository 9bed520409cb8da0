/** What this extension adds to the `peerscope` command: its own commands, `--page`, and an entry of the menu. */
import type { CommandSetup } from '../../../cli/shell/extensions.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { pageCommand, webCommand } from './command.ts';

export function addCommands({ add, lazily }: CommandSetup<Shell>): void {
  pageCommand(add).action(lazily(async () => (await import('./page.ts')).page));
  webCommand(add).action(lazily(async () => (await import('./web.ts')).web));
}

export const loadPageWriter = () => import('./write.ts');
export const loadServer = () => import('./web.ts');
