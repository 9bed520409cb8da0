/**
 * Before 0.21.0, the timers of servers started together by default. This migration writes that
 * value into the overrides of each scenario in a stored file.
 */

import type { System } from '../contract/system.ts';
import type { RecordingOrigin } from '../recording/recording.ts';
import { asRawMap } from '../scenario/syntax/raw.ts';
import { addSetting, mapOverrides, readScenario, type StoredRuns } from './overrides.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITH_RANDOM_PHASE = '0.21.0';

const TOGETHER = 'config.phase=together';
const SYSTEMS_WITH_SERVERS = ['news', 'supernode', 'superpeer'];

/** @param systems the user's modification of a system has its own name, so only these tell its base. */
export function withFormerPhase<T extends StoredRuns>(stored: T, systems?: ReadonlyMap<string, System>): T {
  const { engine, scenario, overrides } = stored;
  if (engine === '' || !isEarlier(engine, FIRST_WITH_RANDOM_PHASE)) return stored;
  const name = String(readScenario(scenario.text, overrides).system);
  const system = systems?.get(name) ?? systems?.get(name.toLowerCase());
  if (!SYSTEMS_WITH_SERVERS.includes(system?.modification?.base ?? name.toLowerCase())) return stored;
  return mapOverrides(stored, addPhase);
}

/** Whether this override of a stored run is the migration's, and so no student's edit. */
export function isFormerPhase(override: string, { engine, scenario }: RecordingOrigin): boolean {
  return override === TOGETHER && isEarlier(engine, FIRST_WITH_RANDOM_PHASE) && !setsPhase(scenario.text, []);
}

function addPhase(text: string, overrides: readonly string[]): readonly string[] {
  return setsPhase(text, overrides) ? overrides : addSetting(overrides, TOGETHER);
}

function setsPhase(text: string, overrides: readonly string[]): boolean {
  return asRawMap(readScenario(text, overrides).config).phase != null;
}
