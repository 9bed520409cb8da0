/**
 * The domain of a test: the runs that its options describe. A system's properties hold for any size
 * and settings. A test's own may rely on whatever the test has fixed, so shrinking must keep that.
 */
import { isDeepStrictEqual } from 'node:util';
import type { System } from '../../sim/protocol.ts';
import { asRawMap, entriesOf, type RawMap, readDuration, readMeanUs, withKey } from '../../sim/scenario/syntax/raw.ts';
import { latencyOf } from '../../sim/tools/hunt/variation/network.ts';
import type { HuntBase } from '../../sim/tools/hunt/variation/swarm.ts';
import { listNames } from '../../sim/tools/shrink/members.ts';

/** @param drawn the run that has failed. @returns whether a smaller scenario is still in the domain. */
export function domainOf(
  { scenario: written, settings }: HuntBase,
  drawn: RawMap,
  systems: ReadonlyMap<string, System>,
) {
  const minSize = listNames(withKey(drawn, 'nodes', settings.nodes?.[0]), systems).length;
  const minLatencyUs = Math.min(settings.latency?.[0] ?? 0, meanLatencyUs(drawn));
  // The shrinker may list the members in the settings, in place of `nodes`.
  const [members = ''] = Object.keys(systems.get(String(drawn.system))?.membership.written?.config([]) ?? {});
  const fixedParts = ({ config, participants, processing }: RawMap) => [
    withKey(asRawMap(config), members, undefined),
    participants,
    processing,
  ];
  const keepsEntry = (smaller: RawMap, entry: RawMap) =>
    (readDuration(entry.at) ?? 0) >= (readDuration(smaller.duration) ?? 0) ||
    countEntry(smaller, entry) >= countEntry(drawn, entry);
  return (smaller: RawMap): boolean =>
    isDeepStrictEqual(fixedParts(smaller), fixedParts(drawn)) &&
    meanLatencyUs(smaller) >= minLatencyUs &&
    entriesOf(written, 'script').every((entry) => keepsEntry(smaller, entry)) &&
    listNames(smaller, systems).length >= minSize;
}

const meanLatencyUs = ({ network }: RawMap) => readMeanUs(latencyOf(asRawMap(network)));

function countEntry(scenario: RawMap, entry: RawMap): number {
  const normalize = (each: RawMap) => ({ ...each, at: readDuration(each.at) });
  return entriesOf(scenario, 'script').filter((other) => isDeepStrictEqual(normalize(other), normalize(entry))).length;
}
