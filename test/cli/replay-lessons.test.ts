/** Lessons and single recordings at their edges: mistakes of a draft, the keys of a reader, and what is told between stops. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { playLesson } from '../../cli/lesson/line-mode.ts';
import { loadPlayableRecording } from '../../cli/load/recording.ts';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';
import { answerTo } from './sessions.ts';
import { draft, PLAY, SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
const crashes = Array.from({ length: 12 }, (_, index) => ({
  at: `${100 * (index + 1)}ms`,
  crash: { nodes: 'greeter-1', restart: 'after 10ms' },
}));
const read = await writeCourse(folder, {
  restless: draft(
    'title: Restless',
    '  - { bookmark: Calm, at: 2s }\n',
    SCENARIO.replace(/script.*/s, `faults: ${JSON.stringify(crashes)}\nexpect: [{ all are up: sometimes }]\n`),
  ),
  wordy: draft('title: Wordy', `  - { bookmark: One, at: 1s, note: ${'x '.repeat(80)}}\n`),
  playful: draft('title: Playful', undefined, PLAY),
});

describe('a draft', () => {
  test.each([
    ['{ peers: [greeter-0, greeter-7], right: greeter-0 }', 'choices.peers.1'],
    ['[{ peer: greeter-7, because: It is far. }, { peer: greeter-0, right: true }]', 'choices.0.peer'],
  ])('with a stranger among the choices %s names the place', async (choices, path) => {
    const moments = `  - { bookmark: One, at: 1s, look: greeter-0, ask: Who?, choices: ${choices} }\n`;
    writeFiles(folder, { 'stranger.recording': draft('title: A', moments) });
    const { code, err } = await sim(['replay', 'stranger.recording', '--rewrite'], { env });
    expect([code, err]).toEqual([2, expect.stringContaining(`: moments.0.${path}: bookmark "One": no process has`)]);
  });

  test('with an exercise that cannot be run stays as it is', async () => {
    const text = draft('exercise: { task: Try., change: [{ key: config.patiense, values: [1ms, 1s] }] }');
    writeFiles(folder, { 'exercise.recording': text });
    expect(await answerTo('replay exercise.recording --rewrite', { env })).toMatchInlineSnapshot(`
      "! exercise.recording:4:43: lesson.exercise.change.0.key: found unknown key "patiense", expected one of: beat, patience, breaksAtBeat
      [exit 2]"
    `);
    expect(readFileSync(join(folder, 'exercise.recording'), 'utf8')).toBe(text);
  });

  test('of a changed run keeps the events of its bookmarks only as far as the run is the same', async () => {
    const second = read('lessons/second');
    const text = SCENARIO.replace('script: [', 'script: [{ at: 1700ms, greet: { node: greeter-1, target: 0 } }, ');
    writeFiles(folder, { 'moved.recording': recordingText({ ...second, scenario: { ...second.scenario, text } }) });
    await sim(['replay', 'moved.recording', '--rewrite'], { env });
    const { moments } = read('moved');
    expect(moments.map(({ us }) => us)).toEqual([1e6, 3e6]);
    expect(moments.map(({ event }, index) => Math.sign(event - second.moments[index].event))).toEqual([0, 1]);
  });
});

describe('a lesson without a reader', () => {
  test('counts the faults and the changes of properties that it does not name', async () => {
    expect(await answerTo('replay restless.recording --lesson', { env })).toMatchInlineSnapshot(`
      "Restless

          100ms  crash greeter-1, restart after 10ms (1 changed)
          100ms  all are up is violated: greeter-1 is missing
          110ms  all are up holds
          200ms  crash greeter-1, restart after 10ms (1 changed)
          200ms  all are up is violated: greeter-1 is missing
          210ms  all are up holds
          300ms  crash greeter-1, restart after 10ms (1 changed)
          300ms  all are up is violated: greeter-1 is missing
          310ms  all are up holds
          400ms  crash greeter-1, restart after 10ms (1 changed)
          400ms  all are up is violated: greeter-1 is missing
          410ms  all are up holds
          500ms  crash greeter-1, restart after 10ms (1 changed)
          600ms  crash greeter-1, restart after 10ms (1 changed)
          700ms  crash greeter-1, restart after 10ms (1 changed)
          800ms  crash greeter-1, restart after 10ms (1 changed)
          and 4 more faults, 16 more property changes

      Stop 1 of 1: Calm
      00:00:02.000000, after event 42
      The end of the lesson.
      [exit 0]"
    `);
  });

  test('takes the right answers, ends at its exercise, names the next lesson, and keeps no work', async () => {
    expect(await answerTo('replay lessons/second.recording --lesson', { env })).toMatchInlineSnapshot(`
      "Waiting

      Stop 1 of 2: A greeting
      00:00:01.000000, after event 4

        Soon one greets.

        It waits for a millisecond.

        Is that enough?
        A  Too long
        B  Enough
        C  Too short
        ✓ Right.

          1.5s  greet (target 1) at greeter-0 (1 changed)
          1.501s  greeter-0: greet 1, false negative: greeter-1 is there

      Stop 2 of 2: No answer
      00:00:03.000000, after event 19

        greeter-1: {starts: 1, beats: 3, heard: 4}

        Why?

      The exercise

        Get an answer.
        Goal: greetings correct: exactly 100% (with 1 seed)

        A  config.patience  [1ms] 5ms 1s
        B  nodes            [2] 3
      Next: The lesson extra
        npm run sim -- replay --lesson lessons/extra.recording
      [exit 0]"
    `);
    expect(existsSync(join(folder, 'peerscope'))).toBe(false);
  });

  test.each([
    [70, 69],
    [120, 99],
  ])('in %i columns has lines of %i', async (columns, longest) => {
    const args = ['replay', 'wordy.recording', '--lesson', '--no-color'];
    const { out } = await sim(args, { env, isTerminal: true, columns });
    expect(Math.max(...out.split('\n').map(({ length }) => length))).toBe(longest);
  });
});

describe('a reader', () => {
  async function afterTyping(lines: readonly string[]) {
    const left = [...lines];
    const { result } = await withShell(
      async (shell) => {
        const { recording, plan } = await loadPlayableRecording('lessons/second.recording', shell);
        const page = { palette: paletteFor(shell.out, false, {}), width: 80, write: () => {} };
        const keys = { ask: async () => left.shift() ?? null };
        return playLesson({ lesson: createLesson(recording, ''), recording, plan }, keys, page);
      },
      { env },
    );
    const { replay, state } = result;
    return [state.isOver ? 'exercise' : state.stop + 1, replay.simulation.nowUs / 1e6, left.length];
  }

  test.each([
    [
      [' Q ', '2'],
      [1, 1, 1],
    ],
    [['2'], [2, 3, 0]],
    [['002'], [2, 3, 0]],
    [
      ['2', ' Back '],
      [1, 1, 0],
    ],
    [
      ['2', '0'],
      [1, 1, 0],
    ],
    [
      ['2', '1234'],
      ['exercise', 4, 0],
    ],
    [
      ['3', '1'],
      [1, 1, 0],
    ],
    [
      ['3', 'p'],
      [2, 3, 0],
    ],
  ])('who types %j leaves the lesson and its run at the same place', async (lines, place) => {
    expect(await afterTyping(lines)).toEqual(place);
  });
});

describe('a replay', () => {
  test('tells its time once, unless it is quiet', async () => {
    const errOf = async (...options: string[]) => (await sim(['replay', 'wordy.recording', ...options], { env })).err;
    expect([await errOf(), await errOf('--quiet')]).toEqual([
      expect.stringMatching(/^4s of virtual time in .*\n$/),
      '',
    ]);
  });

  test('keeps its long lines under their beginnings', async () => {
    const wordy = read('wordy');
    const words = 'word '.repeat(17).trim();
    const moments = wordy.moments.map((moment) => ({ ...moment, title: words }));
    writeFiles(folder, {
      'long.recording': recordingText({ ...wordy, moments, sheet: { name: 'Ana', notes: words } }),
    });
    const lines = (await sim(['replay', 'long.recording', '--quiet'], { env })).out.split('\n');
    expect(lines.filter((line) => line.includes('word')).join('\n')).toMatchInlineSnapshot(`
      "  1s  [word word word word word word word word word word word word word word
            word word word]
      Handed in by Ana. word word word word word word word word word word word word
      word word word word word"
    `);
  });

  test.each(['--notes a', '--challenge a'])('refuses %s without a sheet', async (option) => {
    expect(await answerTo(`replay wordy.recording ${option}`, { env })).toBe(
      `! ${option.split(' ')[0]} works only with --hand-in\n[exit 2]`,
    );
  });
});

test('a lesson with questions is not handed in for a challenge of its scenario', async () => {
  expect(await answerTo('replay playful.recording --hand-in a.recording --name Ana --challenge Wait', { env })).toBe(
    '! --challenge: found "Wait", expected none: this run has no challenges\n[exit 2]',
  );
});
