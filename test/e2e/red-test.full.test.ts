import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test } from 'vitest';

const RED = `
import { fuzz } from '../lib/test.ts';
import { chord } from '../protocols/chord/index.ts';
fuzz('one ring', chord, {
  variant: 'paper', nodes: [3, 6], duration: '2m', within: '1m',
  config: { idBits: 8, successors: 2, stabilize: '5s' },
  churn: { joins: '0.5/s', crashes: '0.5/s', keep: 2, until: '1m' },
  eventually: ['at least one ring', 'at most one ring'],
});
`;

describe('a red test of a system that the command knows', () => {
  test.each([
    ['Vitest', 'node_modules/vitest/vitest.mjs run --root'],
    ['Node', '--import tsx --test'],
  ])('%s shows the causal trace, and there is a page', (runner, args) => {
    // In the repository, because a test looks for packages in the folders above it.
    const folder = mkdtempSync('out-red-test-');
    try {
      const file = join(folder, 'ring.test.ts');
      writeFileSync(file, RED);
      writeFileSync(join(folder, 'vitest.config.ts'), 'export default {};');
      const { VITEST: _, NODE_TEST_CONTEXT: __, ...env } = process.env;
      const all = [...args.split(' '), runner === 'Vitest' ? folder : file];
      const { status, stdout, stderr } = spawnSync(process.execPath, all, { encoding: 'utf8', env });
      const text = stripVTControlCharacters(stdout + stderr);
      expect(text).toMatch(/at (?:least|most) one ring: [\s\S]*Counterexample/);
      expect(text).toMatch(/ring\.test\.ts:4:1/);
      expect(status).toBe(1);
      expect(readFileSync(join(folder, '__failures__/one-ring.html'), 'utf8')).toContain('id="engine"');
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  });
});
