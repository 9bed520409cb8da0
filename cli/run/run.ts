/** `run`: decides between the dashboard, a run without it, and several runs. */

import { loadSource, type Source } from '../../platform/load/load.ts';
import { InputError } from '../../platform/process/errors.ts';
import type { RunOptions } from '../commands/running.ts';
import { headlessOptions, wantsDashboard } from '../dashboard/open.ts';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { headless } from './headless.ts';

export async function run(files: readonly string[], options: RunOptions, shell: Shell): Promise<ExitCode> {
  if (files.length > 1 || options.junit !== undefined) {
    const { runAll } = await import('./run-all.ts');
    return runAll(files, options, shell);
  }
  const source = await loadSource(files[0], options, shell);
  warnOfEventNumbers(source, shell);
  if (wantsDashboard(options, shell)) return (await import('./dashboard.ts')).runInDashboard(source, options, shell);
  if (options.cast === undefined) return headless(source, options, shell);
  const others = headlessOptions(options).join(', ');
  throw new InputError(`--cast records the dashboard, so it cannot be used with ${others}`);
}

/** A saved branch places its changes by event numbers, which other settings reach at other times. */
function warnOfEventNumbers({ plan, overrides }: Source, { err }: Shell): void {
  const changesEvents = overrides.some((each) => /^(config|traits|variant|network|nodes)\b/.test(each));
  if (!changesEvents || !plan.actions.some(({ afterEvent, atUs }) => afterEvent !== null && atUs > 0)) return;
  err.write(
    'warning: with other settings, an entry with "after-event" may happen later than its "at", or never\n  hint: delete "after-event" to keep the time\n',
  );
}
