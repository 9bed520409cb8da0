/** Which `package.json` counts for the recordings that an extension reads. */

import { describe, expect, test } from 'vitest';
import { recordingText } from '../../sim/recording/write.ts';
import { sim } from '../extensions/support/shell.ts';
import { builtIn, own, runInProjects } from '../loader/nested-projects.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { submissionText } from '../support/sim/drafts.ts';

const run = runInProjects.bind(null, sim, temporaryFolder());

describe('a built-in system loads no module', () => {
  test.each(['replay . --against task.yaml', 'export b.recording --mermaid m.mmd'])('%s', async (command) => {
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
  ])('in %s: %s', async (from, command) => {
    const files = { 'a.recording': submissionText(own, 'Ana'), 'ana/b.recording': recordingText(own) };
    expect((await run(from, command, files)).loaded).toEqual(['.']);
  });
});

test('`web` says which module it loads', async () => {
  expect((await run('.', 'web class --build site', {})).err).toContain('class: loading the systems in class/m.mjs');
});
