import { expect, test } from 'vitest';
import { stampFinding } from '../../loader/stamp.ts';
import packageJson from '../../package.json' with { type: 'json' };
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';

const folder = temporaryFolder();
/** It passes, as a finding does after a fix. */
const FINDING = '# Expect: it fails.\nsystem: greeters\nnodes: 2\nduration: 3s\n';
const STAMPED = stampFinding(FINDING, systems);
const OTHER_RUN = STAMPED.replace('nodes: 2', 'nodes: 3');
const asOlder = (text: string) => text.replace(packageJson.version, '0.5.0');

async function report(text: string, ...options: readonly string[]) {
  writeFiles(folder, { 'a.yaml': text });
  const { code, out } = await sim(['a.yaml', '--json', ...options], { env: { INIT_CWD: folder } });
  expect(code).toBe(0);
  return JSON.parse(out);
}

test('a finding names the version, and the fingerprint of its report', async () => {
  const { run } = await report(STAMPED);
  expect(STAMPED).toContain(`version ${packageJson.version}, seed 1, fingerprint ${run.fingerprint}`);
});

test.each([
  [499_999, ', seed 7, fingerprint 0123456789abcdef.'],
  [500_000, `${packageJson.version}.`],
])('a run of %i events that a search has played is not played again', (events, ending) => {
  const played = { seed: '7', fingerprint: '0123456789abcdef', events };
  expect(stampFinding(FINDING, systems, undefined, played)).toContain(`${ending}\n`);
});

test('without time for a run, it names only the version', () => {
  expect(stampFinding(FINDING, systems, () => false)).toContain(`version ${packageJson.version}.\n`);
});

test.each([
  ['another run of this version', OTHER_RUN, /differs.*has changed/],
  ['another run after an upgrade', asOlder(OTHER_RUN), /differs from the finding of version 0\.5\.0/],
  ['the same run, which passes after an upgrade', asOlder(STAMPED), /failed with version 0\.5\.0/],
])('the report warns of %s', async (_, text, warning) => {
  expect((await report(text)).warnings).toEqual([expect.stringMatching(warning)]);
});

test.each(['--seed=2', '--set=nodes=4', '--until=1s'])('%s is meant to give another run', async (option) => {
  expect((await report(OTHER_RUN, option)).warnings).toEqual([]);
});
