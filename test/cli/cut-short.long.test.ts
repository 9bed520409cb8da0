/** Commands that a signal, the clock, a full disk or a bug ends early. */
import fs, { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runProgram } from '../../cli/program.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { inShell, type Setting, sim } from '../support/cli/fake-shell.ts';
import { failing, replace } from '../support/cli/outside.ts';
import { onScreen } from './fake-screen.ts';
import { defectiveGreeters, oddGreeters } from './odd-greeters.ts';
import { answerTo } from './sessions.ts';
import { copiedFolder } from './transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'long.yaml': FEW.replace('10s', '1000h'),
  'late.yaml': `${FEW.replace('10s', '10m')}faults: [{ at: 5m, crash: greeter-1 }]\n`,
  quit: 'at 1s\nq\n',
  branch: 'at 1s\nspace\nn\nx\nc\nq\n',
});
const at = (name: string) => join(env.INIT_CWD, name);
const interruptedAfter = (afterTurns: number, more: Setting = {}): Setting => ({
  env,
  signal: { name: 'SIGINT', afterTurns },
  ...more,
});

describe('a signal', () => {
  test('ends a search with what it has explored', async () => {
    expect(
      await answerTo('check few.yaml --rounds 5', interruptedAfter(6, { isTerminal: true, tickMs: 10 })),
    ).toMatchInlineSnapshot(`
      "<heading>few.yaml: 12 states, 12 moves, depth 2: interrupted</>
      <good>  all are up: never violated</>
      ! <again>depth 1, 4 states, 3 moves, 33 states/s<again>depth 1, 9 states, 8 moves, 38 states/s<again>depth 2, 12 states, 12 moves, 33 states/s<again>depth 2, 12 states, 12 moves, 32 states/s
      [exit 130]"
    `);
  });

  test('ends a comparison after a batch of 2,000 events, and without JSON', async () => {
    expect(await answerTo('diff long.yaml', interruptedAfter(1))).toMatchInlineSnapshot(`
      "No different event: 2,002 events to 5m34s, fingerprint 0e4e71704dce254e.
      [exit 130]"
    `);
    expect(await answerTo('diff long.yaml --json', interruptedAfter(1))).toBe('[exit 130]');
  });

  test('ends an export without a file', async () => {
    expect([await answerTo('export long.yaml --shiviz a.log', interruptedAfter(1)), existsSync(at('a.log'))]).toEqual([
      '[exit 130]',
      false,
    ]);
  });

  test('ends a replay after a batch of 20,000 events, unless that was the last', async () => {
    await sim(['long.yaml', '--until', '90m', '--quiet', '--record', 'long.recording'], { env });
    expect(
      await answerTo('replay long.recording', interruptedAfter(1, { isTerminal: true, tickMs: 100 })),
    ).toMatchInlineSnapshot(`
      "! <again>55m34s of 1h30m0s (61%), 20,002 events, 66,700/s, about 1 s left<again>55m34s of virtual time in 400 ms: 20,002 events, 50,000/s
      ! long.recording: stopped at event 20002; the same run so far
      [exit 130]"
    `);
    await sim(['few.yaml', '--quiet', '--record', 'few.recording'], { env });
    expect((await sim(['replay', 'few.recording'], interruptedAfter(1))).code).toBe(0);
  });

  test('names the scenario that it has interrupted, and those that did not run', async () => {
    const { out, code } = await sim(['long.yaml', 'few.yaml', '--json', '--quiet'], interruptedAfter(1));
    expect([code, JSON.parse(out)]).toEqual([
      130,
      [
        { file: 'long.yaml', problem: 'long.yaml: interrupted' },
        { file: 'few.yaml', problem: 'few.yaml: not run' },
      ],
    ]);
  });

  test('ends the search for a smaller scenario, which is still written', async () => {
    const { code, out } = await sim(['shrink', 'fails.yaml', '--out', 'early.yaml', '--json'], interruptedAfter(1));
    expect([code, JSON.parse(out).runs < 3, JSON.parse(out).checked, existsSync(at('early.yaml'))]).toEqual([
      130,
      true,
      true,
      true,
    ]);
  });

  test('leaves a second to check the smaller scenario', async () => {
    const checkedAfter = async (ms: number) => {
      let turns = 0;
      let readings = 0;
      const slow = (shell: Shell): Shell => ({
        ...shell,
        nowMs: () => (turns > 0 && readings++ > 0 ? ms : 0),
        turn: () => (turns++ === 0 ? shell.turn() : Promise.resolve()),
      });
      const args = ['shrink', 'late.yaml', '--quiet', '--force', '--out', 'early.yaml'];
      const { out } = await inShell((shell) => runProgram(args, slow(shell)), interruptedAfter(1));
      return !out.includes('\n  There was no time to check that it fails in every run.\n');
    };
    expect([await checkedAfter(999), await checkedAfter(1_000)]).toEqual([true, false]);
  });
});

describe('the clock', () => {
  test('may leave no time for a single run', async () => {
    expect(await answerTo('shrink late.yaml --seconds 1', { env, tickMs: 1_000 })).toBe(
      '! --seconds 1: this is not enough to find a failure in one run of late.yaml\n[exit 2]',
    );
  });

  test('ends the search for a smaller scenario after four fifths of its time', async () => {
    const runsAt = async (ms: number) => {
      let readings = 0;
      const args = ['shrink', 'fails.yaml', '--seconds', '10', '--json', '--quiet', '--out', '/dev/null'];
      const { out } = await inShell(
        (shell) => runProgram(args, { ...shell, nowMs: () => (readings++ === 0 ? 0 : ms) }),
        { env },
      );
      const { runs, checked } = JSON.parse(out);
      return { hasSearched: runs > 2, checked };
    };
    expect([await runsAt(7_999), await runsAt(8_001)]).toEqual([
      { hasSearched: true, checked: true },
      { hasSearched: false, checked: true },
    ]);
  });

  test('ends the search for causes', async () => {
    const causesIn = async (seconds: string) =>
      JSON.parse((await sim(['why', 'fails.yaml', '--json', '--seconds', seconds], { env, tickMs: 0 })).out).causes
        .length;
    expect([await causesIn('0'), await causesIn('1')]).toEqual([0, 1]);
  });

  test('lets a long run write its recording on the way', async () => {
    const states: string[] = [];
    const watching = (shell: Shell): Shell => ({
      ...shell,
      turn: () => {
        const { how, event } = readRecording(readFileSync(at('way.recording')), '').ended;
        states.push(`${how} ${event > 10}`);
        return shell.turn();
      },
    });
    const args = ['long.yaml', '--quiet', '--record', 'way.recording'];
    await inShell((shell) => runProgram(args, watching(shell)), interruptedAfter(2, { tickMs: 2_000 }));
    expect(states).toEqual(['unfinished false', 'unfinished true']);
  });
});

describe('a full disk', () => {
  /** Files of lines take this number of lines. */
  function fillAfter(lines: number): void {
    let isFull = false;
    replace(fs, 'writeSync', (real) => (descriptor: number, data: Buffer) => {
      if (isFull) failing('ENOSPC')();
      isFull = true;
      return real(descriptor, `${data.toString().split('\n').slice(0, lines).join('\n')}\n`);
    });
  }
  const endOf = (text: string) => text.slice(text.lastIndexOf('\n\n') + 2);

  test.each([
    [
      'few.yaml --quiet --trace 1.txt',
      1,
      /^1\.txt is incomplete: no space left on the device\.\nThere is nothing in it\./,
    ],
    ['few.yaml --quiet --trace 2.txt', 9, /\nIt is good up to event \d+, at 1\S*s\./],
    ['few.yaml --keys quit --cast 3.txt', 1, /\nThere is nothing in it\./],
    ['few.yaml --keys quit --cast 4.txt', 2, /\nIt is good for its first 0 s\./],
    ['export few.yaml --shiviz 5.txt', 2, /--shiviz: 5\.txt is incomplete: no space left on the device/],
  ])('is told by: %s', async (line, lines, end) => {
    fillAfter(lines);
    const text = await answerTo(line, { env });
    expect(endOf(text)).toMatch(end);
    expect(text).toMatch(/\n\[exit 2\]$/);
  });
});

describe('a bug in Peerscope', () => {
  const setting = { env, systems: defectiveGreeters() };
  const SLOW = '--set network.bandwidth=1Mbit/s';

  test.each([
    ['', ''],
    ['--until 2s', ' --until 2s'],
  ])('has the command that shows it again, and a trace up to its event: "%s"', async (until, same) => {
    const text = await answerTo(`few.yaml ${SLOW} ${until} --trace bug.ndjson --force`, {
      ...setting,
      isTerminal: true,
    });
    expect(text).toContain(`\n!   with: npm run sim -- few.yaml --seed 1 ${SLOW}${same}\n`);
    expect(JSON.parse(readFileSync(at('bug.ndjson'), 'utf8').trimEnd().split('\n').at(-1) ?? '')).toMatchObject({
      type: 'event',
      us: 1e6,
    });
    expect(readdirSync(env.INIT_CWD).filter((name) => name.endsWith('.part'))).toEqual([]);
  });

  test.each(['few.yaml few.yaml', 'shrink few.yaml'])('is no mistake of the scenario: %s', async (line) => {
    expect(await answerTo(`${line} ${SLOW}`, setting)).toMatch(/^! This is a bug in Peerscope.*\[exit 70\]$/s);
  });
});

test('a small scenario must fail in the same way in every run', async () => {
  let runs = 0;
  let isChecking = false;
  const systems = oddGreeters(
    ({ beats }, ctx) => void (isChecking && beats === 1 && ctx.setTimer({ kind: 'beat' }, 1 + runs++)),
  );
  const checking = (shell: Shell): Shell => ({
    ...shell,
    onSignal: () => () => {
      isChecking = true;
    },
  });
  const args = [
    'shrink',
    'few.yaml',
    '--quiet',
    '--set',
    'expect=[{ greeter-0 has heard a beat: never }]',
    '--set',
    'nodes=2',
  ];
  const { code, err } = await inShell((shell) => runProgram(args, checking(shell)), { env, systems });
  expect([code, err.split('\n')[1]]).toEqual([
    70,
    '  the small scenario does not fail in every run: the command "verify" finds the event that differs',
  ]);
});

describe('the dashboard', () => {
  test('whose window is closed says in its report that it was interrupted', async () => {
    const text = await onScreen('few.yaml --paused', { env }, true);
    expect(text).toMatch(/\ninterrupted at 0us of 10s\n.*\[exit 143\]$/s);
  });

  test('names the changes that its report leaves out', async () => {
    const text = await answerTo('few.yaml --keys branch --cast a.cast --force', { env });
    expect(text.slice(text.lastIndexOf('\n\n'))).toMatchInlineSnapshot(`
      "

      This report is of the trunk. It leaves out your changes in branch 1:
        crash greeter-0
      [exit 0]"
    `);
  });

  test.each([
    ['more/crowd.yaml', undefined, /^! more\/crowd\.yaml:4:8: nodes: more than 1000/],
    [
      'few.yaml',
      { roles: { greeter: { machine: { start: failing('EIO') } } } },
      /the system broke the rule.*\[exit 1\]$/s,
    ],
  ])('does not open if %s cannot start', async (file, broken, said) => {
    expect(await onScreen(file, { env, systems: oddGreeters(() => undefined, broken) })).toMatch(said);
  });
});
