import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { memoryHint, sizeText } from '../../cli/shell/memory.ts';
import { systems } from '../../protocols/registry.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';

const file = join(temporaryFolder(), 'large.yaml');
const MIB = 1024 * 1024;

test('ten million nodes are refused at their line, with an estimate', async () => {
  writeFileSync(file, 'system: superpeer\nduration: 1s\nnodes: 10000000\n');
  const { code, err } = await sim([file], { systems });
  const [, gib] =
    /:3:8: nodes: found 10000000, expected fewer: they need (\S+) GiB of memory or more, and a run may use \d/.exec(
      err,
    ) ?? [];
  expect(Number(gib)).toBeGreaterThan(10);
  expect(Number(gib)).toBeLessThan(60);
  expect(code).toBe(2);
});

test('the hint allows twice as much, if the machine has it', () => {
  expect(memoryHint(100 * MIB)).toMatch(
    /^NODE_OPTIONS=--max-old-space-size=200 in the environment allows more; this machine has \d/,
  );
  expect(memoryHint(Infinity)).toMatch(/^this machine has \S+ [MG]iB in all$/);
  expect([1023, 1024, 1536].map((mib) => sizeText(mib * MIB))).toEqual(['1023 MiB', '1.0 GiB', '1.5 GiB']);
});
