/** A lesson of the course in the dashboard on a real terminal.  */
import { describe, expect, it } from 'vitest';
import { choiceText, listChoices, presentQuestion } from '../../sim/recording/lesson/question.ts';
import { temporaryFolder } from '../support/cli/fake-shell.ts';
import { fileOf, lessonNamed, REPAIRS } from '../support/sim/course.ts';
import { hasTmux, TmuxTerminal } from '../support/ui/tmux.ts';

if (!hasTmux) console.warn('SKIPPED: lessons on a real terminal. These tests need tmux: apt-get install tmux');

const NAME = '02-a-peer-joins';
const home = temporaryFolder();

describe.skipIf(!hasTmux)('a lesson on a terminal of 80 × 24', () => {
  it('takes a wrong choice and a second try at each stop, then the exercise, and opens the next lesson', async () => {
    const { stops, exercise, details } = lessonNamed(NAME);
    const sim = `XDG_STATE_HOME='${home}' '${process.execPath}' scripts/sim.mjs`;
    const command = `${sim} replay --lesson ${fileOf(NAME)} && ${sim} list | grep ✓`;
    const terminal = new TmuxTerminal({ columns: 80, rows: 24 }, command);
    const press = (key: string, ...texts: readonly string[]) => {
      terminal.press(key);
      return terminal.until((screen) => texts.every((text) => wordsOf(screen).includes(text)), texts.join(', '));
    };
    try {
      for (const [index, stop] of stops.entries()) {
        await terminal.until(new RegExp(`▸Lesson step ${index + 1} of`));
        if (stop.ask === null) {
          terminal.press('enter');
          continue;
        }
        const [right, wrong] = listChoices(stop.choices);
        const letterOf = (text: string) =>
          presentQuestion(stop, [])?.choices.find((each) => each.text === text)?.letter ?? '';
        await press('enter', 'Guess first.');
        await press(letterOf(choiceText(wrong)).toLowerCase(), `✗ No. ${wrong.because} Try again.`);
        await press(letterOf(choiceText(right)), '✓ Right.');
        terminal.press('enter');
      }
      await terminal.until(/▸Lesson the exercise/);
      await press('enter', 'Attempt 1');
      // The values of the setting come in turn.
      const { values, given = values[0] } = exercise?.change[0] ?? { values: [] };
      const [solution] = Object.values(REPAIRS[2].right[0]);
      const presses = (values.indexOf(solution) - values.indexOf(given) + values.length) % values.length;
      terminal.press(...Array<string>(presses).fill('a'));
      await press('enter', '✓ Solved.', `Next: ${details.next?.title}`);
      await press('enter', lessonNamed(details.next?.name ?? '').stops[0].title);
      terminal.press('q');
      expect(await terminal.left(0)).toContain(`${NAME} ✓`);
    } finally {
      terminal.close();
    }
  }, 300_000);
});

/** The whole screen, and then its right half as one line, because the lesson's sentences are wrapped there. */
function wordsOf(screen: string): string {
  const half = screen.split('\n').map((row) => row.slice(40));
  return `${screen}\n${half.join(' ').replace(/\s+/g, ' ')}`;
}
