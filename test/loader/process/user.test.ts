import { join, resolve, sep } from 'node:path';
import { expect, test } from 'vitest';
import { commandName, resolveUserPath } from '../../../loader/process/user.ts';
import { sim } from '../../support/cli/fake-shell.ts';

test.each([
  ['npm run sim --', {}],
  ['npm.cmd run sim --', { OS: 'Windows_NT' }],
  ['.\\peerscope', { PEERSCOPE_COMMAND: '.\\peerscope' }],
  ['../"copy(1)/peerscope"', { PEERSCOPE_COMMAND: '../copy(1)/peerscope' }],
  ['./peerscope', { PEERSCOPE_COMMAND: './peerscope' }],
  ['/"my files/peerscope"', { PEERSCOPE_COMMAND: '/my files/peerscope' }],
  ['./"my files/peerscope"', { PEERSCOPE_COMMAND: 'my files/peerscope' }],
])('messages and help say %s', async (command, env) => {
  expect((await sim(['nowhere.yaml'], { env })).err).toContain(`\n  hint: ${command} list shows`);
  const { out } = await sim(['why', '--help'], { env });
  expect(out).toContain(`Usage: ${command} why `);
  expect(out).toContain(`\n  ${command} why chord-churn`);
  expect((await sim(['fails.yaml', '--quiet'], { env })).out).toContain(` ${command} fails.yaml --seed 1`);
});

test.each([
  [{}, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user' }, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'sim' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'start' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'start', npm_package_name: 'ring' }, 'a', `${process.cwd()}/a`],
  [{ INIT_CWD: '/user', PEERSCOPE_COMMAND: './peerscope' }, 'a', '/user/a'],
  [{ INIT_CWD: '/user', npm_lifecycle_event: 'sim' }, '/b', '/b'],
])('with %o, the path %s is %s', (env, path, expected) => {
  expect(resolveUserPath(path, env)).toBe(resolve(expected));
});

test.each([
  ['/Jo Student/peerscope/peerscope', '/Jo Student/homework', join('..', 'peerscope', 'peerscope')],
  ['/Jo Student/peerscope/peerscope', '/Jo Student', `.${sep}${join('peerscope', 'peerscope')}`],
  ['/My Tools/peerscope/peerscope', '/homework', '/"My Tools/peerscope/peerscope"'],
  ['C:\\My Tools\\peerscope', '/homework', 'C:\\"My Tools\\peerscope"'],
])('on Windows, the command %s in the folder %s does not begin with a quote', (command, folder, expected) => {
  expect(commandName({ OS: 'Windows_NT', PEERSCOPE_COMMAND: command, INIT_CWD: folder })).toBe(expected);
});
