/** Deep and wide files are refused before the YAML parser sees them, as scenarios and as recordings. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readRecording } from '../../../../sim/recording/read.ts';
import { bookmarksOf } from '../../../../sim/recording/recording.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { findExcess, MAX_YAML_NODES } from '../../../../sim/scenario/syntax/limits.ts';
import { isLong } from '../../../support/long.ts';
import { systems } from '../../../support/systems/greeters.ts';
import { problemsOfLines } from '../load-lines.ts';

const keys = (count: number) => Array.from({ length: count }, (_, index) => `k${index}: 1\n`).join('');
const readDraft = (text: string) =>
  readRecording(new TextEncoder().encode(`peerscope-recording: 1\n${text}`), 'a', { draft: true });

const LARGE = [
  ['the keys of a map', keys(MAX_YAML_NODES + 1), 'more than 100000 values'],
  ['empty lists', `a: [${'[],'.repeat(MAX_YAML_NODES)}]`, 'more than 100000 values'],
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

test.runIf(isLong)('each of many participants without settings is one value', () => {
  expect(findExcess(`participants:\n${keys(60_000).replace(/k(\d+): 1/g, '  p$1: {}')}`)).toBeNull();
});

test.runIf(isLong)('a recording with 21,000 bookmarks is written and read, but no denser list below its head', () => {
  const recording = readRecording(readFileSync('scenarios/lectures/chord-crash.recording'), 'a');
  const moments = Array(21_000).fill({ ...bookmarksOf(recording)[0], note: '' });
  const text = recordingText({ ...recording, moments });
  expect(readRecording(new TextEncoder().encode(text), 'a').moments.length).toBe(21_000);
  expect(findExcess(`${text.slice(0, text.indexOf('file:'))}a: [${'1,'.repeat(500_000)}]`)?.what).toContain('values');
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
