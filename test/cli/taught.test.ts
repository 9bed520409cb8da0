/** Lessons for a reader at a plain terminal and in the dashboard, and the work that is kept. */
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough, Writable } from 'node:stream';
import { describe, expect, test, vi } from 'vitest';
import { openLineReader } from '../../cli/lesson/line-mode.ts';
import { loadProgress, saveProgress } from '../../cli/lesson/progress.ts';
import { runProgram } from '../../cli/program.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { createLesson } from '../../sim/lesson/lesson.ts';
import { NO_PROGRESS } from '../../sim/lesson/progress.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { inShell, temporaryFolder } from '../support/cli/fake-shell.ts';
import { withShell, writeFiles } from '../support/cli/outside.ts';
import { isLong } from '../support/long.ts';
import { greeters } from '../support/systems/greeters.ts';
import { onScreen } from './fake-screen.ts';
import { oddGreeters } from './odd-greeters.ts';
import { answerTo, shown } from './sessions.ts';
import { draft, SCENARIO, writeCourse } from './small-course.ts';

const folder = temporaryFolder();
const BUSY = SCENARIO.replace('nodes: 2', 'nodes: 12').replace(
  /script.*/s,
  `workload: [{ greet: { rate: 8/s } }]
faults: [{ at: 1s, leave: '4-11' }, { at: 2s, crash: { nodes: greeter-1, restart: after 200ms } }]
expect: [{ all are up: always }]
`.replace("'4-11'", `[${[4, 5, 6, 7, 8, 9, 10, 11].map((number) => `greeter-${number}`)}]`),
);
const read = await writeCourse(folder, {
  busy: draft('title: Busy', '  - { bookmark: Down, at: 2100ms, look: greeter-1 }\n', BUSY),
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

const stopsIn = (text: string) => text.match(/(?<=<heading>)(Stop \d|The e\w+)|Next: .*|\[exit.*/g);

describe('a reader', () => {
  test('answers, goes back and forth, solves the exercise, and comes to the next lessons', async () => {
    const stops = ['', 'back', '9', 'z', 'B', 'b', 'a b', 'c', '', 'previous', '2', 'my own words', 'p', '3'];
    const exercise = ['what', 'a 7s', 'a', 'b=3', '', 'b 2', '', 'A 1S', '', ''];
    const env = newHome();
    const text = await taught('lessons/first.recording', ['c', '', ...stops, ...exercise, ''], env);
    const lists = [await answerTo('list .', { env }), await answerTo('list .', { env: newHome() })];
    const heads = lists.map((list) => list.slice(0, list.indexOf('There is no scenario')));
    await expect([text, ...heads].join('\n\n')).toMatchFileSnapshot('transcripts/reader.txt');
  });

  test.each([
    [['QUIT', 'a'], ['Stop 1']],
    [
      ['2', '0', 'q'],
      ['Stop 1', 'Stop 2', 'Stop 1'],
    ],
    [
      ['3', 'p'],
      ['Stop 1', 'The exercise', 'Stop 2'],
    ],
  ])('who types %j sees %j', async (lines, stops) => {
    expect(stopsIn(await taught('lessons/second.recording', lines))).toEqual([...stops, '[exit 0]']);
  });

  test('who has answered all questions goes on at the exercise the next time', async () => {
    const env = newHome();
    await taught('lessons/second.recording', ['c'], env);
    expect(stopsIn(await taught('lessons/second.recording', [], env))?.[0]).toBe('The exercise');
  });

  test('is told the next lesson, unless it opens', async () => {
    expect(stopsIn(await taught('lessons/second.recording', ['3', 'q']))).toEqual([
      'Stop 1',
      'The exercise',
      'Next: The lesson extra',
      '[exit 0]',
    ]);
    expect(stopsIn(await taught('lessons/first.recording', ['c', ''], newHome(), '--at', '1s'))).toEqual([
      'Stop 1',
      'Next: The lesson second',
      '[exit 0]',
    ]);
  });

  test('of a sheet gets no next lesson, and no work is kept', async () => {
    const env = newHome();
    expect(stopsIn(await taught('lessons/sheet.rec', ['c', ''], env))).toEqual(['Stop 1', '[exit 0]']);
    expect(existsSync(join(env.XDG_STATE_HOME, 'peerscope'))).toBe(false);
  });

  test('comes no further than the run is the same', async () => {
    expect(stopsIn(await taught('lessons/changed.rec', ['c', '', '']))).toEqual(['Stop 1', '[exit 3]']);
    expect(stopsIn(await taught('lessons/changed.rec', ['3']))).toEqual(['Stop 1', 'The exercise', '[exit 3]']);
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
  expect(await answerTo('replay busy.recording --lesson', setting)).toMatchInlineSnapshot(`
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
    <dim>        greeter-11 (8 changed)</>
    <bad>    1s  all are up is violated: greeter-4 is missing</>
    <dim>    2s  crash greeter-1, restart after 200ms (1 changed)</>
    <dim>    and 6 more failed operations, 4 more notes</>

    <heading>Stop 1 of 1: Down</>
    <dim>00:00:02.100000, after event 212</>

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

test('a stop shows 600 characters of a state', async () => {
  const systems = oddGreeters(() => undefined, { describe: { ...greeters.describe, state: () => 'x'.repeat(601) } });
  const text = await answerTo('replay lessons/extra.recording --lesson', { env: { INIT_CWD: folder }, systems });
  expect(text).toContain(`\n  greeter-1: ${'x'.repeat(600)}…\n`);
});

test('a replay counts the verdicts that earlier versions gave otherwise', async () => {
  const verdict = (...args: Parameters<typeof greeters.judge.verdict>) => ({
    ...greeters.judge.verdict(...args),
    verdict: 'in vain',
    formerly: 'false negative',
  });
  const judge = { ...greeters.judge, verdict };
  const setting = { env: { INIT_CWD: folder }, systems: oddGreeters(() => undefined, { judge }) };
  expect(await answerTo('replay plain.recording --quiet', setting)).toContain(
    '\nVerdicts that earlier versions gave otherwise: 1 false negative → in vain.\n',
  );
});

test.runIf(isLong)('recordings and lessons in the dashboard', async () => {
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
  await expect(answers.join('\n')).toMatchFileSnapshot('transcripts/replayed-live.txt');
});

describe('the work on lessons', () => {
  const [one, other] = [first, second].map((recording) => createLesson(recording, ''));
  const work = { ...NO_PROGRESS, answers: { 0: ['Enough'] } };
  const keep = (env: Record<string, string>, lesson = one, kept: typeof NO_PROGRESS = work) =>
    withShell((shell) => saveProgress(lesson, kept, shell), { env });

  test.each([
    [['XDG_STATE_HOME', 'LOCALAPPDATA', 'HOME'], 'XDG_STATE_HOME'],
    [['LOCALAPPDATA', 'HOME'], 'LOCALAPPDATA'],
    [['HOME'], 'HOME/.local/state'],
  ])('with %j is in %s', async (names, place) => {
    const home = newHome().XDG_STATE_HOME;
    const env = Object.fromEntries(names.map((name) => [name, join(home, name)]));
    for (const lesson of [one, other]) await keep(env, lesson);
    expect(readFileSync(join(home, place, 'peerscope/lessons.json'), 'utf8')).toBe(
      `${JSON.stringify({ [one.id]: work, [other.id]: work })}\n`,
    );
  });

  test('is not written without a home, or without a change', async () => {
    const env = newHome();
    await keep(env, one, NO_PROGRESS);
    expect([(await keep({})).err, existsSync(join(env.XDG_STATE_HOME, 'peerscope'))]).toEqual(['', false]);
  });

  test.each(['"a text"', 'null', '{'])('replaces a file with %s', async (text) => {
    const env = newHome();
    writeFiles(env.XDG_STATE_HOME, { 'peerscope/lessons.json': text });
    expect(loadProgress(one, env)).toEqual(NO_PROGRESS);
    await keep(env);
    const kept = readFileSync(join(env.XDG_STATE_HOME, 'peerscope/lessons.json'), 'utf8');
    expect(JSON.parse(kept)).toEqual({ [one.id]: work });
  });

  test('that cannot be written is told', async () => {
    const env = newHome();
    writeFiles(env.XDG_STATE_HOME, { peerscope: '' });
    expect((await keep(env)).err).toBe(
      `${env.XDG_STATE_HOME}/peerscope/lessons.json: your answers are not kept: a file with this name exists now\n`,
    );
  });
});
