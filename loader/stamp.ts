/** Writes into a finding which run it gives today; see `sim/report/warnings/found-run.ts`. */
import packageJson from '../package.json' with { type: 'json' };
import { ProgramError } from '../sim/contract/hosting.ts';
import type { System } from '../sim/contract/system.ts';
import { withFoundRun } from '../sim/report/warnings/found-run.ts';
import { loadScenario } from '../sim/scenario/load.ts';
import { type PlayedRun, runPlan, ScenarioError } from '../sim/tools/runs/run.ts';
import { type HasTime, OutOfTime } from '../sim/tools/runs/time-limit.ts';

type Systems = ReadonlyMap<string, System>;

/** A longer finding names only the version. */
const MAX_EVENTS = 500_000;

/** @param played the run of the finding, if a search has played it to its end. */
export function stampFinding(
  text: string,
  systems: Systems,
  hasTime: HasTime = () => true,
  played?: PlayedRun,
): string {
  if (played !== undefined) return withFoundRun(text, packageJson.version, played.events < MAX_EVENTS ? played : null);
  return withFoundRun(text, packageJson.version, hasTime() ? playToEnd(text, systems, hasTime) : null);
}

/** A search ends a run at its failure, so this plays the finding once more, as its reader will. */
function playToEnd(text: string, systems: Systems, hasTime: HasTime) {
  const loaded = loadScenario(text, { file: 'finding', systems });
  if (!loaded.ok) return null;
  try {
    const { cutShort, fingerprint } = runPlan(loaded.plan, { toTheEnd: true, atMost: MAX_EVENTS, hasTime });
    return cutShort || fingerprint === '' ? null : { seed: loaded.plan.seed, fingerprint };
  } catch (error) {
    // What goes wrong after the failure must not cost the finding.
    if (error instanceof OutOfTime || error instanceof ProgramError || error instanceof ScenarioError) return null;
    throw error;
  }
}
