import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { draft, PLAY, writeCourse } from '../../support/cli/small-course.ts';
import { answerTo } from '../sessions.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
await writeCourse(folder, {
  playful: draft('title: Playful', undefined, PLAY),
});

test('a lesson with questions is not handed in for a challenge of its scenario', async () => {
  expect(await answerTo('replay playful.recording --hand-in a.recording --name Ana --challenge Wait', { env })).toBe(
    '! --challenge: found "Wait", expected none: this run has no challenges\n[exit 2]',
  );
});
