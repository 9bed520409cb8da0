/** Deep and wide files are refused before the YAML parser sees them, as scenarios and as recordings. */
import { expect, test } from 'vitest';
import { readRecording } from '../../../../sim/recording/read.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { findExcess, MAX_YAML_NODES } from '../../../../sim/scenario/syntax/limits.ts';
import { isLong } from '../../../support/long.ts';
import { systems } from '../../../support/systems/greeters.ts';
import { problemsOfLines } from '../load-lines.ts';

const keys = (count: number) => Array.from({ length: count }, (_, index) => `k${index}: 1\n`).join('');
const readDraft = (text: string) =>
  readRecording(new TextEncoder().encode(`peerscope-recording: 1\n${text}`), 'a', { draft: true });

const LARGE = [
  ['the items of a list', `a: [${'1,'.repeat(MAX_YAML_NODES)}]`, 'more than 100000 values'],
  ['texts in a row', `a: ${'"b"'.repeat(2 * MAX_YAML_NODES)}`, 'more than 100000 values'],
  ['stray brackets', `a: ${']'.repeat(2 * MAX_YAML_NODES)}`, 'more than 100000 values'],
  ['empty lines under data', `data:${'\n'.repeat(1_000_001)}a: 1`, 'tokens'],
];

test.each([
  ...(isLong ? LARGE : []),
  ['brackets', `a: ${'['.repeat(50_000)}`, 'nested deeper'],
  ['braces in many lines', `a: ${'{ b:\n '.repeat(10_000)}`, 'nested deeper'],
  ['dashes', `a:\n${'- '.repeat(20_000)}b`, 'nested deeper'],
  ['the keys of a map', keys(10_001), 'more than 10000 keys'],
  ['keys with maps below them', `a:\n${'  k:\n    b: 1\n'.repeat(10_001)}`, 'more than 10000 keys'],
  ['keys in braces', `a: {${'k: [1],'.repeat(10_001)}}`, 'more than 10000 keys'],
])('%s are refused with the cause', (_, text, cause) => {
  expect(problemsOfLines(text)).toContain(cause);
  expect(() => readDraft(text)).toThrow(new RegExp(`^a:\\d+:\\d+: .*${cause}`));
});

test('brackets and commas in texts and comments, and many lists in a row, exceed no limit', () => {
  const many = '[,'.repeat(MAX_YAML_NODES + 1);
  expect(findExcess(`a: "${many}" # ${many}\nb: |\n  ${many}\nc:\n${'- - [1]\n'.repeat(1_000)}`)).toBeNull();
});

test.runIf(isLong)('a script with as many values as a scenario may have is within the limits', () => {
  expect(findExcess(`script:\n${'  - { at: 1s, crash: n1 }  # why\n'.repeat(MAX_YAML_NODES / 3 - 1)}`)).toBeNull();
});

test.runIf(isLong)('the keys of different maps are not added up', () => {
  const inner = keys(6_000).replaceAll('k', '  k');
  expect(findExcess(`a:\n${inner}b:\n${inner}c:\n${'- d: 1\n  e: 1\n'.repeat(11_000)}`)).toBeNull();
});

test('of many unknown keys in a draft, the error names one', () => {
  expect(() => readDraft(`moments: []\n${keys(1_000)}`)).toThrow(
    /^a:3:1: invalid recording: unknown key "k0"; .{0,200}$/,
  );
});

test.runIf(isLong)('of many unknown keys in a scenario, the first hundred are shown', () => {
  const loaded = loadScenario(`system: greeters\nduration: 1s\nnodes: 1\n${keys(3_100)}`, { file: 'a', systems });
  expect(formatProblems(loaded.ok ? [] : loaded.problems)).toMatch(/"k99".*\nand 3000 more problems$/);
});

test('a draft cannot have a key twice', () => {
  expect(() => readDraft('moments:\n  - { bookmark: a, note: b, note: c }')).toThrow(/^a:3:29: .*duplicate key/);
});
