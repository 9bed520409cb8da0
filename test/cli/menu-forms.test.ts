/** The menu on terminals of several sizes, and what a user may answer. */
import { expect, test } from 'vitest';
import { lessonLines } from '../../cli/lesson/list.ts';
import { menu } from '../../cli/list/menu.ts';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { systems as shipped } from '../../protocols/registry.ts';
import { withColourNames } from '../support/cli/colours.ts';
import { withShell } from '../support/cli/outside.ts';
import { systems as greeters } from '../support/systems/greeters.ts';
import { answering } from './answering.ts';

const env = { INIT_CWD: process.cwd(), PEERSCOPE_COMMAND: 'ps' };
/** The greeters have no scenario that ships. */
const systems = new Map([...greeters, ...[...shipped].filter(([name]) => name === 'news')]);

const opened = (answers: readonly string[], rows = 50, columns = 80) =>
  withShell((shell) => menu(true, answering(shell, answers, rows)), { env, systems, isTerminal: true, columns });
const heightOf = ({ out }: { readonly out: string }) => out.trimEnd().split('\n').length;

test('the longest form that fits is shown, with a row for the question', async () => {
  const whole = await opened(['q'], 0, 40);
  const rows = heightOf(whole);
  const [same, short, names] = [await opened([], rows, 60), await opened([], rows - 1, 70), await opened([], 3, 130)];
  expect([whole.result, same.out]).toEqual([null, whole.out]);
  const forms = [whole, short, names].map(({ out }) => withColourNames(out).replace(/ +$/gm, ''));
  await expect(forms.join('\n')).toMatchFileSnapshot('transcripts/menu-forms.txt');
});

test('a wrong answer gets a hint only if it is near a name', async () => {
  const { result, err } = await opened(['0', 'chord-chrn', 'news-dai', 'what else', '02-a-peer-joins']);
  expect(result).toMatchObject({ file: 'scenarios/lessons/02-a-peer-joins.recording', isLesson: true });
  expect(err.replace(/from 1 to \d+/g, 'from 1 to N')).toBe(`0: expected a number from 1 to N, or the name of a scenario
chord-chrn: expected a number from 1 to N, or the name of a scenario
  hint: did you mean chord-churn?
news-dai: expected a number from 1 to N, or the name of a scenario
  hint: did you mean news-day?
what else: expected a number from 1 to N, or the name of a scenario
`);
});

test.each([
  [[true, false], 'b'],
  [[true, true], 'a'],
])('with the lessons done: %j, a list proposes %s', (done, next) => {
  const lessons = done.map((isDone, index) => ({
    file: 'ab'[index],
    name: 'ab'[index],
    shows: '',
    details: { number: index + 1 },
    isDone,
  }));
  const layout = { palette: paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {}), width: 80 };
  expect(lessonLines(lessons, layout, 'ps')).toEqual([
    'Lessons',
    `  ps replay --lesson ${next}`,
    '  a ✓',
    done[1] ? '  b ✓' : '  b',
    '',
  ]);
});
