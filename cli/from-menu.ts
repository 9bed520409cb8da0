/** Without a scenario, the user chooses the command in a menu: a run, a lesson, or the web UI. */

import { requireExtension } from '../loader/context.ts';
import { withOwnSystems } from '../loader/own-systems.ts';
import { InputError } from '../loader/process/errors.ts';
import { commandName } from '../loader/process/user.ts';
import { findFreeName } from '../loader/starters.ts';
import type { RunOptions } from './commands/running.ts';
import { run } from './run/run.ts';
import { EXIT, type ExitCode } from './shell/exit-code.ts';
import type { Shell } from './shell/shell.ts';

export async function runFromMenu(options: RunOptions, shell: Shell): Promise<ExitCode> {
  const { json, quiet, junit, color } = options;
  if ((json ?? quiet ?? junit) !== undefined)
    throw new InputError(`Which scenario?\n  hint: ${commandName(shell.env)} list shows them`);
  const choice = await (await import('./list/menu.ts')).menu(color, shell);
  if (choice === null) return EXIT.ok;
  if (choice.kind === 'web') {
    const { serveShippedSite } = await requireExtension(shell.extensions.web, 'web').loadServer();
    return serveShippedSite(shell);
  }
  if (choice.kind === 'starter') {
    const { newScenario } = await import('./new/new-scenario.ts');
    return newScenario(findFreeName(choice.system, shell.env), choice.system, shell);
  }
  if (choice.kind === 'lesson')
    return (await import('./replay/replay.ts')).replay(choice.file, { ...options, lesson: true }, shell);
  // A famous bug needs its system, as if the command line had named it.
  return run(
    [choice.file],
    options,
    withOwnSystems(shell, { named: () => [choice.file] }, (line) => shell.err.write(line)),
  );
}
