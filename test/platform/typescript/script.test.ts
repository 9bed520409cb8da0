import { expect, test } from 'vitest';
import { transpile } from '../../../platform/typescript/script.ts';

test('a script keeps its imports, and only TypeScript loses unused ones', () => {
  const text = "import { a } from 'a';\nexport const b = null ?? 1;";
  expect([transpile(text, 'a.js'), transpile(text, 'a.mts')]).toEqual([text, '\nexport const b = null ?? 1;']);
});
