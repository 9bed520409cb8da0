/** The rows of the list of steps, for both UIs: from, to, what, and what came of it. */

import { counted } from '../../sim/base/format.ts';
import type { Address, Scene } from '../../sim/index.ts';
import type { ShownScene } from './shown-scene.ts';
import type { ShownStep } from './steps.ts';

export const FATES = { sent: 'in flight', arrived: 'arrived', lost: 'lost' };

/** The copies of a message share a row if they have the same result, and so do equal steps in a row. */
export function groupSteps(steps: readonly ShownStep[]): readonly (readonly ShownStep[])[] {
  const groups = Map.groupBy(steps, ({ number, words, fate, result }) => `${number} ${words[0]} ${fate} ${result}`);
  const rows: ShownStep[][] = [];
  let lastKey = '';
  for (const group of [...groups.values()].sort(([a], [b]) => a.number - b.number)) {
    const key = group.map(({ from, to, words, fate, result }) => `${from} ${to} ${words[0]} ${fate} ${result}`).join();
    if (key === lastKey) rows[rows.length - 1].push(...group);
    else rows.push(group);
    lastKey = key;
  }
  return rows;
}

/** ` ×25` for a row of equal steps; otherwise empty. */
export function formatRepeats(group: readonly ShownStep[]): string {
  const { size } = new Set(group.map(({ number }) => number));
  return size > 1 ? ` ×${size}` : '';
}

export function describeGroup(
  group: readonly ShownStep[],
  { bus, boxes = [] }: Scene,
  nameOf: (address: Address) => string,
): readonly string[] {
  const [{ from, to, words, isReply, result, fate, isWrong }] = group;
  const name = (end: 'from' | 'to') => {
    const { size } = new Set(group.map((step) => step[end]));
    return size === 1 ? nameOf(group[0][end]) : counted(size, 'node');
  };
  const isMulticast =
    bus?.isMulticast &&
    from !== to &&
    !isReply &&
    [from, to].every((end) => boxes.some(({ process }) => process === end));
  const what = `${isMulticast ? 'multicast: ' : ''}${words[0] ?? ''}`;
  return [
    name('from'),
    from === to ? '' : name('to'),
    what,
    isWrong ? `✗ ${result ?? 'misleading'}` : (result ?? FATES[fate]),
  ];
}

/** The processes on the route of a request, or in the latest step of a repair. */
export function listActors({ steps = [], showsChanges }: ShownScene): readonly Address[] {
  return steps.slice(showsChanges ? -1 : 0).flatMap(({ from, to }) => [from, to]);
}
