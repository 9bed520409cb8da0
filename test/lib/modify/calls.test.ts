import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { modify, traced } from '../../../lib/index.ts';
import { chord } from '../../../lib/systems.ts';
import { simulate } from '../../../lib/test.ts';

const lines = readFileSync(import.meta.filename, 'utf8').split('\n');
const placeOf = (mark: string) => `at calls.test.ts:${lines.findIndex((line) => line.endsWith(`// ${mark}`)) + 1}`;

function findBug(rules: object, more: object): string {
  const scenario = { config: { idBits: 5, ids: [4, 20], stabilize: '2s' }, duration: '20s', ...more };
  return /^ *Bug: (.*)/m.exec(
    simulate(modify(chord, { name: 'mine', rules }), scenario)
      .finish()
      .why(),
  )[1];
}

const LOOKUP = { script: { at: '1s', lookup: { node: 0, key: 7 } }, expect: { 'correct results': 'always' } };
const isBelow = (a: number, b: number) => a < b;

function ownsKey(id: number, key: number) {
  return isBelow(id, key); // traced
}

test('the bug is the call of a traced function, with a line of that function', () => {
  const owns = traced(ownsKey);
  const knownOwner = (state, target, ctx, original) =>
    target.key === 7 && owns(state.me.id, target.key) ? state.me : original(state, target, ctx);
  expect(findBug({ knownOwner }, LOOKUP)).toBe(`ownsKey(4, 7) returned true ${placeOf('traced')}.`);
});

test('without a traced function, it is the call of the rule', () => {
  const knownOwner = (state) => state.me; // rule
  const bug = findBug({ knownOwner }, LOOKUP);
  expect(bug).toMatch(/^knownOwner\(state, {key: 7.*}, ctx\) returned {.*id: 4.*} at /);
  expect(bug).toContain(placeOf('rule'));
});

test('of a state that a rule returns, only the changes are shown', () => {
  const notify = (state) => ({ ...state, predecessor: { ...state.me } });
  const bug = findBug({ notify }, { faults: { at: '1s', join: 1 }, expect: { 'ideal pointers': 'stable after 15s' } });
  expect(bug).toMatch(/^notify\(state, {.*}, ctx\) returned {\.\.\.state, predecessor: {[^{]*}} at /);
});
