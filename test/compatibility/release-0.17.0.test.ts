/** What version 0.17.0 stored still opens. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease, FIVE_SYSTEMS, runIn } from './support.ts';

const folder = copyOfRelease('0.17.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const readFingerprint = (file: string) => /^ended:.*?^ {2}fingerprint: "?(\w+)/ms.exec(read(file))[1];

async function expectReplay(file: string, stored = file): Promise<void> {
  expect((await runJson(folder, `replay ${file}`)).fingerprint).toBe(readFingerprint(stored));
}

test.each(['runs/censored', 'runs/phase', 'runs/residue', 'runs/takeover', 'runs/unseen', 'keys/rumor'])(
  'the recording %s of version 0.17.0 replays to its recorded end',
  (name) => expectReplay(`${name}.recording`),
);

test.each(FIVE_SYSTEMS)('the lecture about %s of version 0.17.0 replays to its recorded end', (system) => {
  const file = `lectures/${system}-crash.recording`;
  writeFileSync(join(folder, file), gunzipSync(readFileSync(join(folder, `${file}.gz`))));
  return expectReplay(file);
});

describe.each([
  ['inline', 0],
  ['beside', 0],
  ['lost', 2],
])('the draft %s of version 0.17.0', (name, failures) => {
  const [draft, stored] = [`drafts/${name}.recording`, `drafts/${name}-rewritten.recording`];
  const listMoments = (file: string) => read(file).match(/^[ -]+(bookmark|us|fingerprint|note|ask): .*/gm);

  test('replays as that version rewrote it', () => expectReplay(stored));

  test('plays as it is, and stays unchanged', async () => {
    const text = read(draft);
    await expectReplay(draft, stored);
    expect(read(draft)).toBe(text);
  });

  test('is rewritten with the same moments and failures', async () => {
    expect(await runIn(folder, 'replay', '--rewrite', draft)).toMatchObject({ code: 0 });
    expect(listMoments(draft)).toEqual(listMoments(stored));
    const failed = /^ {2}failed:\n((?: {4}- .*\n)+)/m.exec(read(draft))?.[1].match(/^ {4}- /gm) ?? [];
    expect(failed).toHaveLength(failures);
  });
});
