/** What this extension adds to the `peerscope` command: its own commands, and `verify --sample`. */
import { commandFactory } from '../../../cli/commands/command.ts';
import type { CommandSetup } from '../../../cli/shell/extensions.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { mergeCommand, studyCommand, workerCommand } from './command.ts';

export function addCommands({ add, lazily, done, shell }: CommandSetup<Shell>): void {
  const study = studyCommand(add).action(lazily(async () => (await import('./study.ts')).study));
  mergeCommand(commandFactory(study, shell.env)).action(async (folders, _, merge) => {
    const { mergeStudy } = await import('./merge.ts');
    // `study` consumes the options that it shares with `merge`.
    done(await mergeStudy(folders, merge.optsWithGlobals(), shell));
  });
  workerCommand(add).action(lazily(async () => (await import('./queue/worker.ts')).worker));
}

export const loadVerification = () => import('./verify.ts');
