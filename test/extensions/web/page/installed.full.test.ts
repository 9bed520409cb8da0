import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { prepareCopies } from '../../../cli/small-copies.ts';
import { moduleCode } from '../../../support/cli/fake-shell.ts';

const { copy } = prepareCopies(['extensions/web/page/bundle']);

test('the package has the files of the page ready, and an engine that takes own systems', async () => {
  const names = ['main', 'worker-main', 'worker-own-systems', 'page.css', 'site-main'];
  const packed = names.map((name) => [`build/code/web/${name}.br`, brotliCompressSync(name)]);
  const { bundle, loadAsset, home } = await copy('package', { ...Object.fromEntries(packed), 'own.js': 'mine();' });
  expect(await bundle(null)).toEqual({ page: 'main', engine: 'worker-main', style: 'page.css' });
  expect(bundle()).toBe(bundle(null));
  expect((await bundle(moduleCode(join(home, 'own.js')))).engine).toMatch(/^worker-own-systems\n.*mine\(\);/s);
  expect(await loadAsset('./extensions/web/browser/site/main')).toBe('site-main');
});
