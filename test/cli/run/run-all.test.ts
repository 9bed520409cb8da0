import fs, { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import { systems as builtIn } from '../../../protocols/registry.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { customGreeters } from '../custom-greeters.ts';

const env = { INIT_CWD: temporaryFolder() };
const at = (name: string) => join(env.INIT_CWD, name);
const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nexpect: [{ all are up: always }]\n';
writeFiles(env.INIT_CWD, {
  'few.yaml': FEW,
  'wordy.yaml': `${FEW}faults: [{ at: 1s, crash: greeter-1 }]\n`,
});

describe('several runs', () => {
  test('count those that are undecided, and have the worst exit code', async () => {
    const { code, out } = await sim('few.yaml wordy.yaml few.yaml --until 2s --quiet'.split(' '), { env });
    expect(code).toBe(1);
    expect(out).toMatch(/\n3 scenarios: 1 failed, 2 undecided\.\n$/);
  });

  test('have 100 columns in a log, and those of the terminal on one', async () => {
    const check = () => ({ message: 'x '.repeat(100), processes: [] });
    const systems = customGreeters(() => undefined, {
      properties: { 'all are up': { description: 'A test.', check } },
    });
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
    expect(code).toBe(70);
    expect(fs.existsSync(at('bug.xml'))).toBe(false);
  });
});

test('several scenarios end at a signal', async () => {
  const signal = { name: 'SIGTERM', afterTurns: 1 } as const;
  const long = ['--set', 'duration=1000h', '--set', 'expect=[]'];
  expect(await sim(['greet.yaml', 'fails.yaml', '--quiet', ...long], { signal })).toEqual({
    code: 143,
    out: '',
    err: '',
  });
});

test.each([
  ['faults: [{ at: 1s, crash: n1 }, { at: 2s, crash: n1 }]', 'was not running'],
  ['expect: { ordered ring: always }', 'could not have failed'],
  ['workload: { lookup: { rate: 5/s } }, expect: { lookups wrong: { at most: 5 } }', '500'],
])('with %s, each form of the report says "%s"', async (keys, caveat) => {
  writeFiles(env.INIT_CWD, { 'ring.yaml': `{ system: chord, nodes: 4, duration: 3s, ${keys} }` });
  for (const more of ['--no-tui', '--json', 'ring.yaml', '--force --junit ring.xml']) {
    const { out } = await sim(['ring.yaml', ...more.split(' ')], { env, systems: builtIn });
    const expected = more === '--json' ? caveat.replace('could not have failed', '"couldNotFail": "') : caveat;
    expect(out.replace(/\s+/g, ' '), more).toContain(expected);
  }
  expect(readFileSync(at('ring.xml'), 'utf8')).toContain(caveat);
});
