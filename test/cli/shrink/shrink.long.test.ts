import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { greeters } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf } from '../sessions.ts';
import { copiedFolder } from '../transcript.ts';

const env = { INIT_CWD: temporaryFolder() };
const QUIET = 'system: greeters\nduration: 3s\n';
const CRASH = `${QUIET}faults: [{ at: 1s, crash: greeter-1 }]\nexpect: [{ all are up: always }]\n`;
writeFiles(env.INIT_CWD, {
  'crash.yaml': CRASH,
  'names/short.yml': CRASH,
  'names/bare': CRASH,
});
/** A signal at the first turn ends the search. */
const AT_ONCE = { env, signal: { name: 'SIGINT', afterTurns: 1 } } as const;
const withMessage = (message: string) => {
  const usual = greeters.properties['all are up'];
  const check = (world: { alive(address: number): boolean }) => (world.alive(1) ? null : { message, processes: [] });
  return customGreeters(() => undefined, { properties: { 'all are up': { ...usual, check } } });
};

describe('shrink', () => {
  test('keeps the ending of a name, adds a missing one, and leaves no other file', async () => {
    for (const name of ['short.yml', 'bare']) await sim(['shrink', `names/${name}`, '--quiet'], AT_ONCE);
    expect(readdirSync(join(env.INIT_CWD, 'names')).sort()).toEqual([
      'bare',
      'bare-small.yaml',
      'short-small.yml',
      'short.yml',
    ]);
  });

  test('does not search if its result cannot be written', async () => {
    const turn = vi.fn(async () => {});
    const args = ['shrink', 'crash.yaml', '--out', 'nowhere/small.yaml'];
    const { code } = await inShell((shell) => runProgram(args, { ...shell, turn }), { env });
    expect(code).toBe(2);
    expect(turn.mock.calls.length).toBe(0);
  });

  test('shows the whole message once, and keeps long lines of its causal trace behind their time', async () => {
    const systems = withMessage(`${'word '.repeat(14)}end\nthe second line`);
    const setting = { ...AT_ONCE, systems, isTerminal: true, columns: 60 };
    expect(await outputOf('shrink crash.yaml --quiet --out wordy.yaml', setting)).toMatchInlineSnapshot(`
      "<heading>Violation of "all are up"</>
        Cause: crash greeter-1 (at 1s). Without it, this
          violation does not occur.
        Violation: word word word word word word word word word
          word word word word word end
        the second line.
        Property: Nobody is missing.

      <heading>Counterexample</>
        1s  crash greeter-1 (breaks the property)
        1s  all are up: word word word word word word word word
            word word word word word word end

      <heading>Conditions</>
        This event is necessary. Without it, this violation does
          not occur:
        At 1s: crash greeter-1.

      Not shrunk, in 1 run.
      SIGINT ended the search, so a smaller scenario may exist.
      The unchanged scenario is in wordy.yaml
      [exit 130]"
    `);
  });

  test('shows the failure until it has found a smaller one, then its seconds and its last step', async () => {
    let nowMs = 5_000;
    const turn = async () => {
      nowMs += 100;
    };
    const args = ['shrink', 'crash.yaml', '--seconds', '1000', '--out', 'progress.yaml'];
    const { err } = await inShell((shell) => runProgram(args, { ...shell, turn, nowMs: () => nowMs }), {
      env,
      isTerminal: true,
      columns: 100,
    });
    const [first, ...later] = err
      .replaceAll('\u001b[K', '')
      .split(/[\r\n]+/)
      .filter(Boolean);
    expect(first).toBe('all are up: greeter is missing');
    expect(later.at(-1)).toMatch(/^\d+\.\d s, \d+ runs, 1 entry to \w+; last step: \w/);
    expect((await sim(['shrink', 'crash.yaml', '--out', 'first.yaml'], AT_ONCE)).err).toMatchInlineSnapshot(`
      "all are up: greeter is missing
      "
    `);
  });
});

describe('a search that is cut short', () => {
  const FEW = 'system: greeters\nnodes: 2\nduration: 10s\nexpect: [{ all are up: always }]\n';
  const env = copiedFolder({
    'few.yaml': FEW,
    'late.yaml': `${FEW.replace('10s', '10m')}faults: [{ at: 5m, crash: greeter-1 }]\n`,
  });
  const at = (name: string) => join(env.INIT_CWD, name);
  const interruptedAfter = (afterTurns: number, more: Setting = {}): Setting => ({
    env,
    signal: { name: 'SIGINT', afterTurns },
    ...more,
  });

  describe('a signal', () => {
    test('ends the search for a smaller scenario, which is still written', async () => {
      const { code, out } = await sim(['shrink', 'fails.yaml', '--out', 'early.yaml', '--json'], interruptedAfter(1));
      expect(code).toBe(130);
      expect(JSON.parse(out).runs < 3).toBe(true);
      expect(JSON.parse(out).checked).toBe(true);
      expect(existsSync(at('early.yaml'))).toBe(true);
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
        return !out.includes('\nThere was no time to verify that the failure is reproducible.\n');
      };
      expect([await checkedAfter(999), await checkedAfter(1_000)]).toEqual([true, false]);
    });
  });

  describe('the clock', () => {
    test('may leave no time for a single run', async () => {
      expect(await outputOf('shrink late.yaml --seconds 1', { env, tickMs: 1_000 })).toBe(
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
  });

  test('a budget of events gives the same result however fast the clock runs', async () => {
    const resultWith = async (tickMs: number) => {
      const args = ['shrink', 'fails.yaml', '--events', '40000', '--json', '--quiet', '--out', '/dev/null'];
      return JSON.parse((await sim(args, { env, tickMs })).out);
    };
    const fast = await resultWith(0);
    expect(fast).toMatchObject({ stoppedBy: '--events 40000', checked: true });
    expect(await resultWith(100)).toEqual(fast);
  });

  test('a small scenario must fail in the same way in every run', async () => {
    let runs = 0;
    let isChecking = false;
    const systems = customGreeters(
      ({ beats }, ctx) => void (isChecking && beats === 1 && ctx.setTimer({ kind: 'beat' }, 1 + runs++)),
    );
    const checking = (shell: Shell): Shell => ({
      ...shell,
      // The search ends after its first run.
      turn: () => {
        isChecking = true;
        return shell.turn();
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
    const { code, err } = await inShell((shell) => runProgram(args, checking(shell)), interruptedAfter(1, { systems }));
    expect(code).toBe(70);
    expect(err.split('\n')[1]).toBe(
      '  the minimized scenario does not fail in every run: the command "verify" finds the first event that differs',
    );
  });
});
