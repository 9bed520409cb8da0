/** The lessons that ship: whole, with stops enough, and played from beginning to end, also on a pseudo-terminal. */
import { spawn, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { playLesson } from '../../../cli/lesson/line-mode.ts';
import { createLesson } from '../../../player/lesson/lesson.ts';
import { systems } from '../../../protocols/registry.ts';
import { listChoices } from '../../../sim/recording/lesson/question.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import { bookmarksOf } from '../../../sim/recording/recording.ts';
import { parseHeader } from '../../../sim/scenario/syntax/header.ts';
import { sim } from '../../extensions/support/shell.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { loadText } from '../../support/load-text.ts';
import { solveByHand } from '../../support/sim/chord-homework.ts';
import { COURSE } from '../../support/sim/course.ts';
import { withFamousSystems } from '../../support/sim/famous.ts';
import { planOfRecording } from '../../support/sim/recordings.ts';

const FOLDER = new URL('../../../scenarios/lessons/', import.meta.url);
/** Those outside the course. `course.test.ts` has the others, and `instance.test.ts` the homework. */
const files = readdirSync(FOLDER)
  .filter((file) => !/^\d|homework/.test(file))
  .sort();
const RING = 'chord-broken-ring.recording';
const recordingOf = (file: string) => readRecording(readFileSync(new URL(file, FOLDER)), file);

/** Answers in turn, then enter for ever. */
function reader(answers: readonly (string | null)[] = []) {
  const left = [...answers];
  const prompts: string[] = [];
  const ask = async (prompt: string) => {
    prompts.push(prompt);
    return left.length > 0 ? (left.shift() ?? null) : '';
  };
  return { ask, prompts };
}

async function played(file: string, answers: readonly (string | null)[] = []) {
  const recording = recordingOf(file);
  const { shows } = parseHeader(recording.scenario.text);
  const text: string[] = [];
  const plain = (each: string) => each;
  const palette = { heading: plain, good: plain, bad: plain, warning: plain, dim: plain };
  const keys = reader(answers);
  const page = { write: (each: string) => void text.push(each), palette, width: 80 };
  const loaded = loadText(recording.scenario.text);
  const taught = { lesson: createLesson(recording, shows ?? file, loaded.plan.system), recording, ...loaded };
  const { replay } = await playLesson(taught, keys, page);
  return { replay, text: text.join(''), prompts: keys.prompts };
}

const SHIPPED = ['scenarios', 'docs/examples'].flatMap((folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.recording'))
    .map((file) => `${folder}/${file}`),
);

// The exit code would not tell: a recording of an earlier release also plays if its run differs.
test.each(SHIPPED)('%s is the same run as it was recorded', async (file) => {
  const { out } = await sim(['replay', file, '--json'], {
    systems: withFamousSystems,
    env: { INIT_CWD: process.cwd() },
  });
  const report = JSON.parse(out);
  for (const part of report.parts ?? [report]) expect(part.same).toBe(true);
});

describe('the lessons', () => {
  test.each(files)('%s: shows a flaw', (file) => {
    const expected = planOfRecording(recordingOf(file)).expect.map(({ requirement }) => requirement.kind);
    expect(expected).toContain('violated');
  });

  test.each(files)('%s: has four to seven short stops, and a question at half of them', (file) => {
    const recording = recordingOf(file);
    const stops = bookmarksOf(recording);
    expect(stops.length).toBeGreaterThanOrEqual(4);
    expect(stops.length).toBeLessThanOrEqual(7);
    for (const { title, note, ask } of stops.filter(({ title }) => title !== 'Summary')) {
      expect(title).not.toBe('');
      expect(`${note} ${ask ?? ''}`.trim().split(/\s+/).length, title).toBeLessThanOrEqual(50);
    }
    expect(stops.filter(({ ask }) => ask !== null).length).toBeGreaterThanOrEqual(stops.length / 2);
    expect(recording.ended.how).toBe('complete');
  });

  test.each(files)('%s: goes from stop to stop to its end, as it was recorded', async (file) => {
    const { replay, text, prompts } = await played(file);
    const stops = bookmarksOf(recordingOf(file));
    expect(replay.divergence).toBeNull();
    expect(replay.finished).toBe(true);
    expect([...text.matchAll(/^Step (\d+) of \d+: (.*)$/gm)].map(([, , title]) => title)).toEqual(
      stops.map(({ title }) => title),
    );
    expect(text.endsWith('The end of the lesson.\n')).toBe(true);
    expect(prompts.length).toBe(stops.length);
    // The process that a stop looks at is shown.
    for (const { choices } of stops)
      for (const { peer = '' } of listChoices(choices)) expect(replay.simulation.world.named(peer)).toBeDefined();
    for (const { look } of stops)
      if (look !== null) expect(text).toMatch(new RegExp(`^ {2}${look}( \\(\\w+\\))?: \\{`, 'm'));
  });

  test('are the first in a list of scenarios, each with one line: the course in its order, then the extra ones', async () => {
    const { out } = await sim(['list'], { systems, env: { INIT_CWD: process.cwd() } });
    const [[heading, command, ...course], extras] = out.split('\n\n').map((part) => part.split('\n'));
    const first = (line: string) => line.trim().split(' ')[0];
    expect(heading).toBe('Lessons');
    expect(command.trim()).toBe(`npm run sim -- replay --lesson scenarios/lessons/${COURSE[0]}.recording`);
    expect(course.map(first)).toEqual(COURSE.slice(0, 10));
    expect(extras.map(first)).toEqual(['Extra', 'chord-broken-ring', 'chord-homework', 'gossip-zombie']);
    for (const line of [...course, ...extras]) expect(line.length).toBeLessThanOrEqual(80);
  });

  test('take answers by their letters, give a reason and a second try, and end with the exercise', async () => {
    const answers = ['', 'a', 'z', 'c', '', '7', '', 'a 2s', '', 'a', '', 'a 1s', '', ''];
    const { text, prompts } = await played('02-a-peer-joins.recording', answers);
    const words = text.replace(/\s+/g, ' ');
    expect(prompts[0]).toBe('[a b c] choose  [p] previous  [q] quit > ');
    expect(words).toContain(
      'Guess first. Then the run goes on. ✗ No. It takes over its keys when it joins. Try again. There is no "z" here. ✓ Right.',
    );
    expect(words).toMatch(
      /Attempt 1: the goal is reached in 1 of 5 runs.*Attempt 2: .* 3 of 5.*Attempt 3: .*Hint: .*Attempt 4: .*✓ Solved/,
    );
    expect(words.match(/Hint:/g)).toHaveLength(1);
    expect(prompts.at(-1)).toContain('[enter] next lesson');
  });

  test('take typed answers', async () => {
    const [[owner], [fingers], [route]] = Object.values(solveByHand('1'));
    const { text } = await played('chord-homework.recording', ['64', owner, '', '1 2', fingers, '', route]);
    expect(text.match(/[✓✗] \w+/g)).toEqual(['✗ No', '✓ Right', '✓ Right', '✓ Right']);
  });

  test('are printed with their answers if there is no reader', async () => {
    const { out, code } = await sim(['replay', '--lesson', `scenarios/lessons/${COURSE[0]}.recording`], {
      systems,
      env: { INIT_CWD: process.cwd() },
    });
    expect(code).toBe(0);
    expect(out.match(/^ {2}Answer: [A-Z] /gm)?.length).toBe(6);
    expect(out).toMatch(/The exercise.*Next: A peer joins\n.*--lesson scenarios.lessons.02-a-peer-joins.recording\n$/s);
  });

  test('tell of the split ring at the first step that follows it, whose headline shows it', async () => {
    const { text } = await played(RING);
    const [, after] = text.replace(/\s+/g, ' ').split('8s "at most one ring" is violated');
    expect(after).toMatch(/^[^.]*Step 4 of .*already split the ring.*Step 5 of .*violated since the second crash/);
  });

  test('can go back, and quit', async () => {
    const { text, replay } = await played(RING, ['', 'p', 'p', 'q']);
    const headings = [...text.matchAll(/^Step (\d+)/gm)].map(([, stop]) => Number(stop));
    expect(headings).toEqual([1, 2, 1]);
    expect(replay.finished).toBe(false);
  });

  test('can go to a step by number', async () => {
    const { text } = await played(RING, ['4', '2', null]);
    expect([...text.matchAll(/^Step (\d+)/gm)].map(([, stop]) => Number(stop))).toEqual([1, 4, 2]);
  });
});

const hasScript = process.platform === 'linux' && spawnSync('script', ['--version']).status === 0;
if (!hasScript) console.warn('SKIPPED: lessons on a pseudo-terminal. These tests need script (util-linux)');

describe.skipIf(!hasScript)('on a pseudo-terminal', () => {
  const home = temporaryFolder();

  test('a lesson goes on with enter', async () => {
    const command = `'${process.execPath}' scripts/sim.mjs replay --no-tui --lesson scenarios/lessons/${RING}`;
    const child = spawn('script', ['-qec', command, '/dev/null'], {
      env: { ...process.env, TERM: 'xterm', COLUMNS: '100', XDG_STATE_HOME: home },
    });
    let screen = '';
    let pressed = 0;
    child.stdout.setEncoding('utf8').on('data', (text: string) => {
      screen += text;
      // One enter for each prompt, as a reader would.
      const prompts = screen.split('[q] quit > ').length - 1;
      for (; pressed < prompts; pressed++) child.stdin.write('\r');
    });
    const code = await new Promise((resolve) => child.on('close', resolve));
    const stops = bookmarksOf(recordingOf(RING));
    expect(code).toBe(0);
    stops.forEach(({ title }, index) => {
      expect(screen).toContain(`Step ${index + 1} of ${stops.length}: ${title}`);
    });
    expect(screen).toContain('The end of the lesson.');
    expect(pressed).toBe(stops.length);
  });
});
