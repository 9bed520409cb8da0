/** What `live` refuses before it starts a process. */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { closedPort } from '../../../support/closed-port.ts';
import { sim } from '../../support/shell.ts';

const folder = temporaryFolder();
const peerscope = (args: readonly string[]) => sim(args, { systems });

test.each([
  ['faults: { at: 1s, isolate: n0 }', [], /:4:\d+: a live network cannot make the fault "isolate"/],
  ['faults: { rate: 1/s, pause: any }', [], /cannot make the fault "pause"/],
  ['faults: { at: 1s, crash: { nodes: n0, when: saving } }', [], /cannot make a crash with "when"/],
  ['network: { loss: 5% }', [], /cannot make "network.loss"/],
  ['', ['--set', 'nodes=65'], /it needs 65 processes; a live network has at most 64/],
  ['', ['--speed', 'max'], /--speed: .*a factor/],
  ['', ['--port', '70000'], /--port: .*a port up to/],
  ['', ['--share', 'n0'], /--share: .*a participant and a folder/],
  ['', ['--share', `zoe=${folder}`], /the scenario has no peer "zoe"/],
  ['', ['--share', 'n0=missing'], /missing is not a folder/],
  ['', ['--dashboard'], /the dashboard needs a terminal/],
])('%s %j', async (entry, flags, message) => {
  writeFiles(folder, { 'a.yaml': `system: gossip\nduration: 5s\nnodes: 2\n${entry}` });
  const { code, err } = await peerscope(['live', join(folder, 'a.yaml'), '--no-multicast', ...flags]);
  expect(err).toMatch(message);
  expect(code).toBe(2);
});

test('a missing temporary folder is no bug', async () => {
  vi.stubEnv('TMPDIR', join(folder, 'missing'));
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(await peerscope(['live', 'originals/gossip', '--no-multicast'])).toMatchObject({
    code: 2,
    err: expect.stringMatching(/missing \(TMPDIR\) cannot be used: there is no such directory/),
  });
});

test('the console talks only to a network on this host', async () => {
  expect((await peerscope(['live', 'console', 'no:port'])).err).toContain('expected a port of this host');
  expect((await peerscope(['live', 'console', String(await closedPort())])).err).toContain(
    'no process of a live network',
  );
});
