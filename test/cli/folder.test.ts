/** What a class has handed in, checked by one command. */
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { systems } from '../../protocols/registry.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';

const setting = { systems, env: { INIT_CWD: new URL('../..', import.meta.url).pathname } };

it('a folder of recordings and pages gets a line for each', async () => {
  const folder = temporaryFolder();
  const at = (name: string) => join(folder, name);
  copyFileSync('scenarios/lessons/a-peer-joins.recording', at('ana.recording'));
  const args = ['chord-ring', '--until', '20s', '--quiet', '--record', at('bob.recording')];
  expect((await sim(args, setting)).code).toBeLessThan(2);
  await sim(['page', 'scenarios/lessons/chord-adjacent-crash.recording', '--out', at('carla.html')], setting);
  await sim(['page', 'chord-ring', '--out', at('dora.html')], setting);
  writeFileSync(at('emil.recording'), 'my homework');
  writeFileSync(at('notes.txt'), 'not looked at');

  const { code, out } = await sim(['replay', folder], setting);
  expect(out.split('\n')).toEqual([
    expect.stringMatching(/^ana\.recording: the same run, nothing changed; noted: /),
    'bob.recording: the same run, nothing changed',
    expect.stringMatching(/^carla\.html: the same run, .*; noted: A ring of eight, /),
    'dora.html: this page has no recording in it',
    expect.stringMatching(/^emil\.recording: /),
    '',
  ]);
  expect(code).toBe(2);
});

it('a folder without any is refused', async () => {
  const { code, err } = await sim(['replay', 'docs/decisions'], setting);
  expect([code, err]).toEqual([2, 'docs/decisions: there is no recording or page in this folder\n']);
});
