/** What version 0.10.0 ran still runs, what it stored still opens, and its outputs keep their form. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { decodeRun } from '../../extensions/web/browser/link.ts';
import { systems } from '../../protocols/registry.ts';
import { Simulation } from '../../sim/index.ts';
import { loadScenario } from '../../sim/scenario/load.ts';
import { pinVersion } from '../../sim/scenario/version.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { missingKeys } from './compare.ts';
import { copyOfRelease, expectSameRun, RELEASES, runIn } from './support.ts';

const folder = copyOfRelease('0.10.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const run = (line: string) => runIn(folder, ...line.trim().split(' '));
const listRecordings = (name: string) =>
  readdirSync(join(folder, name)).flatMap((file) => (file.endsWith('.recording') ? `${name}/${file}` : []));
const PIN = '--set version=0.10.0';

test.each(Object.entries(JSON.parse(read('expected.json'))).filter(([name]) => name.startsWith('scenarios/')))(
  '%s, pinned to version 0.10.0, gives the fingerprint, mean values and warnings that this release gave',
  async (_, expected) => {
    const file = `scenarios/${expected.file}`;
    const pin = /^version:/m.test(read(file)) ? '' : ` ${PIN}`;
    expectSameRun(await run(`${file} --json${pin} ${expected.with ?? ''}`), expected);
  },
);

test.each(['recordings', 'demos'].flatMap(listRecordings))('%s of version 0.10.0 still replays', async (file) => {
  expect(await run(`replay ${file}`)).toMatchObject({ code: 0 });
});

test.each(['saturated', 'bug-absent'])(
  'the JSON report of %s.yaml has all keys that it had in version 0.10.0',
  async (name) => {
    const { out } = await run(`scenarios/${name}.yaml ${PIN} --json`);
    expect(missingKeys(JSON.parse(read(`outputs/${name}.json`)), JSON.parse(out))).toEqual([]);
  },
);

test('a failing scenario that a hunt of version 0.10.0 saved still violates its property', async () => {
  const { out } = await run('findings/out/supernode-no-wrong-location.yaml --json');
  expect(JSON.parse(out).expectations).toContainEqual(
    expect.objectContaining({ text: expect.stringContaining('no wrong location'), result: 'failed' }),
  );
});

test('each link in the plots of a study of version 0.10.0 still reproduces a run that this study recorded', async () => {
  for (const link of read('links/study.txt').match(/(?<=#).+/g)) {
    const { scenario, seed, overrides } = pinVersion(await decodeRun(link));
    const { plan } = loadScenario(scenario.text, { file: scenario.file, systems, seed, overrides });
    const simulation = new Simulation(plan);
    simulation.run();
    expect(read('study/out/journal.ndjson')).toContain(`"fingerprint":"${simulation.fingerprint}"`);
  }
});

test('a program that was written for the library of 0.10.0 prints what it printed then', async () => {
  const print = vi.spyOn(console, 'log').mockImplementation(() => {});
  await import(join(RELEASES, '0.10.0/program/run.ts'));
  expect(print.mock.calls.map((values) => `${values.join(' ')}\n`).join('')).toBe(read('program/run.expected.txt'));
});
