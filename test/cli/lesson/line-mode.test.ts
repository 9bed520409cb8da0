import { existsSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { describe, expect, test, vi } from 'vitest';
import { openLineReader, playLesson } from '../../../cli/lesson/line-mode.ts';
import { loadProgress } from '../../../cli/lesson/progress.ts';
import { runProgram } from '../../../cli/program.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { loadPlayableRecording } from '../../../loader/recording.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { NO_PROGRESS } from '../../../sim/recording/lesson/progress.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { inShell, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../../support/cli/outside.ts';
import { draft, SCENARIO, writeCourse } from '../../support/cli/small-course.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { RELAY_SCENARIO } from '../../support/ui/panel-props.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf, shown } from '../sessions.ts';

const folder = temporaryFolder();
const BUSY = SCENARIO.replace('nodes: 2', 'nodes: 12').replace(
  /script.*/s,
  `workload: [{ greet: { rate: 8/s } }]
faults: [{ at: 1s, leave: '4-11' }, { at: 2s, crash: { nodes: greeter-1, restart: after 200ms } }]
expect: [{ all are up: always }]
`.replace("'4-11'", `[${[4, 5, 6, 7, 8, 9, 10, 11].map((number) => `greeter-${number}`)}]`),
);
const TABLE = ['peer  finger', '8     14', '  14  21'];
const read = await writeCourse(folder, {
  table: draft('title: Table', `  - { bookmark: Fingers, at: 1s, note: ${JSON.stringify(TABLE.join('\n'))} }\n`),
  busy: draft('title: Busy', '  - { bookmark: Down, at: 2100ms, look: greeter-1 }\n', BUSY),
});
const [first, second] = ['first', 'second'].map((name) => read(`lessons/${name}`));
const otherScenario = { ...second.scenario, text: SCENARIO.replace('1500ms', '2s') };
writeFiles(folder, {
  'lessons/changed.rec': recordingText({ ...second, scenario: otherScenario }),
  'lessons/sheet.rec': recordingText({ ...first, sheet: { name: 'Ana', notes: 'Easy.', work: NO_PROGRESS } }),
});

const newHome = () => ({ INIT_CWD: folder, XDG_STATE_HOME: mkdtempSync(join(folder, 'home-')) });

/** A reader types one line at each prompt, and then ends the input. */
function seatReader({ out }: Pick<Shell, 'out'>, lines: readonly string[]) {
  const left = [...lines];
  const stdin = Object.assign(new PassThrough(), { isTTY: true });
  const write = (prompt: Buffer, _: unknown, written: () => void) => {
    const line = left.shift();
    out.write(`${prompt}${line ?? '^D'}\n`);
    if (line === undefined) stdin.end();
    else setImmediate(() => stdin.write(`${line}\n`));
    written();
  };
  const stdout = new Writable({ write });
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(stdin as never);
  vi.spyOn(process, 'stdout', 'get').mockReturnValue(stdout as never);
  return { stdin, stdout };
}

async function taught(file: string, lines: readonly string[], env = newHome(), ...options: readonly string[]) {
  const args = ['replay', file, '--lesson', '--no-tui', ...options];
  const run = (shell: Shell) => runProgram(args, { ...shell, terminal: seatReader(shell, lines) as never });
  return shown(await inShell(run, { env, isTerminal: true }));
}

const stopsIn = (text: string) => text.match(/(?<=<heading>)(Step \d|The e\w+)|Next: .*|\[exit.*/g);

describe('a reader', () => {
  test('answers, goes back and forth, solves the exercise, and comes to the next lessons', async () => {
    const stops = ['', 'back', '', '9', 'z', 'B', 'b', 'a b', 'c', '', 'previous', '2', 'my own words', 'p', '3'];
    const exercise = ['what', 'a 7s', 'a', 'b=3', '', 'b 2', '', 'A 1S', '', ''];
    const env = newHome();
    const text = await taught('lessons/first.recording', ['back', 'c', '', ...stops, ...exercise, ''], env);
    const lists = [await outputOf('list .', { env }), await outputOf('list .', { env: newHome() })];
    const heads = lists.map((list) => list.slice(0, list.indexOf('There is no scenario')));
    await expect([text, ...heads].join('\n\n')).toMatchFileSnapshot('testdata/reader.txt');
  });

  test('who has answered all questions goes on at the exercise the next time', async () => {
    const env = newHome();
    await taught('lessons/second.recording', ['c'], env);
    expect(stopsIn(await taught('lessons/second.recording', [], env))?.[0]).toBe('The exercise');
  });

  test('who starts a later part again begins at the first, without the answers of any part', async () => {
    const env = newHome();
    const text = await taught('lessons/first.recording', ['c', '', 'c', '0', 'q'], env);
    expect(stopsIn(text)).toEqual(['Step 1', 'Step 1', 'Step 1', '[exit 0]']);
    for (const part of [first, second]) expect(loadProgress(createLesson(part, ''), env)).toEqual(NO_PROGRESS);
  });

  test('is told the next lesson, unless it opens', async () => {
    expect(stopsIn(await taught('lessons/second.recording', ['3', 'q']))).toEqual([
      'Step 1',
      'The exercise',
      'Next: The lesson extra',
      '[exit 0]',
    ]);
    expect(stopsIn(await taught('lessons/first.recording', ['c', ''], newHome(), '--at', '1s'))).toEqual([
      'Step 1',
      'Next: The lesson second',
      '[exit 0]',
    ]);
  });

  test('of a sheet gets no next lesson, and no work is kept', async () => {
    const env = newHome();
    expect(stopsIn(await taught('lessons/sheet.rec', ['c', ''], env))).toEqual(['Step 1', '[exit 0]']);
    expect(existsSync(join(env.XDG_STATE_HOME, 'peerscope'))).toBe(false);
  });

  test('comes no further than the run is the same', async () => {
    expect(stopsIn(await taught('lessons/changed.rec', ['c', '', '']))).toEqual(['Step 1', '[exit 3]']);
    expect(stopsIn(await taught('lessons/changed.rec', ['3']))).toEqual(['Step 1', 'The exercise', '[exit 3]']);
  });

  test('needs a terminal at both ends, and gets it back', async () => {
    const out = { write: () => {}, isTerminal: true, columns: 80 };
    const { stdin } = seatReader({ out }, []);
    expect(openLineReader({ out: { ...out, isTerminal: false } })).toBeNull();
    openLineReader({ out })?.close();
    expect(stdin.isPaused()).toBe(true);
    stdin.isTTY = false;
    expect(openLineReader({ out })).toBeNull();
  });
});

test('a lesson tells some events between its stops, and counts the others', async () => {
  const setting = { env: { INIT_CWD: folder }, isTerminal: true, columns: 120 };
  expect(await outputOf('replay busy.recording --lesson', setting)).toMatchInlineSnapshot(`
    "<heading>Busy</>

    <bad>    276.652ms  greeter-7: greet 8, false negative: greeter-8 is there</>
    <bad>    336.339ms  greeter-5: greet 9, false negative: greeter-9 is there</>
    <bad>    371.751ms  greeter-5: greet 9, false negative: greeter-9 is there</>
    <bad>    617.523ms  greeter-7: greet 0, false negative: greeter-0 is there</>
    <dim>    1s  greeter-4: farewell</>
    <dim>    1s  greeter-5: farewell</>
    <dim>    1s  greeter-6: farewell</>
    <dim>    1s  greeter-7: farewell</>
    <dim>    1s  leave greeter-4, greeter-5, greeter-6, greeter-7, greeter-8, greeter-9, greeter-10,</>
    <dim>        greeter-11 (8 affected)</>
    <bad>    1s  "all are up" is violated: greeter-4 is missing</>
    <dim>    2s  crash greeter-1, restart after 200ms</>
    <dim>    and 6 more failed operations, 4 more log messages</>

    <heading>Step 1 of 1: Down</>
    <dim>Simulated time: 2.1s</>

    <dim>  greeter-1 (down): {starts: 1, beats: 1, heard: 12}</>

    <bad>    2.378s  greeter-1: greet 9, in vain: greeter-9 was not there</>
    <bad>    2.671s  greeter-0: greet 10, in vain: greeter-10 was not there</>
    <bad>    2.691s  greeter-1: greet 9, in vain: greeter-9 was not there</>
    <bad>    2.771s  greeter-2: greet 1, false negative: greeter-1 is there</>
    <dim>    and 12 more failed operations</>
    <heading>The end of the lesson.
    </>[exit 0]"
  `);
});

test('a table in a note keeps its columns', async () => {
  const text = await outputOf('replay table.recording --lesson', { env: { INIT_CWD: folder } });
  expect(text).toContain(TABLE.map((row) => `  ${row}\n`).join(''));
});

test('a stop shows 600 characters of a state', async () => {
  const systems = customGreeters(() => undefined, { describe: { ...greeters.describe, state: () => 'x'.repeat(601) } });
  const text = await outputOf('replay lessons/extra.recording --lesson', { env: { INIT_CWD: folder }, systems });
  expect(text).toContain(`\n  greeter-1: ${'x'.repeat(600)}…\n`);
});

describe('a short course', async () => {
  const env = { INIT_CWD: folder, XDG_STATE_HOME: folder };
  await writeCourse(folder, {
    wordy: draft('title: Wordy', `  - { bookmark: One, at: 1s, note: ${'x '.repeat(80)}}\n`),
  });

  describe('a lesson without a reader', () => {
    test('takes the right answers, ends at its exercise, names the next lesson, and keeps no work', async () => {
      expect(await outputOf('replay lessons/second.recording --lesson', { env })).toMatchInlineSnapshot(`
        "Waiting

        Step 1 of 2: A greeting
        Simulated time: 1s

          Soon one greets.

          It waits for a millisecond.

          Is that enough?
          A  Too long
          B  Enough
          C  Too short

          Answer: C (Too short)

            1.5s  greet (target 1) at greeter-0
            1.501s  greeter-0: greet 1, false negative: greeter-1 is there

        Step 2 of 2: No answer
        Simulated time: 3s

          greeter-1: {starts: 1, beats: 3, heard: 4}

          Why?

        The exercise

          Get an answer.
          Goal (1 seed): The share of correct greetings must be 100%.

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
          return playLesson(
            { lesson: createLesson(recording, ''), recording, plan, scenario: RELAY_SCENARIO },
            keys,
            page,
          );
        },
        { env },
      );
      const { replay, state } = result;
      return {
        at: state.isOver ? 'exercise' : state.stop + 1,
        seconds: replay.simulation.nowUs / 1e6,
        unread: left.length,
      };
    }

    test.each([
      [' Q |2', { at: 1, seconds: 1, unread: 1 }],
      ['QUIT|a', { at: 1, unread: 1 }],
      ['002', { at: 2, seconds: 3 }],
      ['2| Back ', { at: 1, seconds: 1 }],
      ['2|0', { at: 1, seconds: 1 }],
      ['2|1234', { at: 'exercise', seconds: 4 }],
      ['3|1', { at: 1, seconds: 1 }],
      ['3|p', { at: 2, seconds: 3 }],
    ])('who types the lines %j leaves the lesson and its run at the same place', async (lines, place) => {
      expect(await afterTyping(lines.split('|'))).toMatchObject(place);
    });
  });
});
