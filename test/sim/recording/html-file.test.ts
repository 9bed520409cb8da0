import { expect, test } from 'vitest';
import { extractEmbeddedRun } from '../../../sim/recording/html-file.ts';

test('a page that was exported has its run, and other texts have none', () => {
  const page = '<!doctype html><p></p><script type="application/json" id="run">{"a":\n1}</script>';
  expect([extractEmbeddedRun(page), extractEmbeddedRun(page.slice(1)), extractEmbeddedRun('<!doctype html>')]).toEqual([
    { a: 1 },
    null,
    null,
  ]);
});
