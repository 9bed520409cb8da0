/**
 * The remedies for a missed deadline, as options of `fuzz`. With other options a seed draws another
 * run, so that run must pass too before they are advised.
 */
import type { ProtocolTypes } from '../../sim/protocol.ts';
import { durationText, readDuration } from '../../sim/scenario/syntax/raw.ts';
import type { Adviser, Remedy } from '../../sim/tools/deadlines/remedies.ts';
import type { SeedResult } from '../../sim/tools/hunt/counterexamples.ts';
import type { HuntBase } from '../../sim/tools/hunt/variation/swarm.ts';
import type { Variations } from './variations.ts';

const CALM = '30s';

const KEEP_AN_OPERATION = 'But keep an operation under "operations", such as a read, or the test is undecided.';

/** The test that has failed, with other options. */
export interface ChangedTest<P extends ProtocolTypes, Settings> {
  /** Null if the options are invalid. */
  load(options: Variations<P, Settings>): HuntBase | null;
  /** Runs the seed that has failed. */
  run(base: HuntBase): SeedResult;
}

export function createAdviser<P extends ProtocolTypes, Settings>(
  options: Variations<P, Settings>,
  test: ChangedTest<P, Settings>,
): Adviser {
  return {
    within: (time) => `set within: '${time}'`,
    calm: () => `set calm: '${CALM}'`,
    writes: () => 'move them from "operations" to "writes"',
    confirm(remedy) {
      const { duration, ...changed } = applyRemedy(options, remedy);
      const byDefault = test.load(changed);
      if (byDefault === null) return null;
      // The test's own duration may be too short for the remedy.
      const isLongEnough = duration !== undefined && (readDuration(duration) ?? 0) >= byDefault.durationUs;
      const base = isLongEnough ? test.load({ ...changed, duration }) : byDefault;
      if (base === null) return null;
      const { failures, undecided = [], openCauses = {} } = test.run(base);
      if (failures.length > 0 || undecided.length > 0) return null;
      const further: string[] = [];
      if (duration !== undefined && !isLongEnough)
        further.push(`That needs duration: '${durationText(base.durationUs)}'.`);
      const hasEndedAll = remedy.endsWorkloads !== undefined && Object.keys(changed.operations ?? {}).length === 0;
      if (hasEndedAll && Object.values(openCauses).includes('no operation')) further.push(KEEP_AN_OPERATION);
      return further;
    },
  };
}

function applyRemedy<P extends ProtocolTypes, Settings>(
  options: Variations<P, Settings>,
  { withinUs, endsNoise, endsWorkloads }: Remedy,
): Variations<P, Settings> {
  let changed = options;
  if (withinUs !== undefined) changed = { ...changed, within: durationText(withinUs) };
  if (endsNoise) changed = { ...changed, calm: CALM };
  if (endsWorkloads === undefined) return changed;
  const loads = Object.entries(options.operations ?? {});
  const select = (isEnded: boolean) =>
    Object.fromEntries(loads.filter(([name]) => endsWorkloads.includes(name) === isEnded));
  return { ...changed, operations: select(false), writes: { ...options.writes, ...select(true) } } as typeof options;
}
