/** The rows of the list of steps, for both UIs: from, to, what, and what came of it. */
import { counted } from '../../sim/base/format.ts';
import type { Address, Scene } from '../../sim/index.ts';
import type { ShownStep } from './steps.ts';

export const FATES = { sent: 'in flight', arrived: 'arrived', lost: 'lost' };

/** The copies of a message share a row if they have the same result. */
export function groupSteps(steps: readonly ShownStep[]): readonly (readonly ShownStep[])[] {
  const groups = new Map<string, ShownStep[]>();
  for (const step of steps) {
    const key = `${step.number} ${step.words[0]} ${step.fate} ${step.result}`;
    groups.set(key, [...(groups.get(key) ?? []), step]);
  }
  return [...groups.values()].sort(([a], [b]) => a.number - b.number);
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
