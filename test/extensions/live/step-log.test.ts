import { appendFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatLine, StepLogReader, stepLogPath } from '../../../extensions/live/step-log.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();

test('the reader waits for the end of a line, and skips one that a killed process left torn', () => {
  const reader = new StepLogReader(folder);
  const lineOf = (number: number) => Buffer.from(formatLine({ number, text: 'ñ'.repeat(50_000) }));
  const readAfter = (bytes: Buffer) => {
    appendFileSync(stepLogPath(folder), bytes);
    return reader.read().map(({ number, text }) => [number, text.length]);
  };
  expect(readAfter(lineOf(1).subarray(0, 1_000))).toEqual([]);
  expect(readAfter(lineOf(1).subarray(1_000))).toEqual([[1, 50_000]]);
  expect(readAfter(Buffer.concat([lineOf(2).subarray(0, 1_000), lineOf(3)]))).toEqual([[3, 50_000]]);
  reader.close();
});
