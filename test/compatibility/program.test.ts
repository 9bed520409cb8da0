/**
 * Programs that were written for version 0.2.0 still print the same. Here, the names of the package
 * lead to the sources; `test/e2e/package` runs the same programs with the packed one.
 */
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { differences, tableIn, withCountedBytes } from './compare.ts';
import { OLD, runIn, textOf } from './support.ts';

const project = join(OLD, 'program');

test.each(['values.mjs', 'simulation.ts'])('%s prints what it printed', async (name) => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  await import(join(project, name));
  const printed = print.mock.calls.map((words) => words.join(' ')).join('\n');
  const old = textOf('program', name.replace(/\.\w+$/, '.expected.txt'));
  expect(differences(tableIn(withCountedBytes(old)), tableIn(printed))).toEqual([]);
});

test('a new project of that version runs', async () => {
  // Its `package.json` names the system, and vitest runs its test beside this one.
  expect(await runIn(project, 'ping.yaml', '--quiet')).toMatchObject({ code: 0, err: '' });
});

test('a system with explanations runs, and says why an answer is wrong and a property broken', async () => {
  const run = (...args: readonly string[]) => runIn(project, ...args, '--systems', 'lamp.ts');
  expect(await run('lamp.yaml', '--quiet')).toMatchObject({ code: 0, err: '' });
  expect((await run('why', 'lamp.yaml')).out).toContain('peer-1 has not heard the news yet.');
  expect((await run('why', 'lamp.yaml', 'all see the same')).out).toContain('The news is on its way.');
});
