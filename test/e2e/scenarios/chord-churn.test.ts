import { expect, test } from 'vitest';
import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';
import pinned from './fingerprints.json' with { type: 'json' };

const FILE = 'scenarios/chord-churn.yaml';

test("the README's scenario passes with its pinned fingerprint, and its report counts the wrong lookups", async () => {
  const { code, out } = await sim([FILE, '--quiet'], { systems, env: { INIT_CWD: root } });
  expect(out).toContain(`fingerprint ${pinned[FILE].fingerprint}`);
  expect(out).toMatch(/lookups +3,063 +1 +12 \(9 unserved, 3 aborted\) +3,076 +5\n/);
  expect(out).toMatch(/hold\.\nTo explain #(\d+): .* why .* \1\n$/);
  const lines = out.trimEnd().split('\n');
  expect(lines.length).toBeLessThanOrEqual(52);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
  expect(code).toBe(0);
});
