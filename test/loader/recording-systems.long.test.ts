/** Which `package.json` counts for a recording. Each module here leaves a file beside itself when it is loaded. */
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { recordingText } from '../../sim/recording/write.ts';
import { plainDraft, recordDraft, submissionText, withScenario } from '../extensions/support/homework.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { writeFiles } from '../support/cli/outside.ts';
import { SCENARIO } from '../support/cli/small-course.ts';

const root = temporaryFolder();
const builtIn = recordDraft(plainDraft(SCENARIO));
const own = withScenario(builtIn, SCENARIO.replace('greeters', 'mine'));
const PROJECT = {
  'package.json': '{ "peerscope": { "systems": "m.mjs" } }',
  'm.mjs': "import fs from 'node:fs'; fs.writeFileSync(new URL('./LOADED', import.meta.url), '');",
};
let cases = 0;

/** Runs a command in a teacher's project, or in its folder `class`. @returns whose modules were loaded. */
async function run(from: string, command: string, files: Readonly<Record<string, string>>) {
  const project = join(root, `${cases++}`);
  const folders = ['.', 'class', 'class/ana'];
  for (const folder of folders) writeFiles(join(project, folder), PROJECT);
  writeFiles(join(project, 'class'), { 'task.yaml': SCENARIO, ...files });
  symlinkSync('class', join(project, 'link'));
  const outcome = await sim(command.split(' '), { env: { INIT_CWD: join(project, from) } });
  return { ...outcome, loaded: folders.filter((folder) => existsSync(join(project, folder, 'LOADED'))) };
}

describe('a built-in system loads no module', () => {
  test.each([
    'replay . --against task.yaml',
    'replay a.recording',
    'replay b.recording',
    'diff a.recording b.recording',
    'export b.recording --mermaid m.mmd',
  ])('%s', async (command) => {
    const files = { 'a.recording': submissionText(builtIn, 'Ana'), 'b.recording': recordingText(builtIn) };
    expect(await run('class', command, files)).toMatchObject({ code: 0, loaded: [] });
  });
});

describe("for another system, submissions load only the teacher's module", () => {
  test.each([
    ['.', 'replay class'],
    ['class', 'replay .'],
    ['class', 'replay ../link'],
    ['class/ana', 'replay ..'],
    ['class', 'replay a.recording'],
    ['class/ana', 'replay ../a.recording'],
  ])('in %s: %s', async (from, command) => {
    const files = { 'a.recording': submissionText(own, 'Ana'), 'ana/b.recording': recordingText(own) };
    expect((await run(from, command, files)).loaded).toEqual(['.']);
  });

  test('and without one, the error names --systems', async () => {
    const files = { 'a.recording': submissionText(own, 'Ana'), '../package.json': '{}' };
    expect(await run('class', 'replay a.recording', files)).toMatchObject({
      code: 2,
      err: expect.stringMatching(/hint: --systems .* never used/),
      loaded: [],
    });
  });
});

test("another recording with such a system loads the project's module", async () => {
  expect((await run('class', 'replay b.recording', { 'b.recording': recordingText(own) })).loaded).toEqual(['class']);
});

test('`web` says which module it loads', async () => {
  expect((await run('.', 'web class --build site', {})).err).toContain('class: loading the systems in class/m.mjs');
});
