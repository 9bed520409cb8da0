/** The HTML file of a failed `fuzz` test. */

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ping } from '../../../../docs/examples/ping.ts';
import { loadPages } from '../../../../extensions/library.ts';
import { chord } from '../../../../lib/systems.ts';
import { FailureFiles } from '../../../../lib/test/failure-files.ts';
import { portableRelative } from '../../../../loader/process/paths.ts';
import packageJson from '../../../../package.json' with { type: 'json' };
import { setUpTestFile } from '../../../lib/test/register-test.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { runFuzz } from '../../../support/fuzz.ts';

const folder = temporaryFolder();

test('a register whose quorum is half of the replicas fails with the message that the manual quotes', async () => {
  const folder = temporaryFolder();
  const message = (await setUpTestFile(folder).fuzzed({ variant: 'half' })) ?? '';
  const page = readFileSync('docs/how-to/test-properties.md', 'utf8');
  const [, quoted] = /```text\n([\s\S]*?)\n```/.exec(page) ?? [];
  // The page is for users of the npm package.
  const theirs = message
    .replaceAll(portableRelative('.', folder), 'test')
    .replace('npm run sim --', 'npx peerscope')
    .replace('docs/examples/', '')
    .replace(/page: \S+/, 'page: xdg-open');
  expect(theirs).toBe(quoted.replace(/version: '.+'/, `version: '${packageJson.version}'`));
  expect(readFileSync(join(folder, '__failures__/clients-see-one-register.html'), 'utf8')).toContain('halfIsEnough');
});

test('a violation that only the test can check, in a system that no module exports, gets advice', async () => {
  const allGone = { 'all gone': ({ size }: { readonly size: number }) => size === 0 };
  const { failure } = await runFuzz(ping, { nodes: 2, eventually: allGone }, folder);
  expect(failure).toMatch(/To get an HTML file, .* a module that the test imports\.$/);
});

test('without the module of the system, a command for the HTML file is offered', async () => {
  const files = new FailureFiles({ filePath: join(folder, 'a.ts') }, 'ring', { loadPages });
  const lines = await files.write('system: unknown', 'unknown');
  expect(lines[1]).toMatch(/ page .*ring\.yaml.* --out .*ring\.html.* --systems MODULE$/);
});

test('under fake timers, a failing `fuzz` of a built-in system writes its HTML file', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const options = { nodes: [3, 4], config: { idBits: 8 }, faults: ['crash'], duration: '10s', within: '1s', runs: 5 };
  const { failure } = await runFuzz(chord, { ...options, eventually: ['ideal ring'] }, folder);
  expect(failure).toContain('To open it in a browser');
  expect(existsSync(`${folder}/__failures__/test.html`)).toBe(true);
});
