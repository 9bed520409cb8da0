/** The dashboard takes the same panels as in version 0.2.0, and draws a view that was written for it. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { System } from '../../sim/index.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { differences } from './compare.ts';
import { lamp } from './old/0.2.0/program/lamp.ts';
import { OLD, runIn } from './support.ts';

const folder = temporaryFolder();
const scenario = join(OLD, 'program/lamp.yaml');

test('the links of a view are in the picture', async () => {
  writeFileSync(join(folder, 'keys.txt'), 'n\nq\n');
  const args = [scenario, ...'--script keys.txt --cast run.cast --force --at 8s --speed max'.split(' ')];
  const castOf = async (system: object) => {
    const systems = new Map([['lamp', system as System]]);
    expect(await sim(args, { systems, env: { INIT_CWD: folder } })).toMatchObject({ err: '' });
    return readFileSync(join(folder, 'run.cast'), 'utf8');
  };
  expect(await castOf(lamp)).not.toBe(await castOf({ ...lamp, view: () => ({ order: [], links: [] }) }));
});

test('--view takes the same panels', async () => {
  const { err } = await runIn(folder, join(OLD, 'scenarios/chord.yaml'), '--cast', 'a.cast', '--view', 'none');
  const [, names = ''] = /expected one of (.*)/.exec(err) ?? [];
  const old = ['picture', 'why', 'log', 'space-time', 'metrics', 'inspector', 'branches'];
  expect(differences(old, names.split(', '))).toEqual([]);
  expect(names).not.toMatch(/answers|checks/);
});

test.each([
  ['answers', 'requests', 'Requests'],
  ['checks', 'expectations', 'Expectations'],
])('--view %s still opens the panel that is now called %s', async (old, name, title) => {
  writeFileSync(join(folder, 'quit.txt'), 'q\n');
  const castOf = async (panel: string) => {
    const args = `--keys quit.txt --cast view.cast --force --paused --view ${panel}`.split(' ');
    const systems = new Map([['lamp', lamp as System]]);
    expect(await sim([scenario, ...args], { systems, env: { INIT_CWD: folder } })).toMatchObject({ err: '' });
    return readFileSync(join(folder, 'view.cast'), 'utf8');
  };
  const cast = await castOf(old);
  expect(cast).toContain(`▸${title}`);
  expect(cast).toBe(await castOf(name));
});
