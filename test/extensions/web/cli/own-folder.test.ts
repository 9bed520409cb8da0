import fs, { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { ownFolder } from '../../../../extensions/web/cli/own-folder.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { failing, messageOf, replace, writeFiles } from '../../../support/cli/outside.ts';
import { draft, writeCourse } from '../../../support/cli/small-course.ts';
import { needs } from '../../../support/needs.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };
await writeCourse(folder, { 'lessons/plain': draft('title: No stops', '  []\n') });

describe("a user's folder", () => {
  test('has its files as people number them, and links to them', () => {
    needs('symbolic links');
    writeFiles(join(folder, 'weeks'), { '10.md': '', '2.md': '', 'more/a': '' });
    const links = { 'to-file': '2.md', 'to-folder': 'more', 'to-nothing': 'none' };
    for (const [name, target] of Object.entries(links)) symlinkSync(target, join(folder, 'weeks', name));
    expect(ownFolder('weeks', env).names).toEqual(['2.md', '10.md', 'more/a', 'to-file']);
  });

  test('that cannot be read has a hint', () => {
    expect(['none', 'lessons/plain.recording'].map((name) => messageOf(() => ownFolder(name, env)))).toEqual([
      'none: there is no such folder\n  hint: ps new none --for course',
      'lessons/plain.recording: it is not a folder\n  hint: for one file, use ps page',
    ]);
    replace(fs, 'readdirSync', () => failing('EACCES'));
    expect(messageOf(() => ownFolder('lessons', env))).toBe('lessons: permission denied');
  });
});
