import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { onScreen } from '../fake-screen.ts';

const folder = temporaryFolder();
const read = await writeCourse(folder, {
  plain: draft('title: Plain', '  []\n'),
});
const [first, second] = ['first', 'second'].map((name) => read(`lessons/${name}`));
const otherScenario = { ...second.scenario, text: SCENARIO.replace('1500ms', '2s') };
writeFiles(folder, {
  'lessons/changed.rec': recordingText({ ...second, scenario: otherScenario }),
  'lessons/sheet.rec': recordingText({ ...first, sheet: { name: 'Ana', notes: 'Easy.', work: NO_PROGRESS } }),
  quit: 'q\n',
  end: 'g\ntype end\nenter\nq\n',
});

const newHome = () => ({ INIT_CWD: folder, XDG_STATE_HOME: mkdtempSync(join(folder, 'home-')) });

test('recordings and lessons in the dashboard', async () => {
  const lines = [
    'plain.recording --keys quit',
    'plain.recording --keys end --record again.recording',
    'lessons/sheet.rec --keys end',
    'lessons/changed.rec --keys end',
    'lessons/first.recording --lesson --keys quit',
    'plain.recording --keys quit --record plain.recording --force',
    'plain.recording --keys quit --record lessons',
  ];
  const env = newHome();
  const answers: string[] = [];
  for (const line of lines)
    answers.push(`$ sim replay ${line}\n${await onScreen(`replay ${line} --paused`, { env })}\n`);
  expect(await onScreen('replay plain.recording --paused', { env }, true)).toMatch(
    /the same run so far\n\[exit 143\]$/,
  );
  await expect(answers.join('\n').replace(/\b[0-9a-f]{16}\b/g, 'FINGERPRINT')).toMatchFileSnapshot(
    'testdata/replayed-live.txt',
  );
});
