import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { sim } from '../../support/cli/fake-shell.ts';

test.each([
  ['npm run sim --', {}],
  ['npm.cmd run sim --', { OS: 'Windows_NT' }],
  ['.\\peerscope', { PEERSCOPE_COMMAND: '.\\peerscope' }],
  ['"../copy(1)/peerscope"', { PEERSCOPE_COMMAND: '../copy(1)/peerscope' }],
  ['./peerscope', { PEERSCOPE_COMMAND: './peerscope' }],
  ['"/my files/peerscope"', { PEERSCOPE_COMMAND: '/my files/peerscope' }],
])('messages and help say %s', async (command, env) => {
  expect((await sim(['nowhere.yaml'], { env })).err).toContain(`\n  hint: ${command} list shows`);
  const { out } = await sim(['why', '--help'], { env });
  expect(out).toContain(`Usage: ${command} why `);
  expect(out).toContain(`\n  ${command} why chord-churn`);
  expect((await sim(['fails.yaml', '--quiet'], { env })).out).toContain(`\n      ${command} fails.yaml --seed 1`);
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
