/** `--systems`: a user's own systems, and what is said if they cannot be used. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
const run = (...args: readonly string[]) => sim(['quiet.yaml', '--quiet', ...args], { env: { INIT_CWD: folder } });

write('quiet.yaml', 'system: quiet\nduration: 1s\n');
write('twice.mjs', `export const greeters = { name: 'greeters', roles: {}, configure() {} };\n`);
write('none.mjs', 'export const quiet = 1;\n');
write('typo.mjs', 'export const quiet = {\n  name: ;\n};\n');
write('throws.mjs', 'export const quiet = nothing.at.all;\n');

test('a system that is unknown gets a hint', async () => {
  expect((await run()).err).toContain('hint: --systems names a module with your own');
});

test.each([
  ['missing.mjs', '--systems: missing.mjs: there is no such file'],
  ['none.mjs', /none\.mjs: it exports no system\n {2}hint: export const ring = defineSystem/],
  ['twice.mjs', /twice\.mjs: there is already a system with the name "greeters"/],
  ['typo.mjs', /typo\.mjs: it cannot be loaded\n {2}Unexpected token\n {2}at .*typo\.mjs:2:9\n$/],
  ['throws.mjs', /throws\.mjs: it cannot be loaded\n {2}nothing is not defined\n {2}at .*throws\.mjs:1:22/],
])('%s is refused, with the reason', async (module, reason) => {
  const { code, err } = await run('--systems', module);
  expect(code).toBe(2);
  expect(err).toMatch(reason);
});
