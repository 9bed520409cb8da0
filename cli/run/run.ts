/** `run`: decides between the menu, the dashboard, a run without it, and several runs. */
import type { RunOptions } from '../commands/running.ts';
import { DEFAULT_PORT } from '../commands/tools.ts';
import { headlessOptions, wantsDashboard } from '../dashboard/open.ts';
import { loadSource } from '../load/load.ts';
import { withOwnSystems } from '../load/own-systems.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { commandName } from '../shell/user.ts';
import { headless } from './headless.ts';

export async function run(files: readonly string[], given: RunOptions, shell: Shell): Promise<ExitCode> {
  // `--strict` is a setting of the scenario too.
  const options = given.strict === true ? { ...given, set: [...(given.set ?? []), 'strict=true'] } : given;
  if (files.length > 1 || (files.length === 1 && options.junit !== undefined)) {
    const { runAll } = await import('./run-all.ts');
    return runAll(files, options, shell);
  }
  return files.length === 0 ? runFromMenu(options, shell) : runOne(files[0], options, shell);
}

async function runOne(file: string, options: RunOptions, shell: Shell): Promise<ExitCode> {
  const source = await loadSource(file, options, shell);
  if (wantsDashboard(options, shell)) return (await import('./dashboard.ts')).runInDashboard(source, options, shell);
  if (options.cast === undefined) return headless(source, options, shell);
  const others = headlessOptions(options).join(', ');
  throw new InputError(`--cast records the dashboard, so it cannot be used with ${others}`);
}

/** Without a scenario, the user can choose one, a lesson, or the web UI. */
async function runFromMenu(options: RunOptions, shell: Shell): Promise<ExitCode> {
  const { json, quiet, junit, color } = options;
  if ((json ?? quiet ?? junit) !== undefined)
    throw new InputError(`Which scenario?\n  hint: ${commandName(shell.env)} list shows them`);
  const choice = await (await import('../list/menu.ts')).menu(color, shell);
  if (choice === null) return EXIT.ok;
  if (choice.kind === 'web') return (await import('../site/web.ts')).web(undefined, { port: DEFAULT_PORT }, shell);
  if (choice.kind === 'lesson')
    return (await import('../replay/replay.ts')).replay(choice.file, { ...options, lesson: true }, shell);
  // A famous bug needs its system, as if the command line had named it.
  const builtIn = { ...shell, systems: shell.builtInSystems ?? shell.systems };
  return runOne(
    choice.file,
    options,
    withOwnSystems(builtIn, shell.systemsOption, () => [choice.file]),
  );
}
