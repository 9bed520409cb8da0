import { describe, expect, test } from 'vitest';
import { systems as shipped } from '../../../protocols/registry.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { root } from '../../support/repository.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, npm_lifecycle_event: 'sim' };
const run = (scenario: string, more = '') => draft('{}', '  []\n', scenario).replace('lesson:\n  {}\n', more);
const read = await writeCourse(folder, {
  plain: run(SCENARIO),
});
const plain = read('plain');

describe('a folder', () => {
  test('has the exit code of its first file that is not good', async () => {
    const differs = recordingText({
      ...plain,
      scenario: { ...plain.scenario, text: SCENARIO.replace('1500ms', '2s') },
    });
    writeFiles(folder, {
      'first/a.recording': recordingText(plain),
      'first/b.recording': differs,
      'first/c.recording': '',
      'last/a.recording': '',
      'last/b.recording': differs,
    });
    const codeOf = async (name: string) => (await sim(['replay', name], { env })).code;
    expect([await codeOf('first'), await codeOf('last')]).toEqual([3, 2]);
  });

  test('is not marked if the systems cannot be loaded', async () => {
    writeFiles(folder, { 'alone/a.recording': recordingText(plain) });
    const { code, out, err } = await sim(['replay', 'alone', '--systems', 'nowhere.ts'], { env });
    expect([code, out, err]).toEqual([2, '', expect.stringContaining('nowhere.ts')]);
  });
});

describe('a folder of shipped runs', () => {
  const setting = { systems: shipped, env: { INIT_CWD: root } };

  test('a folder without any is refused', async () => {
    const { code, err } = await sim(['replay', 'docs/decisions'], setting);
    expect([code, err]).toEqual([2, 'docs/decisions: there is no recording or page in this folder\n']);
  });
});
