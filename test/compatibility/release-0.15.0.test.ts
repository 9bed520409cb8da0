/** What version 0.15.0 ran still runs, and what it stored still opens. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { decodeRun } from '../../extensions/web/browser/link.ts';
import { systems } from '../../protocols/registry.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { runJson } from './stored-runs.ts';
import { copyOfRelease, FIVE_SYSTEMS, runIn } from './support.ts';

const folder = copyOfRelease('0.15.0', temporaryFolder());
const read = (file: string) => readFileSync(join(folder, file), 'utf8');
const runs = Object.entries(JSON.parse(read('expected.json'))).filter(([path]) => path.startsWith('runs/'));

describe.each(runs)('%s of version 0.15.0', (path, { exit, fingerprint }) => {
  test('still replays', async () => {
    expect((await runJson(folder, `replay ${path}.recording`)).fingerprint).toBe(fingerprint);
  });

  test('gives the fingerprint that this release gave', async () => {
    expect((await runJson(folder, `${path}.yaml --set version=0.15.0`, exit)).run.fingerprint).toBe(fingerprint);
  });
});

test.each(FIVE_SYSTEMS)('the lecture about %s of version 0.15.0 replays to its recorded end', async (system) => {
  const file = `lectures/${system}-crash.recording`;
  writeFileSync(join(folder, file), gunzipSync(readFileSync(join(folder, `${file}.gz`))));
  const [, fingerprint] = /^ended:.*?^ {2}fingerprint: "?(\w+)/ms.exec(read(file));
  expect((await runJson(folder, `replay ${file}`)).fingerprint).toBe(fingerprint);
});

test('a link of version 0.15.0 keeps its crash and its bookmark', async () => {
  const { recording } = await decodeRun(read('links/crash.link').trim().split('#')[1]);
  writeFileSync(join(folder, 'linked'), recording);
  expect((await runJson(folder, 'replay linked')).fingerprint).toBe('c37b1af898ed4ac8');
  expect((await runIn(folder, 'replay', 'linked', '--lesson')).out).toContain('After the crash');
});

describe('the answers to a lesson of version 0.15.0', () => {
  const progress = join(folder, 'progress');

  async function listGrades(submission: string) {
    const [{ answers }] = (await runJson(progress, `replay ${submission} --against quiz.recording`)).files;
    return answers.map(({ grade, chosen }) => [grade, ...chosen]);
  }

  const GRADES = [
    ['first try', 'Three peers'],
    ['first try', 'The first peer'],
  ];

  test('keep their grades in a submission', async () => {
    expect(await listGrades('handed')).toEqual(GRADES);
  });

  test('are found in the progress that two tabs saved', async () => {
    mkdirSync(join(progress, 'again'));
    const args = ['replay', 'quiz.recording', '--submit', 'again/a.recording', '--name', 'A'];
    await sim(args, { systems, env: { INIT_CWD: progress, XDG_STATE_HOME: progress } });
    expect(await listGrades('again')).toEqual(GRADES);
  });
});
