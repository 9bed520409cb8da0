/**
 * A fault that is given by its name, such as `partition`, sets no limits. So each variation draws its
 * length and its time here, and its kind draws the rest; see `Fault.named`. A fault that is written
 * out is only moved and weakened; see `disturbances.ts`.
 */
import { indices } from '../../../base/collections.ts';
import { MILLISECOND, SECOND } from '../../../base/time.ts';
import type { FaultDraws } from '../../../faults/draws.ts';
import { FAULTS, NAMED_FAULTS } from '../../../faults/kinds.ts';
import { exp, ln } from '../../../random/exact.ts';
import type { Random } from '../../../random/random.ts';
import { Stream } from '../../../random/stream.ts';
import { NAMED } from '../../../scenario/language/hunt.ts';
import type { TimeWindow } from '../../../scenario/plan.ts';
import { parseAny } from '../../../scenario/selector.ts';
import { asRawMap, durationText, entriesOf, type RawMap, readDuration } from '../../../scenario/syntax/raw.ts';
import { cutOneWay } from './aims.ts';
import { faultNameOf, partsOf, readTimeToEndUs, UP_TO, withParts } from './fault-entries.ts';
import { roundToMilliseconds } from './quantities.ts';
import { createDraws, createSharedDraws, drawMinority, type FaultTargets } from './targets.ts';

/** Below most timeouts. */
const SHORTEST_US = 100 * MILLISECOND;
/** Of the time that faults have. The rest lets even the longest fault begin at many times. */
const LONGEST_SHARE = 0.8;
const PLAIN_US = 5 * SECOND;

/**
 * Completes an entry of `hunt.faults` that has only a name. It gets a plain form of the fault, with
 * one victim, which aims and summaries read like any other entry.
 */
export function toTemplate(entry: RawMap, targets: FaultTargets, untilUs: number): RawMap {
  if (!(NAMED in entry)) return entry;
  const length = durationText(Math.max(1, roundToMilliseconds(Math.min(PLAIN_US, untilUs / 2))));
  const one = () => 'any';
  const draws = { random: new Stream(0), length, size: targets.size, sharesVictims: true, one, some: one };
  const [plain] = applyGuard([drawEntry(String(entry[NAMED]), draws, [1])], targets);
  return { ...plain, ...entry };
}

/** What one variation allows its named faults. */
export interface NamedLimits {
  readonly targets: FaultTargets;
  /** When all faults have ended. */
  readonly untilUs: number;
  /** Named faults are long, and the others that have a time are not weakened. */
  readonly isFullStrength: boolean;
  readonly allowsOneWay: boolean;
}

/** @param scenario the variation, with its workload and its other faults. */
export function drawNamedFaults(
  templates: readonly RawMap[],
  scenario: RawMap,
  limits: NamedLimits,
  random: Random,
): readonly RawMap[] {
  const { targets, untilUs, allowsOneWay } = limits;
  const repeat = (template: RawMap) => indices(1 + random.int(template[UP_TO] as number)).map(() => template);
  const chosen = random.shuffle(templates.flatMap(repeat));
  const cut = chosen.findIndex((template) => FAULTS[faultNameOf(template)]?.outage === 'cut');
  // Independent faults would seldom hit the smaller side of a cut while it lasts.
  const isFocused = cut >= 0 && chosen.length > 1 && targets.size > 1 && random.chance(0.3);
  const ordered = isFocused ? [chosen[cut], ...chosen.toSpliced(cut, 1)] : chosen;
  const minority = isFocused ? drawMinority(targets, random) : null;
  const lengthsUs = ordered.map(() => drawLengthUs(limits, random)).sort((a, b) => b - a);
  const faults = ordered.map((template, index) => {
    // A fault without an end aims at no role: no system survives the loss of its few servers.
    const roles = readTimeToEndUs(template) > 0 ? targets.roles : [];
    const own = { ...createDraws({ ...targets, roles }, random), length: durationText(lengthsUs[index]) };
    const draws = minority === null ? own : createSharedDraws(own, minority, index === 0);
    const fault = drawEntry(String(template[NAMED]), draws, targets.joins);
    // The aim alone would leave too few one-way cuts, because it turns only those with two sides.
    return allowsOneWay && random.chance(0.15) ? cutOneWay(fault, random) : fault;
  });
  return placeFaults(applyGuard(faults, targets), isFocused ? null : listBusyTimes(scenario, untilUs), untilUs, random);
}

function drawEntry(name: string, draws: FaultDraws, joins: readonly unknown[]): RawMap {
  if (name === 'join') return { join: draws.random.pick(joins) };
  const { kind, draw } = NAMED_FAULTS[name];
  return { [kind]: draw(draws) };
}

/** Each order of magnitude is equally likely, since the system's timeouts and leases are not known. */
function drawLengthUs({ untilUs, isFullStrength }: NamedLimits, random: Random): number {
  const longestUs = Math.max(1, untilUs * LONGEST_SHARE);
  const shortestUs = isFullStrength ? longestUs / 4 : Math.min(SHORTEST_US, longestUs / 20);
  return Math.max(1, roundToMilliseconds(exp(random.uniform(ln(shortestUs), ln(longestUs)))));
}

/** If one fault of a run needs the failure guard, all do: the others would add their victims to those that it allows. */
function applyGuard(faults: readonly RawMap[], { guard }: FaultTargets): readonly RawMap[] {
  const hasGuard = (fault: RawMap) => FAULTS[faultNameOf(fault)]?.hasGuard === true;
  const hasOneVictim = (fault: RawMap) => {
    const term = parseAny(partsOf(fault).nodes);
    return term?.count === 1 && !term.isPercent;
  };
  const isNeeded = guard === 'always' || (guard === 'several' && !faults.filter(hasGuard).every(hasOneVictim));
  return faults.map((fault) => (isNeeded && hasGuard(fault) ? withParts(fault, { guard: true }) : fault));
}

/** The written faults that last, and the bursts of operations. */
function listBusyTimes(scenario: RawMap, untilUs: number): readonly TimeWindow[] {
  const bursts = entriesOf(scenario, 'workload')
    .flatMap((entry) => Object.values(entry).map(asRawMap))
    .map(({ from, until }) => ({ fromUs: readDuration(from) ?? 0, untilUs: readDuration(until) ?? Infinity }))
    .filter((burst) => burst.fromUs > 0 && burst.untilUs <= untilUs);
  const timed = entriesOf(scenario, 'faults').filter((fault) => 'at' in fault);
  return [...bursts, ...timed.map(toWindow)];
}

function toWindow(fault: RawMap): TimeWindow {
  const fromUs = readDuration(fault.at) ?? 0;
  return { fromUs, untilUs: fromUs + readTimeToEndUs(fault) };
}

/**
 * Half of the faults begin during an earlier one, or in a busy time.
 * @param busy null if all faults begin during the first, which is the longest.
 */
function placeFaults(
  faults: readonly RawMap[],
  busy: readonly TimeWindow[] | null,
  untilUs: number,
  random: Random,
): readonly RawMap[] {
  const placed: RawMap[] = [];
  for (const fault of faults) {
    const latestUs = Math.max(0, untilUs - readTimeToEndUs(fault));
    const others = busy === null ? placed.slice(0, 1).map(toWindow) : [...busy, ...placed.map(toWindow)];
    const outers = others.filter((each) => each.fromUs < Math.min(each.untilUs, latestUs));
    const isNested = outers.length > 0 && (busy === null || random.chance(0.5));
    const room = isNested ? random.pick(outers) : { fromUs: latestUs / 20, untilUs: latestUs };
    const atUs = roundToMilliseconds(random.uniform(room.fromUs, Math.min(room.untilUs, latestUs)));
    placed.push({ at: durationText(Math.min(atUs, latestUs)), ...fault });
  }
  return placed.sort((one, other) => toWindow(one).fromUs - toWindow(other).fromUs);
}
