/** `run`: decides between the dashboard, a run without it, and several runs. */

import { loadSource } from '../../loader/load.ts';
import { InputError } from '../../loader/process/errors.ts';
import type { RunOptions } from '../commands/running.ts';
import { headlessOptions, wantsDashboard } from '../dashboard/open.ts';
import type { ExitCode } from '../shell/exit-code.ts';
import type { Shell } from '../shell/shell.ts';
import { headless } from './headless.ts';

export async function run(files: readonly string[], options: RunOptions, shell: Shell): Promise<ExitCode> {
  if (options.vary !== undefined && files.length === 1) return runVaried(files[0], options, shell);
  if (files.length > 1 || options.junit !== undefined) {
    const { runAll } = await import('./run-all.ts');
    return runAll(files, options, shell);
  }
  const source = await loadSource(files[0], options, shell);
  if (wantsDashboard(options, shell)) return (await import('./dashboard.ts')).runInDashboard(source, options, shell);
  if (options.cast === undefined) return (await headless(source, options, shell)).code;
  const others = headlessOptions(options).join(', ');
  throw new InputError(`--cast records the dashboard, so it cannot be used with ${others}`);
}

/** With one level of each factor, it is an ordinary run. */
async function runVaried(file: string, options: RunOptions, shell: Shell): Promise<ExitCode> {
  const { loadExperiment } = await import('../../loader/experiment.ts');
  const loaded = await loadExperiment(file, options, shell);
  if (loaded.sources.length > 1) return (await import('./side-by-side.ts')).runSideBySide(loaded, options, shell);
  const { vary: _, seed: __, ...others } = options;
  const [source] = loaded.sources;
  const seed = source.seed === undefined ? {} : { seed: source.seed };
  return run([source.path], { ...others, ...seed, set: [...source.overrides] }, shell);
}
