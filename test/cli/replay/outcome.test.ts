import { expect, test } from 'vitest';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { draft, writeCourse } from '../../support/cli/small-course.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { answerTo } from '../sessions.ts';

const folder = temporaryFolder();
await writeCourse(folder, {
  plain: draft('title: Plain', '  []\n'),
});

test('a replay counts the verdicts that earlier versions gave otherwise', async () => {
  const verdict = (...args: Parameters<typeof greeters.judge.verdict>) => ({
    ...greeters.judge.verdict(...args),
    verdict: 'in vain',
    formerly: 'false negative',
  });
  const judge = { ...greeters.judge, verdict };
  const setting = { env: { INIT_CWD: folder }, systems: customGreeters(() => undefined, { judge }) };
  expect(await answerTo('replay plain.recording --quiet', setting)).toContain(
    '\nVerdicts that earlier versions gave otherwise: 1 false negative → in vain.\n',
  );
});
