/** The site's page with the five systems side by side, and a choice of faults. */
import { join } from 'node:path';
import { loadExperiment } from '../../../loader/experiment.ts';
import { PROJECT } from '../../../loader/process/installation.ts';
import type { RunData } from '../../../player/recording/run-data.ts';
import type { System } from '../../../sim/index.ts';
import { toExperimentData } from '../page/render.ts';
import type { SiteRun } from './contents.ts';

const NAME = 'demo/five';
/** Levels of its factor `fault`. The page opens with the first. */
const FAULTS = ['partition', 'crash', 'crash-single', 'slow', 'slower', 'loss', 'pause', 'churn', 'none'];

/** Null if the site lacks the scenario. */
export async function loadSideBySide(
  runs: readonly SiteRun[],
  systems: ReadonlyMap<string, System>,
): Promise<{ readonly title: string; readonly run: RunData } | null> {
  const found = runs.find(({ name }) => name === NAME);
  if (found === undefined) return null;
  const context = { env: {}, systems: async () => systems };
  const file = join(PROJECT, `scenarios/${NAME}.yaml`);
  const experiments = await Array.fromAsync(FAULTS, async (fault) =>
    toExperimentData(fault, await loadExperiment(file, { vary: ['system', `fault=${fault}`] }, context)),
  );
  return { title: found.title, run: { ...found.run, experiments } };
}
