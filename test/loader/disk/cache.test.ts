import { readdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { evictOldest, storeInCache } from '../../../loader/disk/cache.mjs';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

test('a cache keeps its newest entries, up to its size', () => {
  const folder = join(temporaryFolder(), 'cache');
  for (const [seconds, name] of ['b', 'c', 'a'].entries()) {
    storeInCache(join(folder, name), '1234');
    utimesSync(join(folder, name), seconds, seconds);
  }
  evictOldest(folder, 11);
  expect(readdirSync(folder).sort()).toEqual(['a', 'c']);
});
