import { expect, test } from 'vitest';
import { extractEmbeddedRun } from '../../../sim/recording/html-file.ts';

const BODY = '<p></p><script type="application/json" id="run">{"a":\n1}</script>';

test.each([
  [`<!doctype html>${BODY}`, { a: 1 }],
  [`<!-- saved by a browser --><html>${BODY}`, { a: 1 }],
  ['<!doctype html>', null],
  [`notes: ${BODY}`, null],
])('%j has the run %j', (text, run) => {
  expect(extractEmbeddedRun(text)).toEqual(run);
});
