import { expect, test } from 'vitest';
import { buildAsset } from '../../../../extensions/web/page/bundle.ts';

test("a page has only the English ones of zod's messages", async () => {
  const { inputs } = await buildAsset('./node_modules/zod/v4/locales/index.js');
  expect(inputs.flatMap((file) => /locales\/(.*)/.exec(file)?.[1] ?? []).sort()).toEqual(['en.js', 'index.js']);
});
