import { describe, expect, test } from 'vitest';
import { copiedFolder } from '../cli/transcript.ts';
import { sim } from '../support/cli/fake-shell.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nnetwork: { latency: 10ms }\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'throws.mjs': "throw Object.assign(new Error('no place'), { stack: '' });\n",
  'old.mjs': "throw new Error('Cannot use import statement outside a module');\n",
});

describe('a run', () => {
  test.each([
    ['throws.mjs', 'no place'],
    ['old.mjs', 'its package.json needs "type": "module"'],
  ])('cannot load %s', async (module, reason) => {
    const { err } = await sim(['few.yaml', '--systems', module], { env });
    expect(err.slice(err.indexOf(module))).toBe(`${module}: it cannot be loaded\n  ${reason}\n`);
  });
});
