/** What the extensions make of a lecture with two parts. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { loadSiteRun } from '../../extensions/web/cli/contents.ts';
import { withDigest, withoutDigest } from '../../sim/recording/digest.ts';
import { CLASS_FILES, PARTS, teachingLine } from '../cli/replay/class.ts';
import { sim } from '../extensions/support/shell.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { systems } from '../support/systems/greeters.ts';

const folder = temporaryFolder();
const run = (line: string) => sim(line.split(' '), { env: { INIT_CWD: folder } });

beforeAll(async () => {
  writeFiles(folder, CLASS_FILES);
  await run(teachingLine('class', 'class'));
});

test.each(['export class.recording --mermaid a.mmd', 'replay class.recording --submit ana.recording --name Ana'])(
  'a command that reads one run names the parts once: %s',
  async (line) => {
    expect((await run(line)).err.split(PARTS)).toHaveLength(2);
  },
);

test('a site does not count a lecture as a lesson, unless it has the key lesson', () => {
  const text = readFileSync(join(folder, 'class.recording'), 'utf8');
  const lesson = withDigest(withoutDigest(text).replace('\nlecture:', '\nlesson: { title: Crashes }\nlecture:'));
  const load = (each: string) => loadSiteRun('a.recording', new TextEncoder().encode(each), systems);
  expect([text, lesson].map(load)).toMatchObject([
    { isLecture: true, lesson: null },
    { isLecture: false, lesson: { title: 'Crashes' } },
  ]);
});
