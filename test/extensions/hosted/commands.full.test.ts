// Each command and both UIs, on the example of a key-value store.

import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { executablePath } from '../../../scripts/browser.ts';
import { type Outcome, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { root } from '../../support/repository.ts';
import { closeTabs, eventOf, fingerprintOf, newTab, open, sharedBrowser, soon } from '../support/browser.ts';

const folder = temporaryFolder();
const at = (name: string) => join(folder, name);
const BROKEN = ['--systems', join(root, 'test/extensions/hosted/module/testdata/broken-systems.ts')];

/** A process for each command, because a process reads the user's code only once. */
function peerscope(...args: readonly string[]): Outcome {
  const { NODE_ENV, VITEST, npm_lifecycle_event, INIT_CWD, ...env } = process.env;
  const { status, stdout, stderr } = spawnSync(join(root, 'peerscope'), args, { cwd: folder, encoding: 'utf8', env });
  return { code: status ?? -1, out: stdout, err: stderr };
}

let fingerprint: string;

beforeAll(() => {
  cpSync(join(root, 'docs/examples/library'), folder, { recursive: true });
  for (const name of ['leaks', 'missing'])
    writeFileSync(at(`${name}.yaml`), `system: ${name}\nnodes: 2\nduration: 2s\n`);
  writeFileSync(
    at('missing-study.yaml'),
    'study: Does it run?\nscenario: missing.yaml\nrepeat: 2\nmeasure: [expectations met]\n',
  );
  const increments = '[{ at: 1s, increment: { node: 0, key: a } }, { at: 1s, increment: { node: 2, key: a } }]';
  const race = `system: store\nnodes: 3\nduration: 2s\nnetwork: { latency: 10ms }\nscript: ${increments}\n`;
  writeFileSync(at('race.yaml'), `${race}expect: { linearizable: always }\n`);
  fingerprint = JSON.parse(peerscope('store.yaml', '--record', 'all.recording', '--json').out).run.fingerprint;
});

test.each([
  ['why store.yaml', 0, /pause server-1/],
  ['shrink race.yaml --seconds 600 --out small.yaml', 0, /2 of 2 operations/],
  ['hunt store.yaml --seeds 4 --workers 2', 1, /linearizable/],
  ['study store.yaml --vary nodes=3,4 --repeat 2 --measure gets --workers 2', 0, /4 runs/],
  ['verify store.yaml --seeds 2', 0, /no difference/],
  ['diff store.yaml all.recording', 0, /The events are identical/],
  ['export all.recording --until 1s --mermaid run.mmd', 0, /run.mmd/],
  ['replay all.recording', 0, /No hosted code was run/],
  ['check store.yaml', 2, /check does not work for ordinary code/],
])('%s', (line, code, text) => {
  const outcome = peerscope(...line.split(' '));
  expect(outcome.out + outcome.err).toMatch(text);
  expect(outcome.code).toBe(code);
});

test.each([
  ['verify leaks.yaml', 3, /DIFFERENT.*first time: .*"start":0.*second time: .*"start":2/s],
  ['shrink leaks.yaml', 2, /leaky.js is not deterministic/],
  ['run missing.yaml', 2, /^gone.py needs Python\n$/],
  ['why missing.yaml', 2, /^gone.py needs Python\n$/],
  ['hunt missing.yaml --seeds 2 --workers 1 --quiet', 2, /gone.py needs Python\n$/],
  ['study missing-study.yaml --workers 1 --quiet', 2, /gone.py needs Python\n$/],
])('%s says what is wrong with the code', (line, code, text) => {
  const outcome = peerscope(...line.split(' '), ...BROKEN);
  expect(outcome.out + outcome.err).toMatch(text);
  expect(outcome.code).toBe(code);
});

describe.skipIf(executablePath === undefined)('an HTML file', () => {
  test('plays the same run without the code, explains the failure, and refuses "what if"', async () => {
    expect(peerscope('page', 'store.yaml', '--out', 'store.html').code).toBe(0);
    const html = readFileSync(at('store.html'), 'utf8');
    expect([html.includes('exclusively'), html.includes(folder)]).toEqual([false, false]);
    const browser = await sharedBrowser();
    try {
      const tab = await newTab(browser);
      const { page } = tab;
      await open(tab, at('store.html'));
      await page.keyboard.press('y');
      await page.locator('.why', { hasText: 'pause server-1' }).waitFor();
      await page.getByRole('button', { name: 'Close' }).first().click();

      const event = await eventOf(page);
      await page.keyboard.press('ArrowLeft');
      await soon(async () => expect(await eventOf(page)).toBe(event - 1));
      await page.locator('.peer .hit').first().click({ force: true });
      await page.getByRole('button', { name: /^crash / }).click();
      await page.getByText('the code of server.ts is not here').waitFor();

      await page.getByRole('slider').first().press('End');
      await soon(async () => expect(await fingerprintOf(page)).toBe(fingerprint));
      expect(tab.problems).toEqual([]);
    } finally {
      await closeTabs();
    }
  });
});

test('after a change of the code, a study starts again, and a recording plays as it was', () => {
  const study = () => peerscope('study', 'store.yaml', '--repeat', '1', '--measure', 'gets', '--out', 'changed');
  study();
  const runs = () => readFileSync(at('changed/runs.parquet'));
  const before = runs();
  appendFileSync(at('store.ts'), 'Store.prototype.increment = async () => 1;\n');
  study();
  expect(runs().equals(before)).toBe(false);
  expect(peerscope('replay', 'all.recording').out).toMatch(/The same run.*has\s+changed/s);

  cpSync(at('all.recording'), at('new.recording'));
  expect(peerscope('replay', '--rewrite', 'new.recording').out).toContain('the run has changed');

  rmSync(at('server.ts'));
  expect(peerscope('replay', 'all.recording')).toMatchObject({ code: 0, out: expect.stringContaining(fingerprint) });
});
