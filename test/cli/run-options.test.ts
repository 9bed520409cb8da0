/** What options of `run` change: the progress, the files, what is kept of a run, and the lines of several runs. */
import fs, { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { Outputs } from '../../cli/files/outputs.ts';
import { runProgram } from '../../cli/program.ts';
import { transcriptChoice } from '../../cli/run/answers.ts';
import { dashboardFiles } from '../../cli/run/dashboard-files.ts';
import { drive } from '../../cli/run/drive.ts';
import { Simulation } from '../../sim/index.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { Recorder } from '../../sim/recording/recorder.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../support/cli/fake-shell.ts';
import { failing, replace, withShell, writeFiles } from '../support/cli/outside.ts';
import { isLong } from '../support/long.ts';
import { GOSSIP, originOf, planFrom } from '../support/sim/recordings.ts';
import { oddGreeters } from './odd-greeters.ts';
import { answerTo } from './sessions.ts';

const env = { INIT_CWD: temporaryFolder() };
const at = (name: string) => join(env.INIT_CWD, name);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nexpect: [{ all are up: always }]\n';
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'long.yaml': FEW.replace('3s', '4m'),
  'wordy.yaml': `${FEW}faults: [{ at: 1s, crash: greeter-1 }]\n`,
});
const ON_TERMINAL = { env, isTerminal: true, tickMs: 100 };
const progressOf = async (line: string, setting: Setting = ON_TERMINAL) =>
  (await sim(line.split(' '), setting)).err.replaceAll('\r\u001b[K', '<cleared>').replace(/\r.*?\[K/g, '<drawn>');

test.each([
  [{}, { answers: 'some', only: [] }],
  [{ who: 'ana, bob' }, { answers: 'all', only: ['ana', 'bob'] }],
  [{ who: 'ana' }, { answers: 'all', only: ['ana'] }],
  [{ who: 'ana', answers: 'wrong' } as const, { answers: 'wrong', only: ['ana'] }],
])('the answers for %j', (options, choice) => {
  expect(transcriptChoice(options)).toEqual(choice);
});

test('a name that no process can get is refused before the run, and one that none got after it', async () => {
  const turnsUntilRefused = async (...options: string[]) => {
    const turn = vi.fn(async () => {});
    const args = ['few.yaml', '--quiet', '--who', 'a stranger', ...options];
    const { err } = await inShell((shell) => runProgram(args, { ...shell, turn }), { env });
    expect(err).toBe('--who: found "a stranger", expected the name of a process, such as greeter-0\n');
    return turn.mock.calls.length;
  };
  expect([await turnsUntilRefused(), await turnsUntilRefused('--set', 'churn={ joins: 1/s }')]).toEqual([0, 1]);
});

test.each([
  ['--strict', ['strict=true']],
  ['--strict --set nodes=3', ['nodes=3', 'strict=true']],
  ['--set nodes=3', ['nodes=3']],
])('%s edits the scenario', async (options, overrides) => {
  const { out } = await sim(`few.yaml --json ${options}`.split(' '), { env });
  expect(JSON.parse(out).scenario.overrides).toEqual(overrides);
});

test.each(['--json', '--quiet', '--junit a.xml'])('%s needs a scenario', async (option) => {
  expect(await answerTo(option, { env })).toBe('! Which scenario?\n!   hint: npm run sim -- list shows them\n[exit 2]');
});

describe('progress', () => {
  test.each([
    ['long.yaml', /^(<drawn>)+<cleared>4m of virtual time in [^\n]*\n$/],
    ['long.yaml --log', /^$/],
    ['long.yaml few.yaml', /^(<drawn>)+<cleared>$/],
    ['long.yaml few.yaml --quiet', /^$/],
  ])('of %s', async (line, shown) => {
    expect(await progressOf(line)).toMatch(shown);
  });

  test('is removed before the message of an error', async () => {
    let turns = 0;
    const turn = async () => {
      if (++turns === 2) throw new Error('a bug');
    };
    const { code, err } = await inShell((shell) => runProgram(['long.yaml'], { ...shell, turn }), ON_TERMINAL);
    expect([code, err.split('\r').at(-1)]).toEqual([70, expect.stringContaining('\u001b[KThis is a bug')]);
    expect(err.split('\r').at(-1)?.indexOf('This is a bug')).toBe(3);
  });
});

test('a quick batch makes the next one up to four times as large, and a slow one makes it smaller', async () => {
  const batchesAt = async (tickMs: number) => {
    const batches: number[] = [];
    const runUntil = (_: number, batch: number) => (batches.push(batch) < 2 ? batch : 0);
    await withShell((shell) => drive({ runUntil } as Simulation, { limitUs: 1, onTick: () => {}, file: '' }, shell), {
      tickMs,
    });
    return batches[1];
  };
  expect([await batchesAt(1), await batchesAt(7.5), await batchesAt(8), await batchesAt(60)]).toEqual([
    4_000, 4_000, 3_750, 500,
  ]);
});

describe('a recording', () => {
  test.each([
    ['few.yaml', undefined, 'complete'],
    ['few.yaml --until 1s', undefined, 'stopped'],
    ['long.yaml', { name: 'SIGINT', afterTurns: 1 } as const, 'interrupted'],
  ])('of %s with the signal %j is %s', async (line, signal, how) => {
    await answerTo(`${line} --quiet --force --record a.recording`, signal === undefined ? { env } : { env, signal });
    expect(readRecording(readFileSync(at('a.recording')), '').ended.how).toBe(how);
  });

  test('of the dashboard may replace a file, and is listed if it is incomplete', async () => {
    writeFiles(env.INIT_CWD, { 'old.recording': '' });
    const recording = new Recorder(new Simulation(planFrom(GOSSIP)), originOf(GOSSIP)).recording('stopped');
    await withShell(
      (shell) => {
        const filesFor = (record?: string) =>
          dashboardFiles(originOf(GOSSIP), record, null, new Outputs({}, {}, shell), shell);
        expect([filesFor().recordings.record, filesFor('mine').recordings.record]).toEqual([null, 'mine']);
        const { recordings, incomplete } = filesFor();
        const file = recordings.open('old.recording', true);
        file?.write(recording);
        expect(readRecording(readFileSync(at('old.recording')), '').ended).toEqual(recording.ended);
        replace(fs, 'writeFileSync', () => failing('ENOSPC'));
        (file as unknown as { attempt(again: typeof recording): void }).attempt(recording);
        expect(incomplete()).toMatchObject([{ file: 'old.recording', why: 'no space left on the device' }]);
      },
      { env },
    );
  });
});

test.each([
  ['--trace a --record a', '--record: a is the trace of this run'],
  ['--record a --page a', '--page: a is the recording of this run'],
  ['--page a --histogram a', '--histogram: a is the page of this run'],
  ['--histogram a --gauges a', '--gauges: a is the table of histograms of this run'],
  ['--force --trace few.yaml', '--trace: few.yaml is the scenario itself'],
])('%s is refused', async (options, message) => {
  expect(await answerTo(`few.yaml ${options}`, { env })).toBe(`! ${message}\n[exit 2]`);
});

describe('a run with many questions', () => {
  const BUSY = ['few.yaml', '--quiet', '--set', 'workload=[{ greet: { rate: 100/s } }]'];

  test('keeps them all for a table of requests, and for a report with all answers', async () => {
    const { out } = await sim([...BUSY, '--json', '--requests', 'requests.csv'], { env });
    const [{ begun }] = JSON.parse(out).operations;
    expect(begun).toBeGreaterThan(250);
    expect(readFileSync(at('requests.csv'), 'utf8').trimEnd().split('\n')).toHaveLength(1 + begun);
    const { transcript } = JSON.parse((await sim([...BUSY, '--json', '--answers', 'all'], { env })).out);
    expect([transcript.lines.length, transcript.leftOut]).toEqual([begun, 0]);
  });
});

test.runIf(isLong)('who quits the dashboard fails on what is open only at the limit of the run', async () => {
  writeFiles(env.INIT_CWD, { quit: 'at 1s\nq\n' });
  const codeOf = async (until: string) =>
    (await sim(['few.yaml', '--keys', 'quit', '--cast', 'a.cast', '--force', '--until', until], { env })).code;
  expect([await codeOf('2s'), await codeOf('1s')]).toEqual([0, 1]);
});

describe('several runs', () => {
  test('count those that are undecided, and have the worst exit code', async () => {
    expect(await answerTo('few.yaml wordy.yaml few.yaml --until 2s --quiet', { env })).toMatchInlineSnapshot(`
      "few.yaml: 0 of 1 expectations hold, 1 is open.
        OPEN    all are up: always (few.yaml:4)
                held so far; the run ended early, at 2s
      wordy.yaml: 0 of 1 expectations hold, 1 failed.
        FAILED  all are up: always (wordy.yaml:4)
                false at 1s: greeter-1 is missing
      few.yaml: 0 of 1 expectations hold, 1 is open.
        OPEN    all are up: always (few.yaml:4)
                held so far; the run ended early, at 2s
      3 scenarios: 1 failed, 2 undecided.
      [exit 1]"
    `);
  });

  test('have 100 columns in a log, and those of the terminal on one', async () => {
    const check = () => ({ message: 'x '.repeat(100), processes: [] });
    const systems = oddGreeters(() => undefined, { properties: { 'all are up': { description: 'A test.', check } } });
    const widthOf = async (setting: Setting) => {
      const { out } = await sim(['few.yaml', 'few.yaml', '--quiet', '--no-color'], { env, systems, ...setting });
      return Math.max(...out.split('\n').map(({ length }) => length));
    };
    // Each word takes two columns, and a line ends with a letter.
    const widths = [await widthOf({ columns: 50 }), await widthOf({ columns: 150, isTerminal: true })];
    expect(widths.map((width) => width + (width % 2))).toEqual([100, 150]);
  });

  test.each(['', '--details'])('with "%s" have their seconds in the test report', async (options) => {
    let nowMs = 7_000;
    const turn = async () => {
      nowMs += 2_500;
    };
    const args = `few.yaml --quiet --force --junit a.xml ${options}`.trim().split(' ');
    await inShell((shell) => runProgram(args, { ...shell, turn, nowMs: () => nowMs }), { env });
    expect(readFileSync(at('a.xml'), 'utf8')).toContain(' time="2.500">');
  });

  test('leave no test report after a bug that shows while the scenario is loaded', async () => {
    const args = ['few.yaml', '--details', '--junit', 'bug.xml'];
    const systems = () => Promise.reject(new Error('a bug'));
    const { code } = await inShell((shell) => runProgram(args, { ...shell, systems }), { env });
    expect([code, fs.existsSync(at('bug.xml'))]).toEqual([70, false]);
  });
});
