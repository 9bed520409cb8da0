/** `run`: decides between the menu, the dashboard, a run without it, and several runs. */
import type { RunOptions } from '../commands/running.ts';
import { loadSource } from '../load/load.ts';
import { InputError } from '../shell/errors.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { commandName } from '../shell/user.ts';
import { headlessOptions, wantsDashboard } from './dashboard.ts';
import { headless } from './headless.ts';
import { live } from './live.ts';

export async function run(files: readonly string[], given: RunOptions, shell: Shell): Promise<ExitCode> {
  // `--strict` is a setting of the scenario too.
  const options = given.strict === true ? { ...given, set: [...(given.set ?? []), 'strict=true'] } : given;
  if (files.length > 1 || (files.length === 1 && options.junit !== undefined)) {
    const { runAll } = await import('./run-all.ts');
    return runAll(files, options, shell);
  }
  const choice = files.length === 0 ? await chooseFromMenu(options, shell) : { file: files[0], isLesson: false };
  if (choice === null) return EXIT.ok;
  if (choice.isLesson) {
    const { replay } = await import('../replay/replay.ts');
    return replay(choice.file, { ...options, lesson: true }, shell);
  }
  const source = await loadSource(choice.file, options, shell);
  if (wantsDashboard(options, shell)) return live(source, options, shell);
  if (options.cast === undefined) return headless(source, options, shell);
  const others = headlessOptions(options).join(', ');
  throw new InputError(`--cast records the dashboard, so it cannot be used with ${others}`);
}

/** Without a scenario, the user can choose one; null for none. */
async function chooseFromMenu({ json, quiet, junit, color }: RunOptions, shell: Shell) {
  if ((json ?? quiet ?? junit) !== undefined)
    throw new InputError(`Which scenario?\n  hint: ${commandName(shell.env)} list shows them`);
  const { menu } = await import('../list/menu.ts');
  return menu(color, shell);
}
