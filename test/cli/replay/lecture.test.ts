/** A lecture on the command line: the report after `q`, and the commands that read its recording. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { withDigest, withoutDigest } from '../../../sim/recording/digest.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { CLASS_FILES, crash, PARTS, teachingLine } from './class.ts';

const folder = temporaryFolder();
const run = (line: string) => sim(line.split(' '), { env: { INIT_CWD: folder } });
const read = (name: string) => readFileSync(join(folder, name), 'utf8');

const teach = (keys: string, file: string) => run(teachingLine(keys, file));

let taught: Awaited<ReturnType<typeof run>>;

beforeAll(async () => {
  writeFiles(folder, {
    ...CLASS_FILES,
    back: `${crash('greeter-2')}t\nq\n`,
  });
  taught = await teach('class', 'class');
});

describe('the report after q', () => {
  test('is of the branch on the screen, and names the other branch', () => {
    expect(taught.out).toMatch(/^Results of branch 2, with crash greeter-1 at 1s:/);
    expect(taught.out).toMatch(/FAILED +all are up/);
    expect(taught.out).toContain('does not include:\n  branch 1 (crash greeter-2)');
    expect(taught.code).toBe(0);
  });

  test('on the trunk says that the recording has the crash and the report has not', async () => {
    const { out } = await teach('back', 'back');
    expect(out).toContain('does not include:\n  branch 1 (crash greeter-2)');
    expect(out).toContain('part 1: crash greeter-2');
  });
});

describe('replay', () => {
  test('reports each branch', async () => {
    const { out, code } = await run('replay class.recording --quiet');
    expect(out.match(/^Results of .*/gm)).toEqual([
      'Results of part 1, with crash greeter-2 at 1s:',
      'Results of part 2, with crash greeter-1 at 1s:',
    ]);
    expect(code).toBe(0);
  });

  test('--json has each part, and the main branch at its top level', async () => {
    const { parts, fingerprint } = JSON.parse((await run('replay class.recording --json')).out);
    expect(parts).toMatchObject([
      { same: true, injections: [{ label: 'crash greeter-2', us: 1e6 }], result: 'failed' },
      { same: true, injections: [{ label: 'crash greeter-1', us: 1e6 }], result: 'failed', fingerprint },
    ]);
  });

  test('--lesson in line mode has each bookmark once', async () => {
    const { out } = await run('replay class.recording --lesson');
    expect(out.match(/(?<=^Step \d of \d: ).*/gm)).toEqual(['Start', 'One', 'Two']);
  });

  test('finds a difference in a branch that is not the main one, and --rewrite records it', async () => {
    const changed = withoutDigest(read('class.recording')).replace('"greeter-2"', '"greeter-0"');
    writeFiles(folder, { 'changed.rec': withDigest(changed) });
    expect(await run('replay changed.rec --quiet')).toMatchObject({
      code: 3,
      err: expect.stringContaining('changed.rec, part 1: the run differs'),
    });
    expect((await run('replay changed.rec --rewrite')).out).toContain('the run has changed');
    expect(JSON.parse((await run('replay changed.rec --json')).out).parts).toMatchObject([
      { same: true },
      { same: true },
    ]);
  });
});

describe('a command that reads one run', () => {
  test.each(['why class.recording', 'diff class.recording', 'diff few.yaml class.recording'])(
    'names the parts once: %s',
    async (line) => {
      expect((await run(line)).err.split(PARTS)).toHaveLength(2);
    },
  );

  test('names the parts when the lecture becomes a lesson', async () => {
    writeFiles(folder, { 'b.rec': read('class.recording').replace('\nlecture:', '\nlesson: { title: A }\nlecture:') });
    for (const flag of ['--rewrite', '--lesson']) expect((await run(`replay b.rec ${flag}`)).err).toContain(PARTS);
  });
});

test('--rewrite names a bookmark whose copies differ, and a replay still shows it once', async () => {
  const text = read('class.recording');
  writeFiles(folder, { 'same.rec': text, 'edited.rec': text.replace(/( *)- bookmark: Start/, '$&\n$1  note: New.') });
  expect((await run('replay same.rec --rewrite')).err).toBe('');
  expect((await run('replay edited.rec --rewrite')).err).toContain('bookmark "Start" differ');
  expect((await run('replay edited.rec --lesson')).out.match(/: Start$/gm)).toHaveLength(1);
});

test('list does not count a lecture as a lesson, unless it has the key lesson', async () => {
  const text = read('class.recording');
  const lesson = withDigest(withoutDigest(text).replace('\nlecture:', '\nlesson: { title: Crashes }\nlecture:'));
  writeFiles(folder, { 'course/lessons/a.recording': text, 'course/lessons/b.recording': lesson });
  expect(JSON.parse((await run('list course --json')).out)).toMatchObject({
    lectures: [{ file: 'course/lessons/a.recording' }],
    lessons: [{ file: 'course/lessons/b.recording' }],
  });
});
