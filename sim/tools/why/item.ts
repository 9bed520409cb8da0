/** Follows the item that a violation returns, such as a key or a message id, through all processes. */

import { indices, isObject } from '../../base/collections.ts';
import { toJson } from '../../base/flow-style.ts';
import type { RunStep } from '../../steps/recorder.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';

/** The values that identify it, as text. */
export type Item = ReadonlySet<string>;

/** The values of the item that a violation returns. A single digit could as well be an address or a counter. */
export function findItem(declared: unknown, { context }: CounterfactualRunner): Item {
  return new Set(leavesOf(declared).filter((word) => !/^\d$/.test(word) && context.world.named(word) === undefined));
}

function leavesOf(value: unknown): readonly string[] {
  if (typeof value === 'string' || typeof value === 'number') return [String(value)];
  return isObject(value) ? Object.entries(value).flatMap(([key, each]) => (key === 'kind' ? [] : leavesOf(each))) : [];
}

/** For each process, the steps in which it got, changed or lost the item. */
export function followItem(item: Item, runner: CounterfactualRunner): readonly (readonly RunStep[])[] {
  if (item.size === 0) return [];
  return indices(runner.context.world.size).map((address) =>
    runner
      .transitionsOf(address)
      .filter(({ before, after }) => changesItem(before, after, item))
      .map(({ step }) => step),
  );
}

/** Whether the item is a key or a value anywhere in this value. */
export function mentions(value: unknown, item: Item): boolean {
  if (!isObject(value)) return item.has(String(value));
  const hasKeys = !Array.isArray(value);
  return Object.keys(value).some((key) => (hasKeys && item.has(key)) || mentions(value[key], item));
}

/** Whether the parts of two values that mention the item differ. Its position in a list does not count. */
export function changesItem(before: unknown, after: unknown, item: Item): boolean {
  if (before === after) return false;
  if (Array.isArray(before) && Array.isArray(after)) {
    const only = (list: readonly unknown[], other: ReadonlySet<unknown>) =>
      toJson(list.filter((each) => !other.has(each) && mentions(each, item)));
    return only(before, new Set(after)) !== only(after, new Set(before));
  }
  if (!isObject(before) || !isObject(after)) return mentions(before, item) || mentions(after, item);
  return Object.keys({ ...before, ...after }).some((key) =>
    item.has(key) ? toJson(before[key]) !== toJson(after[key]) : changesItem(before[key], after[key], item),
  );
}
