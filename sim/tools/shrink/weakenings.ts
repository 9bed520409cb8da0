/** Weaker forms of one entry of `faults`: fewer processes, fewer options, shorter times. */

import { MILLISECOND, MINUTE, SECOND } from '../../base/time.ts';
import { FAULTS, stopsProcess } from '../../faults/kinds.ts';
import { parseAny, selectorText } from '../../scenario/selector.ts';
import {
  durationText,
  isRawMap,
  type RawMap,
  readDuration,
  readMeanUs,
  withKey,
  withKeys,
} from '../../scenario/syntax/raw.ts';
import { roundTo, smallerThan } from './smaller.ts';

/** Without these options a fault would be worse than in the original, and perhaps not tolerable. */
const KEPT_OPTIONS = ['nodes', 'guard', 'answers'];
const PLAIN_LATENCIES = ['2s', '1s', '500ms', '200ms', '100ms'];

export function* weakenings(entry: RawMap): Generator<RawMap> {
  for (const [kind, value] of Object.entries(entry)) {
    const withValue = (weaker: unknown) => ({ ...entry, [kind]: weaker });
    yield* simplerTargets(kind, value).map(withValue);
    if (!isRawMap(value)) continue;
    yield* plainCrashes(entry, kind, value);
    for (const option of Object.keys(value)) yield* weakenOption(kind, value, option).map(withValue);
  }
}

function simplerTargets(kind: string, value: unknown): readonly unknown[] {
  // Under other keys, a number is a name or an address.
  if (kind === 'join' && typeof value === 'number') return smallerThan(value, 1);
  if (isRawMap(value) && Object.keys(value).every((option) => option === 'nodes')) return [value.nodes];
  return smallerDraws(value);
}

/** `any 3 of peer` with a smaller number, or `any 30%` with a smaller share. */
function smallerDraws(value: unknown): readonly string[] {
  const term = parseAny(value);
  return term === null ? [] : smallerThan(Math.ceil(term.count), 1).map((count) => selectorText([{ ...term, count }]));
}

/** A plain crash is easier to read than an aimed one. It comes when the aimed one is forced, or armed. */
function* plainCrashes(entry: RawMap, kind: string, aimed: RawMap): Generator<RawMap> {
  if (!stopsProcess(kind) || aimed.when === undefined) return;
  const crash = withKeys(aimed, { when: undefined, nth: undefined, within: undefined, force: undefined });
  const atUs = readDuration(entry.at);
  if (aimed.force === true && atUs !== null)
    yield { at: durationText(atUs + (readDuration(aimed.within) ?? 0)), [kind]: crash };
  yield { ...entry, [kind]: crash };
}

/** The fault without the option, and then with each weaker value of it. */
function weakenOption(kind: string, fault: RawMap, option: string): readonly RawMap[] {
  const weaker = weakerValues(option, fault[option]).map((value) => ({ ...fault, [option]: value }));
  return isKept(kind, fault, option) ? weaker : [withKey(fault, option, undefined), ...weaker];
}

function isKept(kind: string, fault: RawMap, option: string): boolean {
  const { keeps = [], duration } = FAULTS[kind] ?? {};
  const namesJoiner = kind === 'join' && option === Object.keys(fault)[0];
  return namesJoiner || [...KEPT_OPTIONS, ...keeps, duration?.key].includes(option);
}

function weakerValues(option: string, value: unknown): readonly unknown[] {
  if (option === 'nodes') return Array.from(weakenings({ nodes: value }), ({ nodes }) => nodes);
  if (option === 'latency' && isRawMap(value))
    return PLAIN_LATENCIES.filter((latency) => (readDuration(latency) ?? 0) <= readMeanUs(value));
  return roundedHalves(readDuration(value) ?? 0);
}

function roundedHalves(us: number): readonly string[] {
  const halvesUs = [MINUTE, 10 * SECOND, SECOND, 100 * MILLISECOND].map((unit) => roundTo(us / 2, unit));
  return halvesUs.filter((each) => each > 0).map((each) => durationText(each));
}
