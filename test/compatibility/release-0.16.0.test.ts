/** What version 0.16.0 stored still opens. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease, FIVE_SYSTEMS } from './support.ts';

const folder = copyOfRelease('0.16.0', temporaryFolder());
const readFingerprint = (file: string) =>
  /^ended:.*?^ {2}fingerprint: "?(\w+)/ms.exec(readFileSync(join(folder, file), 'utf8'))[1];

async function expectReplay(file: string): Promise<void> {
  expect((await runJson(folder, `replay ${file}`)).fingerprint).toBe(readFingerprint(file));
}

test.each(['runs/chord', 'runs/superpeer', 'branches/ring', 'changed/setting', 'changed/seed'])(
  'the recording %s of version 0.16.0 replays to its recorded end',
  (name) => expectReplay(`${name}.recording`),
);

test.each(FIVE_SYSTEMS)('the lecture about %s of version 0.16.0 replays to its recorded end', (system) => {
  const file = `lectures/${system}-crash.recording`;
  writeFileSync(join(folder, file), gunzipSync(readFileSync(join(folder, `${file}.gz`))));
  return expectReplay(file);
});

describe.each([
  ['--set config.stabilize=1s', 'changed/setting.recording'],
  ['--seed 5', 'changed/seed.recording'],
])('with %s', (option, file) => {
  test.each(['replay ring.recording', 'saved.yaml --set version=0.16.0'])(
    '`%s` gives the run that version 0.16.0 gave',
    async (line) => {
      const { run } = await runJson(join(folder, 'branches'), `${line} ${option}`);
      expect(run.fingerprint).toBe(readFingerprint(file));
    },
  );
});
