import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { command, plainOf, scenario } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const env = { INIT_CWD: temporaryFolder() };
const pathOf = (file: string) => join(env.INIT_CWD, file);
const read = (file: string) => readFileSync(pathOf(file), 'utf8');

test('the copy of a starter is the same scenario, and its head names the copy', async () => {
  expect((await command(['new', 'week/ring', '--starter', 'chord'], { env })).code).toBe(0);
  expect(plainOf(read('week/ring.yaml'))).toEqual(plainOf(scenario('start/chord.yaml')));
  expect(read('week/ring.yaml')).toContain('study week/ring.yaml --vary');
});

test('a starter does not overwrite a file', async () => {
  writeFileSync(pathOf('mine.yaml'), 'mine');
  expect((await command(['new', 'mine.yaml', '--starter', 'news'], { env })).code).toBe(2);
  expect(read('mine.yaml')).toBe('mine');
});

test('the menu writes a starter under a free name', async () => {
  writeFileSync(pathOf('my-news.yaml'), 'mine');
  expect((await command([], { env: { ...env, TERM: 'dumb' }, typed: 'my-news\n' })).code).toBe(0);
  expect([read('my-news.yaml'), plainOf(read('my-news-2.yaml')).system]).toEqual(['mine', 'news']);
});

test('a scenario with several errors gets the command that copies its starter', async () => {
  const run = (more: string) => {
    writeFileSync(pathOf('my-gossip.yaml'), `system: gossip\nduration: soon\n${more}`);
    return command(['my-gossip.yaml'], { env });
  };
  expect((await run('')).err).not.toContain('start/gossip.yaml');
  const { err } = await run('nodes: many');
  expect(err).toContain('start/gossip.yaml');
  await command(/ (new .*)/.exec(err)[1].split(' '), { env });
  expect(existsSync(pathOf('my-gossip-2.yaml'))).toBe(true);
});
