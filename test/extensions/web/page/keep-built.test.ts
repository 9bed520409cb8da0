import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { keepBuilt } from '../../../../extensions/web/page/keep-built.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const [source, kept] = ['source.txt', 'kept.json'].map((name) => join(folder, name));
const build = vi.fn(async () => ({ text: readFileSync(source, 'utf8').toUpperCase(), inputs: ['source.txt'] }));
const load = (file = kept) => keepBuilt(file, folder, build);

beforeEach(() => {
  writeFileSync(source, 'old');
  rmSync(kept, { force: true });
  build.mockClear();
  // The source is a minute old.
  vi.setSystemTime(Date.now() + 60_000);
});
afterEach(() => vi.useRealTimers());

test('a file is built once', async () => {
  expect([await load(), await load()]).toEqual(['OLD', 'OLD']);
  expect(build).toHaveBeenCalledTimes(1);
});

test('a changed source gives a new file', async () => {
  await load();
  // The clock of a file system ticks only every few milliseconds.
  await new Promise((resolve) => setTimeout(resolve, 20));
  writeFileSync(source, 'new');
  expect(await load()).toBe('NEW');
});

test('a build is not kept if its source may have changed in the meantime', async () => {
  vi.useRealTimers();
  await load();
  await load();
  expect(build).toHaveBeenCalledTimes(2);
});

test('a damaged file is built again', async () => {
  writeFileSync(kept, '{"text":"O');
  expect(await load()).toBe('OLD');
});

test('a folder that cannot be written costs only time', async () => {
  expect(await load(join(source, 'kept.json'))).toBe('OLD');
});
