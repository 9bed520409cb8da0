import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { root } from '../support/repository.ts';

function runFailing(...options: string[]) {
  const args = ['scripts/test.ts', 'test/scripts/testdata/failing.test.ts', ...options];
  const env = { PATH: process.env.PATH, HOME: process.env.HOME, NO_COLOR: '1', PEERSCOPE_FAILING: '1' };
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, env, encoding: 'utf8' });
  return { isBundled: stdout.includes('from the bundle: true'), failure: stderr.slice(stderr.indexOf('FAIL')) };
}

test('a failure prints the same from the bundle as from the sources', () => {
  const [bundled, unbundled] = [runFailing(), runFailing('--maxWorkers=1')];
  expect([bundled.isBundled, unbundled.isBundled]).toEqual([true, false]);
  expect(bundled.failure).toMatch(/protocols\/chord\/[\w-]+\.ts:\d+/);
  expect(bundled.failure).toBe(unbundled.failure);
});
