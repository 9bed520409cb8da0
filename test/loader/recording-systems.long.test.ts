/** Which `package.json` counts for a recording. */

import { describe, expect, test } from 'vitest';
import { recordingText } from '../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { submissionText } from '../support/sim/drafts.ts';
import { builtIn, own, runInProjects } from './nested-projects.ts';

const run = runInProjects.bind(null, sim, temporaryFolder());

describe('a built-in system loads no module', () => {
  test.each(['replay a.recording', 'replay b.recording', 'diff a.recording b.recording'])('%s', async (command) => {
    const files = { 'a.recording': submissionText(builtIn, 'Ana'), 'b.recording': recordingText(builtIn) };
    expect(await run('class', command, files)).toMatchObject({ code: 0, loaded: [] });
  });
});

describe("for another system, submissions load only the teacher's module", () => {
  test.each([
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
