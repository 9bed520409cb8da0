import { expect, test } from 'vitest';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';

const env = { INIT_CWD: temporaryFolder() };
writeFiles(env.INIT_CWD, {
  'a.yaml': 'system: idle\nduration: 5s\ncheck: 1s\nexpect: { fine: always }\n',
  'idle.mjs': `import { defineMachine, defineSystem } from 'peerscope/protocol';
export const idle = defineSystem({
  name: 'idle',
  roles: { node: defineMachine({ start: () => ({}) }) },
  properties: { fine: { description: 'Too hard.', check: () => ({ message: 'too hard', gaveUp: true }) } },
});`,
});

test('a hunt in which a check gave up is undecided, and names periodic checks', async () => {
  const { code, out } = await sim('hunt a.yaml --systems idle.mjs --seeds 2 --workers 1'.split(' '), { env });
  expect(out).toContain('fine: undecided in 2 runs, first with seed 0: too hard');
  expect(out).toContain('In 2 runs, properties were checked only periodically');
  expect(code).toBe(1);
});
