/**
 * Live logs up to format 3 (version 0.6.0) contain the tags and timers of the code that wrote them.
 * Today's code never gets those values. They only help to match the log with today's run.
 */
import { sumOf } from '../base/collections.ts';
import type { Effect } from '../contract/effect.ts';
import type { Kinded } from '../contract/protocol-types.ts';
import type { LiveEntry } from '../scenario/live-log.ts';
import { toCanonicalJson } from './effect-hash.ts';

interface Leaf {
  /** The names of its fields, without the indexes of lists. */
  readonly path: string;
  readonly value: unknown;
}

/**
 * The request that a logged response belongs to: the oldest one with the logged tag. If the code has
 * reshaped its tags since then, it is the oldest one whose tag has the most in common with that.
 * @param pending oldest first.
 */
export function findByOldTag<T extends { readonly tag: unknown }>(pending: readonly T[], tag: unknown): T | undefined {
  const json = toCanonicalJson(tag);
  const equal = pending.find((each) => toCanonicalJson(each.tag) === json);
  if (equal !== undefined) return equal;
  const logged = listFeatures(tag);
  const similarities = pending.map((each) => {
    const own = listFeatures(each.tag);
    return sumOf([...own], (feature) => Number(logged.has(feature))) / (1 + own.size + logged.size);
  });
  return pending[similarities.indexOf(Math.max(...similarities))];
}

/** A renamed field keeps its value and its position; a moved field keeps its value and its name. */
function listFeatures(tag: unknown): ReadonlySet<string> {
  return new Set(listLeaves(tag).flatMap(({ path, value }, i) => [`=${value}`, `${i}=${value}`, `${path}=${value}`]));
}

/** The old hash of a step covers the fields of its timers, so it proves nothing after their renaming. */
export class OldTimers {
  private readonly kinds = new Set<string>();
  private readonly shapes = new Set<string>();

  constructor(entries: readonly LiveEntry[]) {
    for (const entry of entries) {
      if (entry.kind !== 'input' || entry.input.kind !== 'timer') continue;
      this.kinds.add(entry.input.timer.kind);
      this.shapes.add(formatShape(entry.input.timer));
    }
  }

  /** Whether one of these effects sets a timer with fields that no fired timer of its kind had. */
  mayBeReshaped(effects: readonly Effect[]): boolean {
    return effects.some(({ kind, value }) => {
      const timer = value as Kinded;
      if (kind !== 'setTimer' || this.shapes.has(formatShape(timer))) return false;
      return this.kinds.has(timer.kind) || Object.keys(timer).length > 1;
    });
  }
}

function formatShape(timer: Kinded): string {
  return `${timer.kind} ${[...new Set(listLeaves(timer).map(({ path }) => path))].sort()}`;
}

function listLeaves(value: unknown, path = ''): readonly Leaf[] {
  if (value === undefined) return [];
  if (typeof value !== 'object' || value === null) return [{ path, value }];
  if (Array.isArray(value))
    return value.length === 0 ? [{ path, value }] : value.flatMap((each) => listLeaves(each, path));
  return Object.entries(value).flatMap(([key, part]) => listLeaves(part, `${path}.${key}`));
}
