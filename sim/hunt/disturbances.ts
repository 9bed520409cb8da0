/** The faults and the churn of a variation: some are left out, the others moved and weakened. */
import { mapValues, sumOf } from '../base/collections.ts';
import { MILLISECOND } from '../base/time.ts';
import type { Random } from '../random/random.ts';
import { WHEN_KEYS } from '../scenario/language/actions.ts';
import type { HuntSettings } from '../scenario/language/hunt.ts';
import { parseAny, selectorText } from '../scenario/selector.ts';
import {
  durationText,
  entriesOf,
  hasRate,
  isRawMap,
  type RawMap,
  readDuration,
  readProbability,
  withKey,
  withKeys,
} from '../scenario/syntax/raw.ts';
import { MESSAGE_FAULTS } from './aims.ts';
import { clampTime, roundProbability, roundToMilliseconds, scaleDuration, scaleRates } from './quantities.ts';

/** The parts of `HuntBase` that limit faults. */
interface FaultLimits {
  readonly scenario: RawMap;
  readonly settings: HuntSettings;
  readonly untilUs: number;
}

const UP_TO = 'up to';
const WHEN = [...WHEN_KEYS, UP_TO];

/** The faults that a seed may have. Their times are drawn. */
export function faultTemplates({ scenario, settings }: Omit<FaultLimits, 'untilUs'>): readonly RawMap[] {
  return settings.faults ?? entriesOf(scenario, 'faults');
}

/** The name of the fault in an entry. */
export function faultNameOf(entry: RawMap): string {
  return Object.keys(entry).filter((key) => !WHEN.includes(key))[0];
}

export function drawDisturbances(scenario: RawMap, base: FaultLimits, random: Random): RawMap {
  const templates = faultTemplates({ ...base, scenario });
  const churns = entriesOf(scenario, 'churn');
  const all = [...templates, ...churns];
  // At least one fault or churn entry stays: deadlines may count from the last fault.
  const sure = all.length === 0 ? -1 : random.int(all.length);
  const isOn = all.map((_, index) => !random.chance(0.4) || index === sure);
  const faults = templates.flatMap((template, index) => (isOn[index] ? drawFaults(template, base, random) : []));
  const churn = churns
    .filter((_, index) => isOn[templates.length + index])
    .map((entry) => drawChurn(entry, base, random));
  return withKeys(scenario, { faults, churn });
}

/** A fault with a rate is left out if it cannot end in time. One with a time then begins at once. */
export function canHappen(template: RawMap, { untilUs }: FaultLimits): boolean {
  const name = faultNameOf(template);
  const firstUs = template.every === undefined ? 0 : readFirstUs(template);
  return !hasRate(template) || firstUs + faultDurationUs(name, template[name]) < untilUs;
}

const readFirstUs = ({ from, every }: RawMap) => readDuration(from ?? every) ?? 0;

/** A regular fault keeps its period, and begins up to one period later. */
function shiftPhase(entry: RawMap, random: Random): RawMap {
  const firstUs = readFirstUs(entry);
  const roomUs = Math.min(readDuration(entry.every) ?? 0, (readDuration(entry.until) ?? 0) - firstUs);
  return { ...entry, from: durationText(firstUs + Math.floor(random.uniform(0, roomUs) / MILLISECOND) * MILLISECOND) };
}

function drawFaults(template: RawMap, base: FaultLimits, random: Random): readonly RawMap[] {
  const { untilUs } = base;
  const name = faultNameOf(template);
  const value = template[name];
  if (hasRate(template)) {
    const scaled = scaleRates(template, ['rate'], random.pick([0.3, 0.6, 1]));
    const until = clampTime(template.until, Math.max(0, untilUs - faultDurationUs(name, value)));
    if (!canHappen(template, base)) return [];
    const entry = { ...withKey(scaled, UP_TO, undefined), until };
    return [template.every === undefined ? entry : shiftPhase(entry, random)];
  }
  const upTo = typeof template[UP_TO] === 'number' ? template[UP_TO] : 2;
  const faults = Array.from({ length: 1 + random.int(upTo) }, () => {
    const weaker = weakenFault(name, value, random);
    const latestUs = Math.max(0, untilUs - faultDurationUs(name, weaker));
    return { atUs: roundToMilliseconds(random.uniform(latestUs / 20, latestUs)), fault: weaker };
  });
  return faults.sort((a, b) => a.atUs - b.atUs).map(({ atUs, fault }) => ({ at: durationText(atUs), [name]: fault }));
}

/** How long a fault waits for its moment and then lasts; 0 if it does not end by itself. */
function faultDurationUs(name: string, fault: unknown): number {
  if (!isRawMap(fault)) return 0;
  const lengths = ['within', 'for', 'restart', ...(MESSAGE_FAULTS.includes(name) ? ['by'] : [])];
  return sumOf(lengths, (key) => readDuration(withoutAfter(fault[key])) ?? 0);
}

function withoutAfter(value: unknown): unknown {
  return typeof value === 'string' ? value.replace(/^after +/, '') : value;
}

/** The fault as written, or weaker: fewer nodes, a shorter time, less loss. */
function weakenFault(name: string, fault: unknown, random: Random): unknown {
  // In other faults, a number is a name or an address.
  if (name === 'join' && typeof fault === 'number' && fault > 1) return 1 + random.int(fault);
  if (!isRawMap(fault)) return weakenSelector(fault, random);
  return mapValues(fault, (value, key) => weakenField(key, value, random));
}

function weakenField(key: string, value: unknown, random: Random): unknown {
  switch (key) {
    case 'nodes':
      return weakenSelector(value, random);
    case 'count':
      return typeof value === 'number' ? 1 + random.int(value) : value;
    case 'for':
    case 'by':
      return scaleDuration(value, random.pick(STRENGTHS));
    case 'restart':
      return `after ${String(scaleDuration(withoutAfter(value), random.pick(STRENGTHS)))}`;
    case 'loss':
    case 'duplicate':
      return roundProbability(readProbability(value) * random.pick(STRENGTHS));
    default:
      return value;
  }
}

const STRENGTHS = [0.05, 0.2, 0.5, 1];

/** `any 3` becomes `any 1`, `any 2` or `any 3`, and a share may shrink. Other selectors stay. */
function weakenSelector(selector: unknown, random: Random): unknown {
  const term = parseAny(selector);
  if (term === null || selector === 'any' || term.count < 1) return selector;
  return selectorText([{ ...term, count: Math.min(term.count, 1 + random.int(Math.ceil(term.count))) }]);
}

function drawChurn(entry: RawMap, { untilUs }: FaultLimits, random: Random): RawMap {
  const factor = random.pick([0.2, 0.5, 1]);
  return { ...scaleRates(entry, ['joins', 'leaves', 'crashes'], factor), until: clampTime(entry.until, untilUs) };
}
