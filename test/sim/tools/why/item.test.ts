import { expect, test } from 'vitest';
import { defineMachine, defineSystem, settings } from '../../../../lib/protocol.ts';
import { changesItem } from '../../../../sim/tools/why/item.ts';
import { formatSteps } from '../../../../sim/tools/why/trace-text.ts';
import { loadText } from '../../../support/load-text.ts';
import { explained, questionIn } from '../../../support/sim/why.ts';

test.each([
  ['gains it', { keys: [] }, { keys: [42] }, true],
  ['loses it as a key', { graves: { 42: [1] } }, { graves: {} }, true],
  ['changes the value under it', { 42: 'a' }, { 42: 'b' }, true],
  ['changes a record with it', [{ id: 42, tries: 1 }], [{ id: 42, tries: 2 }], true],
  ['moves it to another field', { missing: [42], got: [] }, { missing: [], got: [42] }, true],
  ['changes another entry', { keys: [7, 42] }, { keys: [42] }, false],
  ['copies a record with it', [{ id: 42 }], [{ id: 42 }, { id: 7 }], false],
  ['gains a longer number', [], [421], false],
])('a step that %s', (_, before, after, expected) => {
  expect(changesItem(before, after, new Set(['42']))).toBe(expected);
});

/** Each second, a node adds a word to its last two. The 40th word is "apple", and the 90th violates the property. */
async function explainWith(item: unknown): Promise<string> {
  const peer = defineMachine({
    start(_boot, _saved, ctx) {
      ctx.setTimer({ kind: 'tick' }, 1_000_000);
      return { count: 0, words: [] };
    },
    onTimer({ count, words }, { timer }, ctx) {
      ctx.setTimer(timer, 1_000_000);
      return { count: count + 1, words: [...words.slice(-1), count === 39 ? 'apple' : `w${count}`] };
    },
  });
  const violation = { message: 'a word is lost', processes: [0], item };
  const system = defineSystem({
    name: 'words',
    settings: settings({}),
    roles: { peer },
    properties: {
      kept: { description: 'No word is lost.', check: (world) => world.process(0).state.count < 90 || violation },
    },
  });
  const { plan } = loadText('system: words\nduration: 100s\nnodes: 1\nexpect: [kept: always]\n', {
    systems: new Map([['words', system]]),
  });
  return formatSteps(explained(plan, await questionIn(plan)).steps).join('\n');
}

test.each([
  ['apple', true],
  [{ id: 'apple' }, true],
  [undefined, false],
])('with the item %j in a violation, the counterexample has its history: %s', async (item, isShown) => {
  expect((await explainWith(item)).includes('apple')).toBe(isShown);
});
