import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { runProgram } from '../../../cli/program.ts';
import { SimulationError, type System } from '../../../sim/index.ts';
import { checkLinearizability } from '../../../sim/linearizability/linearizability.ts';
import { readRecording } from '../../../sim/recording/read.ts';
import type { Report } from '../../../sim/report/report.ts';
import { register, tangle } from '../../sim/linearizability/register.ts';
import { inShell, type Setting, sim, temporaryFolder } from '../../support/cli/fake-shell.ts';
import { writeFiles } from '../../support/cli/outside.ts';
import { readTrace } from '../../support/sim/trace-reader.ts';
import { systems } from '../../support/systems/greeters.ts';
import { customGreeters } from '../custom-greeters.ts';
import { outputOf } from '../sessions.ts';

const folder = temporaryFolder();

async function reportFor(...args: string[]): Promise<Report> {
  return JSON.parse((await sim([...args, '--json'])).out);
}

describe('--json', () => {
  test('prints the report and nothing else', async () => {
    const { out, err, code } = await sim(['greet.yaml', '--json', '--quiet']);
    const report: Report = JSON.parse(out);
    expect(code).toBe(0);
    expect(err).toBe('');
    expect(report.result).toBe('passed');
    expect(report.scenario).toMatchObject({
      file: 'greet.yaml',
      title: expect.stringContaining('greetings'),
      seed: '7',
    });
    expect(report.series.timesUs.length).toBeGreaterThan(10);
  });

  test('is the same for the same run at any time', async () => {
    const slow = await sim(['greet.yaml', '--json'], { tickMs: 50 });
    const fast = await sim(['greet.yaml', '--json'], { tickMs: 0.01 });
    expect(slow.out).toBe(fast.out);
    expect(slow.err).not.toBe(fast.err);
  });

  test('has the exit code of the run', async () => {
    expect((await sim(['fails.yaml', '--json'])).code).toBe(1);
  });
});

describe('--seed, --set and --until', () => {
  test('each change the run', async () => {
    const asWritten = await reportFor('greet.yaml');
    const otherSeed = await reportFor('greet.yaml', '--seed', '8');
    const edited = await reportFor('greet.yaml', '--set', 'nodes=4', '--set', 'config.beat=2s');
    expect(new Set([asWritten, otherSeed, edited].map(({ run }) => run.fingerprint)).size).toBe(3);
    expect(otherSeed.scenario.seed).toBe('8');
    expect(edited.scenario).toMatchObject({ nodes: 4, overrides: ['nodes=4', 'config.beat=2s'] });
  });

  test('stop the same run earlier, with the same violations up to then', async () => {
    const whole = await reportFor('fails.yaml');
    const [violation] = whole.violations;
    const words = violation.command.replace('npm run sim -- ', '').split(' ');
    const there = await reportFor(...words);
    expect(there.run).toMatchObject({
      ending: 'stopped',
      reachedUs: violation.timeUs,
      durationUs: whole.run.durationUs,
    });
    expect(there.violations).toEqual([violation]);
  });

  test('take a seed as text: 007 is not 7', async () => {
    expect((await reportFor('greet.yaml', '--seed', '007')).run.fingerprint).not.toBe(
      (await reportFor('greet.yaml', '--seed', '7')).run.fingerprint,
    );
  });
});

describe('--trace', () => {
  test('writes a valid trace of the same run', async () => {
    const path = join(folder, 'run.ndjson');
    const plain = await sim(['greet.yaml', '--quiet']);
    const traced = await sim(['greet.yaml', '--quiet', '--trace', path]);
    expect(traced).toEqual(plain);
    const text = readFileSync(path, 'utf8');
    expect(text.endsWith('}\n')).toBe(true);
    const lines = [...readTrace(text.trimEnd().split('\n'))];
    const { run } = await reportFor('greet.yaml');
    expect(lines.at(-1)).toMatchObject({
      type: 'end',
      fingerprint: run.fingerprint,
      events: run.events,
      complete: true,
    });
  });

  test('ends with the event at which a machine broke a rule', async () => {
    const path = join(folder, 'defect.ndjson');
    const { code } = await sim(['more/defect.yaml', '--quiet', '--trace', path]);
    expect(code).toBe(1);
    const lines = [...readTrace(readFileSync(path, 'utf8').trimEnd().split('\n'))];
    expect(lines.length).toBeGreaterThan(20);
    expect(lines.at(-2)).toMatchObject({
      us: 3_000_000,
      follows: [{ what: 'input' }, { what: 'request' }, { what: 'breakdown', rule: 'valid effects' }],
    });
    expect(lines.at(-1)).toMatchObject({ type: 'end', complete: false });
  });
});

describe('colours', () => {
  const colourCode = '\u001b[';
  const setting = { isTerminal: true };
  test.each([
    ['on a terminal', ['fails.yaml'], setting, true],
    ['not elsewhere', ['fails.yaml'], {}, false],
    ['not with --no-color', ['fails.yaml', '--no-color'], setting, false],
    ['not with NO_COLOR', ['fails.yaml'], { ...setting, env: { NO_COLOR: '1' } }, false],
    ['with an empty NO_COLOR, which says nothing', ['fails.yaml'], { ...setting, env: { NO_COLOR: '' } }, true],
    ['not on a dumb terminal', ['fails.yaml'], { ...setting, env: { TERM: 'dumb' } }, false],
    ['elsewhere with FORCE_COLOR', ['fails.yaml'], { env: { FORCE_COLOR: '1' } }, true],
    ['not with FORCE_COLOR=0', ['fails.yaml'], { ...setting, env: { FORCE_COLOR: '0' } }, false],
    ['not when npm was told --no-color', ['fails.yaml'], { ...setting, env: { npm_config_color: '' } }, false],
    ['never in JSON', ['fails.yaml', '--json'], setting, false],
    ['in a list', ['list', '.'], setting, true],
  ] as const)('%s', async (_when, args, given, expected) => {
    const { out } = await sim(args, given);
    expect(out.includes(colourCode)).toBe(expected);
  });
});

describe('the width', () => {
  test.each([60, 80, 120])(
    'of a terminal with %d columns is respected, except by paths and numbers',
    async (columns) => {
      const { out } = await sim(['fails.yaml', '--no-color'], { isTerminal: true, columns });
      const tooLong = out.split('\n').filter((line) => line.length > columns);
      expect(tooLong.filter((line) => line.trim().includes(' ') && !line.includes('npm run'))).toEqual([]);
    },
  );
});

describe('a signal', () => {
  const long = ['greet.yaml', '--set', 'duration=1000s', '--quiet'];

  test.each([
    ['SIGINT', 130],
    ['SIGTERM', 143],
  ] as const)('%s ends the run in good order, with a report of what was seen so far', async (name, code) => {
    const ended = await sim([...long, '--json'], { signal: { name, afterTurns: 3 }, tickMs: 30 });
    expect(ended.code).toBe(code);
    expect(JSON.parse(ended.out)).toMatchObject({ run: { ending: 'interrupted' }, result: 'undecided' });
  });

  test('leaves a trace with an end', async () => {
    const path = join(folder, 'interrupted.ndjson');
    await sim([...long, '--trace', path], { signal: { name: 'SIGINT', afterTurns: 2 }, tickMs: 30 });
    const lines = [...readTrace(readFileSync(path, 'utf8').trimEnd().split('\n'))];
    expect(lines.at(-1)).toMatchObject({ type: 'end', complete: false });
  });

  test('at the last event changes nothing', async () => {
    const { code, out } = await sim(['greet.yaml', '--quiet'], { signal: { name: 'SIGINT', afterTurns: 1 } });
    expect(code).toBe(0);
    expect(out.includes('interrupted')).toBe(false);
  });
});

describe('a bug in Peerscope', () => {
  test('is reported without a stack, unless PEERSCOPE_DEBUG is set', async () => {
    const fail = () => {
      throw new SimulationError('the engine is at a loss');
    };
    const defect: System = {
      ...(systems.get('greeters') as System),
      // Asked for in the middle of the engine's own work.
      messages: new Proxy({}, { get: () => ({ purpose: '', bytes: fail }) }),
    };
    const setting = { systems: new Map([['greeters', defect]]) };
    const args = ['greet.yaml', '--quiet', '--set', 'network.bandwidth=1Mbit/s'];
    const asked = await sim(args, { ...setting, env: { PEERSCOPE_DEBUG: '1' } });
    const plain = await sim(args, setting);
    expect(asked.code).toBe(70);
    expect(plain.code).toBe(70);
    expect(plain.err).not.toContain('    at ');
    expect(asked.err).toContain('    at ');
    expect(asked.err).toContain('SimulationError');
  });
});

describe('with a small scenario', () => {
  const env = { INIT_CWD: temporaryFolder() };
  const at = (name: string) => join(env.INIT_CWD, name);
  const FEW = 'system: greeters\nnodes: 2\nduration: 3s\nexpect: [{ all are up: always }]\n';
  writeFiles(env.INIT_CWD, {
    'few.yaml': FEW,
    'long.yaml': FEW.replace('3s', '4m'),
  });
  const ON_TERMINAL = { env, isTerminal: true, tickMs: 100 };
  const markRedraws = (err: string) => err.replaceAll('\r\u001b[K', '<cleared>').replace(/\r.*?\[K/g, '<drawn>');
  const progressOf = async (line: string, setting: Setting = ON_TERMINAL) =>
    markRedraws((await sim(line.split(' '), setting)).err);

  test.each([
    ['--strict', ['strict=true']],
    ['--strict --set nodes=3', ['nodes=3', 'strict=true']],
    ['--set nodes=3', ['nodes=3']],
  ])('%s edits the scenario', async (options, overrides) => {
    const { out } = await sim(`few.yaml --json ${options}`.split(' '), { env });
    expect(JSON.parse(out).scenario.overrides).toEqual(overrides);
  });

  test.each(['--json', '--quiet', '--junit a.xml'])('%s needs a scenario', async (option) => {
    expect(await outputOf(option, { env })).toBe(
      '! Which scenario?\n!   hint: npm run sim -- list shows them\n[exit 2]',
    );
  });

  test.each([
    [[], false],
    [['--json'], true],
    [['--details'], true],
    [['--definitions'], true],
    [['--gauges', 'read-gauges.csv'], true],
    [['--results', 'all'], false],
  ])('a run with %j reads its gauges on the way: %s', async (options, isRead) => {
    const gauges = vi.fn(() => ({ farewells: 0 }));
    await sim(['few.yaml', '--quiet', ...options], { env, systems: customGreeters(() => undefined, { gauges }) });
    expect(gauges.mock.calls.length > 2).toBe(isRead);
  });

  describe('progress', () => {
    test.each([
      ['long.yaml', /^(<drawn>)+<cleared>4m of virtual time in [^\n]*\n$/],
      ['long.yaml --log', /^$/],
      ['long.yaml few.yaml', /^((<drawn>)+<cleared>){2}$/],
      ['long.yaml few.yaml --quiet', /^$/],
    ])('of %s', async (line, shown) => {
      expect(await progressOf(line)).toMatch(shown);
    });

    test.each([
      ['gauges', /^(<drawn>)+<cleared>3s of virtual time/],
      ['summary', /\n(<drawn>)+<cleared>$/],
    ])('goes on during a long linearizability check in the %s', async (part, shown) => {
      const measure = vi
        .fn(() => ({}))
        .mockImplementationOnce(() => {
          checkLinearizability(register(), tangle(12), { budget: 10_000 });
          return {};
        });
      const systems = customGreeters(() => undefined, { [part]: measure });
      const { err } = await sim(['few.yaml', '--json'], { ...ON_TERMINAL, systems });
      expect(err).toContain('Checking linearizability: step 10,000 of at most 10,000');
      expect(markRedraws(err)).toMatch(shown);
    });

    test('is removed before the message of an error', async () => {
      let turns = 0;
      const turn = async () => {
        if (++turns === 2) throw new Error('a bug');
      };
      const { code, err } = await inShell((shell) => runProgram(['long.yaml'], { ...shell, turn }), ON_TERMINAL);
      expect(code).toBe(70);
      expect(err.split('\r').at(-1)).toContain('\u001b[KThis is a bug');
      expect(err.split('\r').at(-1)?.indexOf('This is a bug')).toBe(3);
    });
  });

  describe('a recording', () => {
    test.each([
      ['few.yaml', undefined, 'complete'],
      ['few.yaml --until 1s', undefined, 'stopped'],
      ['long.yaml', { name: 'SIGINT', afterTurns: 1 } as const, 'interrupted'],
    ])('of %s with the signal %j is %s', async (line, signal, how) => {
      await outputOf(`${line} --quiet --record ${how}.recording`, signal === undefined ? { env } : { env, signal });
      expect(readRecording(readFileSync(at(`${how}.recording`)), '').ended.how).toBe(how);
    });
  });

  test.each([
    ['--trace a --record a', '--record: a is the trace of this run'],
    ['--record a --page a', '--page: a is the recording of this run'],
    ['--page a --histogram a', '--histogram: a is the page of this run'],
    ['--histogram a --gauges a', '--gauges: a is the table of histograms of this run'],
    ['--force --trace few.yaml', '--trace: few.yaml is an input of this command'],
  ])('%s is refused', async (options, message) => {
    expect(await outputOf(`few.yaml ${options}`, { env })).toBe(`! ${message}\n[exit 2]`);
  });

  describe('a run with many questions', () => {
    const BUSY = ['few.yaml', '--quiet', '--set', 'workload=[{ greet: { rate: 100/s } }]'];

    test('keeps them all for a table of requests, and for a report with all answers', async () => {
      const { out } = await sim([...BUSY, '--json', '--requests', 'requests.csv'], { env });
      const [{ begun }] = JSON.parse(out).operations;
      expect(begun).toBeGreaterThan(250);
      expect(readFileSync(at('requests.csv'), 'utf8').trimEnd().split('\n')).toHaveLength(1 + begun);
      const { transcript } = JSON.parse((await sim([...BUSY, '--json', '--results', 'all'], { env })).out);
      expect(transcript.lines.length).toEqual(begun);
      expect(transcript.leftOut).toBe(0);
    });
  });
});
