/** The gallery by its commands: no option names a module. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { famousBugs, raftBasics } from '../../../extensions/web/cli/gallery.ts';
import { FAMOUS, famousModules } from '../../../loader/famous.ts';
import { command } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';

const folder = temporaryFolder();
const names = famousBugs().map(({ name }) => name);

test('the README lists each entry', () => {
  const basics = raftBasics().map(({ name }) => name);
  const entries = readdirSync(FAMOUS).filter((name) => !basics.includes(name) && !name.includes('.'));
  expect(names.toSorted()).toEqual(entries.sort());
  expect(names.length).toBe(13);
  expect(famousModules().length).toBe(9);
});

test('the examples import only the package, and no file has more than 250 lines', () => {
  for (const file of readdirSync(FAMOUS, { recursive: true, encoding: 'utf8' }).filter((name) =>
    /(?<!test|^index)\.ts$/.test(name),
  )) {
    const text = readFileSync(join(FAMOUS, file), 'utf8');
    const foreign = [...text.matchAll(/from '(.+)';/g)].filter(
      ([, from]) => !/^(peerscope\/protocol|\.\/[\w-]+\.ts)$/.test(from),
    );
    expect(foreign, file).toEqual([]);
    expect(text.trimEnd().split('\n').length, file).toBeLessThanOrEqual(250);
  }
});

test.each(names)('%s fails, is explained by a trait, is fixed, and its lesson replays', async (name) => {
  const cure = ['--set', 'variant=fixed'];
  expect((await command([`famous/${name}`])).code).toBe(1);
  expect((await command(['why', `famous/${name}`])).out).toMatch(/traits\.\w+=true/);
  expect((await command([`famous/${name}`, ...cure])).code).toBe(0);
  expect((await command(['replay', join(FAMOUS, name, `${name}.recording`)])).code).toBe(0);
});

test('what a hunt has saved finds its system, wherever it lies', async () => {
  expect((await command(['hunt', 'famous/paid-twice/hunt', '--seeds', '5', '--out', folder])).code).toBe(1);
  const [found] = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
  expect((await command([join(folder, found)])).code).toBe(1);
});

test('Raft keeps its promises in more storms', async () => {
  const seeds = 1000;
  const { code, out } = await command([
    'hunt',
    'famous/raft/storm',
    '--from',
    '10001',
    '--seeds',
    String(seeds),
    '--out',
    join(folder, 'storm'),
  ]);
  expect(code).toBe(0);
  expect(out).toContain(`No violation in ${seeds.toLocaleString('en')} runs`);
});
