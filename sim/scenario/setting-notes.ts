/**
 * Where the settings of a run are not simply those that its scenario writes, and the plain defaults
 * for the rest. A report says so, because two runs may then differ in more than their authors think.
 */

import type { DefaultSetting, SettingNotes } from '../contract/system.ts';
import { durationText } from './language/quantities.ts';
import { asRawMap, type RawMap } from './syntax/raw.ts';

/** A default that follows from another part of the scenario. */
export interface DerivedSetting {
  /** Its path in a scenario, such as `config.rpcTimeout`. */
  readonly path: string;
  /** As a scenario would write it. */
  readonly value: string;
  /** What it follows from, such as `the network`. */
  readonly from: string;
}

/** A setting that the scenario writes, and that has no effect, or not its full effect. */
export interface UnusedSetting {
  readonly path: string;
  readonly why: string;
}

export function listDerived(defaults: readonly DefaultSetting[]): readonly DerivedSetting[] {
  return defaults.flatMap((each) => {
    const { key, from } = each;
    return from === null ? [] : { path: `config.${key}`, value: formatDefault(each), from };
  });
}

export function formatDefault({ value, isDuration }: DefaultSetting): string {
  return isDuration ? durationText(Number(value)) : String(value);
}

/** @param reasons see `SettingNotes.unused`. @param written the scenario's `config`. */
export function listUnused(reasons: SettingNotes['unused'], written: RawMap | undefined): readonly UnusedSetting[] {
  return Object.entries(reasons).flatMap(([key, why]) =>
    isWritten(key, written) ? { path: `config.${key}`, why } : [],
  );
}

/** @param key of `config`, such as `pushSum.stop`. */
export function isWritten(key: string, written: RawMap | undefined): boolean {
  return key.split('.').reduce<unknown>((value, name) => asRawMap(value)[name], written) !== undefined;
}

/** `config.rpcTimeout=2s, config.lookupTimeout=4s (from the network); config.replicas=2 (from successors)` */
export function describeDerived(derived: readonly DerivedSetting[]): string {
  const groups = Map.groupBy(derived, ({ from }) => from);
  return describeGroups(groups, ({ path, value }) => `${path}=${value}`, 'from ');
}

export function describeUnused(unused: readonly UnusedSetting[]): string {
  const groups = Map.groupBy(unused, ({ why }) => why);
  return describeGroups(groups, ({ path }) => path, '');
}

function describeGroups<T>(groups: Map<string, T[]>, describe: (each: T) => string, prefix: string): string {
  return [...groups].map(([reason, same]) => `${same.map(describe).join(', ')} (${prefix}${reason})`).join('; ');
}
