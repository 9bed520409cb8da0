import { expect, test } from 'vitest';
import { ownFolder } from '../../../../extensions/web/cli/own-folder.ts';
import { locateText, ownRuns } from '../../../../extensions/web/cli/own-runs.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { failing, writeFiles } from '../../../support/cli/outside.ts';
import { SCENARIO } from '../../../support/cli/small-course.ts';
import { systems } from '../../../support/systems/greeters.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, PEERSCOPE_COMMAND: 'ps' };

test('words that a text has in another form are placed at its beginning', () => {
  expect(['one', 'two', 'three', 'four'].map((words) => locateText(words, 'a.md', 'one two\nthree'))).toEqual([
    'a.md:1:1',
    'a.md:1:5',
    'a.md:2:1',
    'a.md:1:1',
  ]);
  expect(locateText('four', 'a.md', '\none')).toBe('a.md:1:1');
});

test("a bug of a system is no mistake in a user's folder", () => {
  writeFiles(folder, { 'bug/a.yaml': SCENARIO });
  const broken = new Map(systems);
  broken.get = failing('BUG');
  const reading = { folder: ownFolder('bug', env), env, errors: [] };
  expect(() => ownRuns(reading, broken)).toThrow('error BUG');
});

test('a site has a draft as a lecture', () => {
  const text = 'system: greeters\nnodes: 2\nduration: 3s\n';
  const draft = 'peerscope-recording: 1\nlecture: {}\nmoments: [{ bookmark: One, at: 1s }]\n';
  writeFiles(folder, { 'drafts/a.recording': draft, 'drafts/a.yaml': text });
  const runs = ownRuns({ folder: ownFolder('drafts', env), env, errors: [] }, systems);
  expect(runs.get('a.recording')).toMatchObject({ isLecture: true, run: { scenario: { text } } });
});
