/** Commands that a signal, the clock, a full disk or a bug ends early. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runProgram } from '../../cli/program.ts';
import type { Shell } from '../../cli/shell/shell.ts';
import { readRecording } from '../../sim/recording/read.ts';
import { inShell, type Setting, sim } from '../support/cli/fake-shell.ts';
import { fillDiskAfter } from '../support/cli/outside.ts';
import { defectiveGreeters } from './custom-greeters.ts';
import { outputOf } from './sessions.ts';
import { copiedFolder } from './transcript.ts';

const FEW = 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n';
const env = copiedFolder({
  'few.yaml': FEW,
  'long.yaml': FEW.replace('10s', '1000h'),
  quit: 'at 1s\nq\n',
});
const at = (name: string) => join(env.INIT_CWD, name);
const interruptedAfter = (afterTurns: number, more: Setting = {}): Setting => ({
  env,
  signal: { name: 'SIGINT', afterTurns },
  ...more,
});

describe('a signal', () => {
  test('ends a search with what it has explored', async () => {
    expect(await outputOf('check few.yaml --rounds 5 --quiet', interruptedAfter(6, { tickMs: 10 }))).toMatch(
      /^few\.yaml: \d+ states, \d+ moves, depth \d+: interrupted\n {2}undecided: the search was interrupted.*\[exit 130\]$/s,
    );
  });

  test('ends a replay early, unless it is at its last event', async () => {
    await sim(['long.yaml', '--until', '90m', '--quiet', '--record', 'long.recording'], { env });
    expect(await outputOf('replay long.recording', interruptedAfter(1, { isTerminal: true, tickMs: 100 }))).toMatch(
      / of 1h30m0s .* of virtual time in .*\n! long\.recording: stopped at event \d+; the same run so far\n\[exit 130\]$/,
    );
    await sim(['few.yaml', '--quiet', '--record', 'few.recording'], { env });
    expect((await sim(['replay', 'few.recording'], interruptedAfter(1))).code).toBe(0);
  });

  test('names the scenario that it has interrupted, and those that did not run', async () => {
    const { out, code } = await sim(['long.yaml', 'few.yaml', '--json', '--quiet'], interruptedAfter(1));
    expect(code).toBe(130);
    expect(JSON.parse(out)).toEqual([
      { file: 'long.yaml', problem: 'long.yaml: interrupted' },
      { file: 'few.yaml', problem: 'few.yaml: not run' },
    ]);
  });
});

describe('the clock', () => {
  test('ends the search for causes', async () => {
    const causesIn = async (seconds: string) =>
      JSON.parse((await sim(['why', 'fails.yaml', '--json', '--seconds', seconds], { env, tickMs: 0 })).out).causes
        .length;
    expect([await causesIn('0'), await causesIn('1')]).toEqual([0, 1]);
  });

  test('lets a long run write its recording on the way', async () => {
    const states: string[] = [];
    let firstEvent: number;
    const watching = (shell: Shell): Shell => ({
      ...shell,
      turn: () => {
        const { how, event } = readRecording(readFileSync(at(`way.recording.${process.pid}-0.part`)), '').ended;
        firstEvent ??= event;
        states.push(`${how} ${event > firstEvent}`);
        return shell.turn();
      },
    });
    const args = ['long.yaml', '--quiet', '--record', 'way.recording'];
    await inShell((shell) => runProgram(args, watching(shell)), interruptedAfter(2, { tickMs: 2_000 }));
    expect(states).toEqual(['unfinished false', 'unfinished true']);
  });
});

describe('a full disk', () => {
  const endOf = (text: string) => text.slice(text.lastIndexOf('\n\n') + 2);

  test.each([
    ['few.yaml --quiet --trace 1.txt', 1, /^1\.txt was not written: no space left on the device\./],
    ['few.yaml --quiet --trace 2.txt', 9, /\nIt is valid up to event \d+, at 1\S*s\./],
    ['few.yaml --keys quit --cast 3.txt', 1, /^3\.txt was not written: /],
    ['few.yaml --keys quit --cast 4.txt', 2, /\nIt is valid for its first 0 s\./],
  ])('is told by: %s', async (line, lines, end) => {
    fillDiskAfter(lines);
    const text = await outputOf(line, { env });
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
    const text = await outputOf(`few.yaml ${SLOW} ${until} --trace bug.ndjson --force`, {
      ...setting,
      isTerminal: true,
    });
    expect(text).toContain(`\n!   with: npm run sim -- few.yaml --seed 1 ${SLOW}${same}\n`);
    expect(JSON.parse(readFileSync(at('bug.ndjson'), 'utf8').trimEnd().split('\n').at(-1) ?? '')).toMatchObject({
      type: 'event',
      us: 1e6,
    });
    expect(readdirSync(env.INIT_CWD).filter((name) => /^bug.*\.part$/.test(name))).toEqual([]);
  });

  test.each(['few.yaml few.yaml', 'shrink few.yaml'])('is no mistake of the scenario: %s', async (line) => {
    expect(await outputOf(`${line} ${SLOW}`, setting)).toMatch(/^! This is a bug in Peerscope.*\[exit 70\]$/s);
  });
});
