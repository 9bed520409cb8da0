/**
 * Before 0.21.0, the timers of servers started together by default, and default timeouts did not grow
 * with the network. This migration writes those values into the overrides of each scenario in a stored file.
 */

import type { System } from '../contract/system.ts';
import type { RecordingOrigin } from '../recording/recording.ts';
import { isSlowNetwork } from '../scenario/default-timeouts.ts';
import { network } from '../scenario/language/network.ts';
import { baseNetworkPlan } from '../scenario/planning/defaults.ts';
import { asRawMap, type RawMap } from '../scenario/syntax/raw.ts';
import { addSetting, mapOverrides, readScenario, type StoredRuns } from './overrides.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITH_TODAYS_DEFAULTS = '0.21.0';

type Settings = Readonly<Record<string, string>>;

const PHASE: Settings = { phase: 'together' };
const SYSTEMS_WITH_SERVERS = ['news', 'supernode', 'superpeer'];

const TIMEOUTS = new Map<string, Settings>([
  ['chord', { rpcTimeout: '500ms', lookupTimeout: '3s' }],
  [
    'news',
    {
      databaseTimeout: '1s',
      gatewayTimeout: '2s',
      clientTimeout: '3s',
      giveUpAfter: '15s',
      healthEvery: '5s',
      healthTimeout: '1s',
      shipTimeout: '500ms',
      takeoverAfter: '2s',
    },
  ],
  [
    'supernode',
    { healthTimeout: '1s', healthEvery: '5s', forgottenAfter: '15s', searchTimeout: '1s', requestTimeout: '2s' },
  ],
  [
    'superpeer',
    {
      requestTimeout: '1s',
      pingTimeout: '1s',
      keepAliveEvery: '2s',
      peerPingEvery: '2s',
      searchTimeout: '1s',
      searchDeadline: '2s',
      transferTimeout: '10s',
    },
  ],
]);

/** @param systems the user's modification of a system has its own name, so only these tell its base. */
export function withFormerDefaults<T extends StoredRuns>(stored: T, systems?: ReadonlyMap<string, System>): T {
  const { engine, scenario, overrides, lesson } = stored;
  if (engine === '' || !isEarlier(engine, FIRST_WITH_TODAYS_DEFAULTS)) return stored;
  const name = String(readScenario(scenario.text, overrides).system);
  const system = systems?.get(name) ?? systems?.get(name.toLowerCase());
  const base = system?.modification?.base ?? name.toLowerCase();
  if (!TIMEOUTS.has(base)) return stored;
  const variedKeys = lesson?.exercise?.change.map(({ key }) => key) ?? [];
  return mapOverrides(stored, (text, own) => {
    const written = readScenario(text, own);
    const former = {
      ...(mayFitTimeouts(base, written, variedKeys) && listTimeouts(base, written)),
      ...(SYSTEMS_WITH_SERVERS.includes(base) && PHASE),
    };
    return listMissing(former, written).reduce(addSetting, own);
  });
}

/** Whether this override of a stored run is the migration's, and so no student's edit. */
export function isFormerDefault(override: string, { engine, scenario, overrides }: RecordingOrigin): boolean {
  if (!isEarlier(engine, FIRST_WITH_TODAYS_DEFAULTS)) return false;
  const written = readScenario(scenario.text, []);
  const name = String(readScenario(scenario.text, overrides).system).toLowerCase();
  // The base of a modified system is not known here.
  const timeouts = TIMEOUTS.has(name) ? [TIMEOUTS.get(name) ?? {}] : [...TIMEOUTS.values()];
  return [PHASE, ...timeouts].some((former) => listMissing(former, written).includes(override));
}

/** An iterative lookup has no timeout of its own. */
function listTimeouts(base: string, { config }: RawMap): Settings {
  const { lookupTimeout, ...others } = TIMEOUTS.get(base) ?? {};
  return asRawMap(config).routing === 'recursive' ? { ...others, lookupTimeout } : others;
}

/** As overrides: the settings that the scenario leaves to their defaults. */
function listMissing(former: Settings, { config }: RawMap): readonly string[] {
  return Object.entries(former)
    .filter(([key]) => asRawMap(config)[key] == null)
    .map(([key, value]) => `config.${key}=${value}`);
}

/**
 * In doubt it is true, because a former default that is still today's changes nothing.
 * @param variedKeys the settings that a student chooses in an exercise.
 */
function mayFitTimeouts(base: string, written: RawMap, variedKeys: readonly string[]): boolean {
  const { variant = base === 'chord' ? 'paper' : 'described' } = written;
  if (variant === 'described' && !variedKeys.includes('variant')) return false;
  const { data } = network.safeParse(written.network ?? {});
  if (data === undefined || (data.plane ?? data.matrix ?? data.regions) !== undefined) return true;
  return isSlowNetwork(baseNetworkPlan(data)) || variedKeys.some((key) => key.startsWith('network'));
}
