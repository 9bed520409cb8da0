import { describe, expect, test } from 'vitest';
import { checkGroup, checkNameIsFree, freeNames } from '../../../protocols/common/membership.ts';
import type { SetupError } from '../../../sim/protocol.ts';

/** The message of the mistake, and its place. */
function mistakeOf(check: () => unknown): readonly unknown[] | null {
  try {
    check();
    return null;
  } catch (error) {
    const { message, participant } = error as SetupError;
    return participant === null ? [message] : [message, participant.entry, participant.key];
  }
}

describe('newcomers', () => {
  const world = { named: (name: string) => (['n2', 'n4'].includes(name) ? name : undefined) };

  test('get names that are free', () => {
    const nameOf = (number: number) => `n${number}`;
    expect([freeNames(world, nameOf, 2), freeNames(world, nameOf, 1, 3)]).toEqual([['n3'], ['n1', 'n3', 'n5']]);
    expect([undefined, 'n1', 'n2'].map((name) => mistakeOf(() => checkNameIsFree(name, world)))).toEqual([
      null,
      null,
      ['join: there is a "n2" already'],
    ]);
  });

  test('belong to the only group', () => {
    expect(['peer', 'nodes'].map((group) => mistakeOf(() => checkGroup(group, 'peers', 'peer')))).toEqual([
      null,
      ['there is no group "nodes" to scale; there is: peers'],
    ]);
  });
});
