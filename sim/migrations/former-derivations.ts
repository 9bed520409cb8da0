/**
 * Before 0.22.0, some settings followed from other parts of a scenario than they do today, even from
 * its future. This migration writes their former values into the overrides of each scenario in a stored file.
 */

import { sumOf } from '../base/collections.ts';
import { SECOND } from '../base/time.ts';
import type { System } from '../contract/system.ts';
import { mayGrow } from '../scenario/growth.ts';
import { loadScenario } from '../scenario/load.ts';
import type { Action, FaultRate, Plan } from '../scenario/plan.ts';
import { limitsBandwidth, mayLimitBandwidth } from '../scenario/plan-of.ts';
import { formatDefault } from '../scenario/setting-notes.ts';
import { asRawMap } from '../scenario/syntax/raw.ts';
import { addSetting, mapOverrides, readScenario, type StoredRuns } from './overrides.ts';
import { isEarlier } from './releases.ts';

export const FIRST_WITH_TODAYS_DERIVATIONS = '0.22.0';

const isFormer = ({ engine }: StoredRuns) => engine !== '' && isEarlier(engine, FIRST_WITH_TODAYS_DERIVATIONS);

/**
 * All variants of gossip had the original's strategy, also those that a comparison or an exercise switches to.
 * @param systems the user's modification of a system has its own name, so only these tell its base.
 */
export function withFormerStrategy<T extends StoredRuns>(stored: T, systems?: ReadonlyMap<string, System>): T {
  if (!isFormer(stored)) return stored;
  const { scenario, overrides, moments = [], lesson } = stored;
  const name = String(readScenario(scenario.text, overrides).system);
  if ((systems?.get(name)?.modification?.base ?? name.toLowerCase()) !== 'gossip') return stored;
  const switchesVariant =
    lesson?.exercise?.change.some(({ key }) => key === 'variant') === true ||
    moments.some((each) => each.kind === 'bookmark' && each.compare?.set.some((edit) => edit.startsWith('variant=')));
  return mapOverrides(stored, (text, own) => {
    const { variant, config } = readScenario(text, own);
    const isSame = asRawMap(config).strategy != null || (variant === 'described' && !switchesVariant);
    return isSame ? own : addSetting(own, 'config.strategy=described');
  });
}

/** The values that only a plan can tell. */
export function withFormerDerivations<T extends StoredRuns>(stored: T, systems: ReadonlyMap<string, System>): T {
  if (!isFormer(stored)) return stored;
  return mapOverrides(stored, (text, own) => {
    const load = (...more: readonly string[]) => {
      const loaded = loadScenario(text, { file: '', systems, overrides: [...own, ...more], stored: true });
      return loaded.ok ? loaded.plan : null;
    };
    const plan = load();
    if (plan === null) return own;
    const base = plan.system.modification?.base ?? plan.system.name;
    return [
      ...(base === 'gossip' ? keepList(plan, stored) : []),
      ...(base === 'chord' ? keepTransferTimeout(plan) : []),
      ...(plan.network.links.length > 0 ? keepTimeouts(plan, load('network.links=[]')) : []),
    ].reduce(addSetting, own);
  });
}

const readWritten = ({ rawScenario }: Plan) => asRawMap(rawScenario?.config);

/** Gossip's peers listed each planned newcomer from the start, and had no room for others. */
function keepList(plan: Plan, { moments = [] }: StoredRuns): readonly string[] {
  const { started } = plan.config as { readonly started: number };
  const isJoin = ({ kind }: Action) => kind === 'join' || kind === 'scale';
  const hasOthers = moments.some((each) => 'action' in each && isJoin(each.action));
  if (readWritten(plan).listed !== undefined || !(hasOthers || mayGrow(plan))) return [];
  return [`config.listed=${started + countNewcomers(plan, started)}`];
}

/** An address is never used twice, so each step up in size needed new ones. */
function countNewcomers({ actions, faultRates, churn, durationUs }: Plan, started: number): number {
  const planned = actions.filter(({ afterEvent }) => afterEvent === null).toSorted((a, b) => a.atUs - b.atUs);
  const countJoins = (action: Action) => (action.kind === 'join' ? action.count : 0);
  const sizes = [...planned, ...faultRates].flatMap(({ action }) => (action.kind === 'scale' ? action.size : []));
  return (
    sumOf(planned, ({ action }) => countJoins(action)) +
    sumOf(faultRates, (rate) => countJoins(rate.action) * countRepeats(rate, durationUs)) +
    sumOf(churn, (each) => countRepeats({ ...each, perSecond: each.joinsPerSecond }, durationUs)) +
    sizes.reduce((sum, size, index) => sum + Math.max(0, size - (sizes[index - 1] ?? started)), 0)
  );
}

/** For a random rate, it was the mean and three standard deviations. */
function countRepeats(
  rate: Pick<FaultRate, 'perSecond' | 'everyUs' | 'fromUs' | 'untilUs'>,
  durationUs: number,
): number {
  const spanUs = Math.max(0, Math.min(rate.untilUs, durationUs) - rate.fromUs);
  if (rate.everyUs !== undefined) return Math.floor(spanUs / rate.everyUs) + 1;
  const mean = (rate.perSecond * spanUs) / SECOND;
  return Math.ceil(mean + 3 * Math.sqrt(mean));
}

/** A fault that limits a bandwidth gave files their long timeout for the whole run. Without any limit, it was ignored. */
function keepTransferTimeout(plan: Plan): readonly string[] {
  const { transferTimeout, bandwidth } = readWritten(plan);
  if (limitsBandwidth(plan.network)) return [];
  if (mayLimitBandwidth(plan)) return transferTimeout === undefined ? ['config.transferTimeout=30s'] : [];
  return transferTimeout !== undefined && bandwidth === undefined ? ['config.transferTimeout='] : [];
}

/** `links` did not count for the default timeouts. */
function keepTimeouts({ configInputs }: Plan, withoutLinks: Plan | null): readonly string[] {
  const fitted = configInputs?.fittedTimeouts ?? {};
  const former = (withoutLinks?.configInputs?.defaults ?? []).filter(({ key }) => key in fitted);
  const differs = former.some(({ key, value }) => value !== fitted[key]);
  return differs ? former.map((each) => `config.${each.key}=${formatDefault(each)}`) : [];
}
