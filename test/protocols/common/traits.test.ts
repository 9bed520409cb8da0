import { expect, test } from 'vitest';
import { readTraits } from '../../../protocols/common/traits.ts';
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

test('traits must exist, and have their type', () => {
  const all = { fast: true, tries: 3 };
  expect(readTraits(all, { tries: 4 })).toEqual({ fast: true, tries: 4 });
  expect(mistakeOf(() => readTraits(all, { slow: true }))).toEqual([
    'there is no trait "slow"; there are: fast, tries',
  ]);
  expect(mistakeOf(() => readTraits(all, { tries: 'many' }))).toEqual(['the trait "tries" is a number, found "many"']);
});
