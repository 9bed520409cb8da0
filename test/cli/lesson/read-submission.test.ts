import { deflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { readSubmittedFile } from '../../../cli/lesson/read-submission.ts';
import type { Recording, Submission } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { messageOf, writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, npm_lifecycle_event: 'sim' };
const run = (scenario: string, more = '') => draft('{}', '  []\n', scenario).replace('lesson:\n  {}\n', more);
const read = await writeCourse(folder, {
  plain: run(SCENARIO),
});
const plain = read('plain');
const sheetOf = (of: Recording, more: Partial<Submission> = {}) =>
  recordingText({ ...of, sheet: { name: 'Ana', notes: '', ...more } });

describe('what is handed in', () => {
  const packed = (value: unknown) => deflateRawSync(JSON.stringify(value)).toString('base64url');
  const handed = (name: string, text: string) => {
    writeFiles(folder, { [name]: text });
    return readSubmittedFile(name, env);
  };

  test.each([
    ['a.TXT', 'run.html'],
    ['a.webloc', 'run.html?lang=de'],
    ['a.desktop', `run.html?${'x'.repeat(199)}`],
  ])('may be a link in %s', (name, page) => {
    const text = `URL=https://course.example/${page}#${packed({ recording: recordingText(plain) })}\n\nBye`;
    expect(handed(name, text)).toEqual({ recording: plain, isEdited: false });
  });

  test.each([
    [packed({ recording: 'x'.repeat(50) }).slice(0, 12), 'the link is not complete'],
    [packed({ recording: 1 }), 'the link has no recording in it'],
  ])('may be a link of no use: %s', (end, message) => {
    expect(messageOf(() => handed('a.md', `run.html#${end}`))).toBe(message);
  });

  test('is read after an edit only if it is a sheet', () => {
    const edited = handed('a.recording', sheetOf(plain).replace('Ana', 'Bob'));
    expect([edited?.isEdited, edited?.recording.sheet?.name]).toEqual([true, 'Bob']);
    for (const text of [recordingText(plain).replace('1500ms', '2s'), sheetOf(plain).replace('name: Ana', 'nam: Ana')])
      expect(messageOf(() => handed('a.recording', text))).toMatch(/^a\.recording: the recording was changed/);
  });
});
