/** What npm itself does with each option of each command, if the user forgets the `--` before it. */

import { execFileSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { explainSwallowedOptions, listAllOptions } from '../../../cli/commands/npm-flags.ts';
import { createProgram } from '../../../cli/program.ts';
import { processShell } from '../../../cli/shell/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const options = listAllOptions(createProgram(processShell(), () => {}));

const folder = temporaryFolder();
copyFileSync('.npmrc', join(folder, '.npmrc'));
writeFileSync(join(folder, 'package.json'), JSON.stringify({ scripts: { sim: 'node told.js' } }));
writeFileSync(join(folder, 'told.js'), 'console.log(JSON.stringify([process.argv.slice(2), process.env]))');

// Each option starts npm twice.
test.each(options)('--$name', ({ name, takesValue }) => {
  const typed = ['x.yaml', `--${name}`, ...(takesValue ? ['7'] : [])];
  const env = Object.fromEntries(Object.entries(process.env).filter(([key]) => !/^npm_/i.test(key)));
  const run = (args: readonly string[]) => {
    const out = execFileSync('npm', ['run', 'sim', ...args], { cwd: folder, env, encoding: 'utf8' });
    const [left, told] = JSON.parse(out.trim().split('\n').at(-1) ?? '');
    return { left, message: explainSwallowedOptions(left, options, told) };
  };
  expect(run(typed).message).toContain(`npm run sim -- ${typed.join(' ')}\n`);
  expect(run(['--', ...typed])).toEqual({ left: typed, message: null });
});
