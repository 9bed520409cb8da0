/** What the command asks of its process and machine: streams, signals, memory, and settings of V8. */
import inspector from 'node:inspector';
import os from 'node:os';
import { PassThrough, Readable } from 'node:stream';
import v8 from 'node:v8';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { optionsOfAll, takenByNpm } from '../../cli/commands/npm-flags.ts';
import { threadCount, withPool } from '../../cli/cores/pool.ts';
import { fitsInMemory } from '../../cli/load/run-size.ts';
import { createProgram, reportError } from '../../cli/program.ts';
import { drive } from '../../cli/run/drive.ts';
import { InternalError } from '../../cli/shell/errors.ts';
import { memoryHint, onOutOfMemory, outOfMemory } from '../../cli/shell/memory.ts';
import { barLine, costLine, Progress, progressLine } from '../../cli/shell/progress.ts';
import { processShell, type Shell, withSignalHandler } from '../../cli/shell/shell.ts';
import { StatusLine } from '../../cli/shell/status-line.ts';
import { ask } from '../../cli/shell/terminal.ts';
import { tuneCollector, tuneCompiler } from '../../cli/shell/v8.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { failing, replace, withShell } from '../support/cli/outside.ts';
import { planFrom } from '../support/sim/recordings.ts';

const MIB = 1024 * 1024;
const SECOND = 1_000_000;

function setStreams(streams: Readonly<Record<'stdin' | 'stdout' | 'stderr', object>>): void {
  for (const name of ['stdin', 'stdout', 'stderr'] as const)
    vi.spyOn(process, name, 'get').mockReturnValue(streams[name] as never);
}

describe('the shell of a process', () => {
  const stream = (parts: object = {}) => Object.assign(new PassThrough({ encoding: 'utf8' }), parts);

  test.each([
    [true, true],
    [true, false],
    [false, true],
  ])('has a terminal if input (%s) and output (%s) are one', (input, output) => {
    const [stdin, stdout] = [stream({ isTTY: input }), stream({ isTTY: output, columns: 132 })];
    setStreams({ stdin, stdout, stderr: stream() });
    const { terminal, out, err, systemsOption } = processShell();
    expect(Object.is(terminal?.stdout, stdout)).toBe(input && output);
    expect([out.isTerminal, out.columns, err.isTerminal, err.columns]).toEqual([output, 132, false, 80]);
    expect(systemsOption()).toBeUndefined();
  });

  test.each([
    ['stdout', 'EPIPE', null, []],
    ['stdout', 'EIO', null, []],
    ['stdout', 'ENOSPC', 'the output cannot be written: no space left on the device\n', [[2]]],
    ['stderr', 'ENOSPC', null, [[2]]],
  ] as const)('answers an error of %s with the code %s', (name, code, said, exits) => {
    const streams = { stdin: stream(), stdout: stream(), stderr: stream() };
    setStreams(streams);
    const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
    processShell();
    streams[name].emit('error', { code });
    expect([streams.stderr.read(), exit.mock.calls]).toEqual([said, exits]);
  });

  test("has Node's clock, and lets other work happen in a turn", async () => {
    vi.spyOn(performance, 'now').mockReturnValue(12);
    setStreams({ stdin: stream(), stdout: stream(), stderr: stream() });
    const shell = processShell();
    const other = vi.fn();
    setImmediate(other);
    await shell.turn();
    expect([shell.nowMs(), other.mock.calls.length]).toEqual([12, 1]);
  });

  test('leaves signals to Node one second after the first', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    setStreams({ stdin: stream(), stdout: stream(), stderr: stream() });
    const counts = () => ['SIGINT', 'SIGTERM'].map((name) => process.listenerCount(name));
    const before = counts();
    processShell().onSignal(() => {});
    process.listeners('SIGTERM').at(-1)?.('SIGTERM');
    vi.advanceTimersByTime(999);
    expect(counts()).toEqual(before.map((count) => count + 1));
    vi.advanceTimersByTime(1);
    expect(counts()).toEqual(before);
  });
});

test('a signal closes a pool at once, and the command stops listening after its work', async () => {
  const steps: string[] = [];
  let send = (_: 'SIGTERM') => {};
  const onSignal: Shell['onSignal'] = (handler) => {
    send = handler;
    return () => steps.push('stops listening');
  };
  const pool = { close: async () => void steps.push('closes') };
  const signal = await withPool(pool, { onSignal } as Shell, async (goesOn) => {
    send('SIGTERM');
    steps.push(`goes on: ${goesOn()}`);
  });
  expect([signal, steps]).toEqual(['SIGTERM', ['closes', 'goes on: false', 'stops listening', 'closes']]);
  expect(await withSignalHandler({ onSignal } as Shell, async () => {})).toBeNull();
});

test('there is a thread for each core, unless the user says otherwise', () => {
  replace(os, 'availableParallelism', () => () => 48);
  expect([threadCount(), threadCount('1')]).toEqual([48, 1]);
});

test('a question has an empty answer at the end of the input, and lets go of it after a line', async () => {
  const stdout = new PassThrough();
  expect(await ask('?', { stdin: Readable.from([]), stdout } as never)).toBe('');
  const stdin = new PassThrough();
  stdin.write(' yes \n');
  expect([await ask('?', { stdin, stdout } as never), stdin.isPaused()]).toEqual(['yes', true]);
});

describe('memory', () => {
  function machine(totalMib: number, containerMib = 0): void {
    replace(os, 'totalmem', () => () => totalMib * MIB);
    vi.spyOn(process, 'constrainedMemory').mockReturnValue(containerMib * MIB);
  }
  /** Each node takes this much. @returns the plans that were started. */
  function heap(limitMib: number, bytesOfNode = 0) {
    const sizes: number[] = [];
    replace(v8, 'getHeapStatistics', () => () => ({
      heap_size_limit: limitMib * MIB,
      used_heap_size: (sizes.length === 1 ? 50 : 7) * MIB + (sizes.at(-1) ?? 0) * bytesOfNode,
    }));
    return sizes;
  }
  const allows = (mib: number, all: string) =>
    `NODE_OPTIONS=--max-old-space-size=${mib} in the environment allows more; this machine has ${all}`;

  test('is at most that of the machine or of its container', () => {
    machine(2048, 512);
    expect([300, 511, 512].map((mib) => memoryHint(mib * MIB))).toEqual([
      allows(512, '512 MiB'),
      allows(512, '512 MiB'),
      'this machine has 512 MiB in all',
    ]);
  });

  test('that has run out is told with the limit', () => {
    machine(2048);
    heap(100);
    expect(outOfMemory().message).toBe(`Out of memory: the run needs more than the 100 MiB that it may use.
  Try fewer nodes or a shorter run, or look for a state that grows without end.
  hint: ${allows(200, '2.0 GiB')}`);
  });

  test('ends the process when V8 says that it is full, and at no other pause', async () => {
    const { prototype } = inspector.Session;
    const connect = vi.spyOn(prototype, 'connect').mockReturnValue();
    const post = vi.spyOn(prototype, 'post').mockReturnValue();
    const end = vi.fn();
    await onOutOfMemory(end);
    expect(post.mock.calls).toEqual([['Debugger.enable']]);
    const session = connect.mock.contexts[0] as inspector.Session;
    session.emit('Debugger.paused', { params: { reason: 'other' } });
    expect(end).not.toHaveBeenCalled();
    session.emit('Debugger.paused', { params: { reason: 'OOM' } });
    expect(end.mock.calls).toEqual([[outOfMemory()]]);
  });

  const plan = planFrom('system: gossip\nduration: 1s\nnodes: 2\n');

  test.each([
    [1_500, 1],
    [2_047, 128],
  ])('is not measured for %i nodes in %i MiB', (nodes, limitMib) => {
    heap(limitMib);
    const planWith = vi.fn();
    expect([fitsInMemory(nodes, planWith), planWith.mock.calls]).toEqual([null, []]);
  });

  test('is estimated from two small runs, after one that fills the caches', () => {
    machine(2048);
    const sizes = heap(128, 64 * 1024);
    const check = (nodes: number, planFor: (size: number) => Plan | null = () => plan) => {
      sizes.length = 0;
      return fitsInMemory(nodes, (size) => planFor(sizes[sizes.push(size) - 1]));
    };
    expect([check(2_048), sizes]).toEqual([null, [500, 500, 1_500]]);
    expect(check(4_096)).toEqual({
      expected: 'fewer: they need 256 MiB of memory or more, and a run may use 128 MiB',
      hint: allows(512, '2.0 GiB'),
    });
    expect(check(4_096, (size) => (size === 500 ? failing('EIO')() : plan))).toBeNull();
    expect(check(4_096, (size) => (size === 500 ? null : plan))).toBeNull();
  });
});

describe('V8', () => {
  function flagsOf(act: () => void): readonly string[] {
    const flags: string[] = [];
    replace(v8, 'setFlagsFromString', () => (flag: string) => flags.push(flag));
    act();
    return flags;
  }

  test('keeps its heap small', () => {
    expect(flagsOf(tuneCollector)).toEqual(['--no-allocation-site-pretenuring', '--heap-growing-percent=60']);
  });

  test.each([
    ['20.20.0', 100, 1_000 * SECOND, 2],
    ['20.20.0', 100, 1_000 * SECOND + 1, 0],
    ['22.0.0', 100, SECOND, 1],
    ['22.0.0', null, 50_000 * SECOND, 1],
    ['22.0.0', null, 50_001 * SECOND, 0],
  ])('of Node %s compiles less for %s nodes and %i us: %i flags', (node, nodes, durationUs, count) => {
    vi.spyOn(process, 'versions', 'get').mockReturnValue({ ...process.versions, node });
    const plan = { nodes, durationUs, participants: ['ana', 'bob'] } as unknown as Plan;
    const all = ['--max-inlined-bytecode-size-cumulative=150', '--interrupt-budget=300000'];
    expect(flagsOf(() => tuneCompiler(plan))).toEqual(all.slice(0, count));
  });
});

describe('progress', () => {
  test.each([
    [0, 0, '0us of 0us (100%), 5 events, 5/s, about 0 s left'],
    [999_999, 100 * SECOND, '999.999ms of 1m40s (0%), 5 events, 5/s'],
    [2 * SECOND, 100 * SECOND, '2s of 1m40s (2%), 5 events, 5/s'],
    [1.9 * SECOND, 90 * SECOND, '1s of 1m30s (2%), 5 events, 5/s, about 46 s left'],
  ])('at %i of %i us', (nowUs, limitUs, line) => {
    expect(progressLine({ nowUs, events: 5 }, limitUs, 1_000)).toBe(line);
  });

  test('has rates with few digits, also if no time has passed', () => {
    expect(costLine({ nowUs: 0, events: 5 }, 0)).toBe('0us of virtual time in 0 ms: 5 events, 5,000/s');
    expect(barLine(1, 2, 'run', 0.004_123)).toBe('[############            ] 1 of 2 runs, 4.1/s');
  });

  test('in a log comes after five seconds, and then at least each minute', () => {
    let nowMs = 0;
    const times: number[] = [];
    const err = { write: () => times.push(nowMs / 1000), isTerminal: false, columns: 80 };
    const progress = new Progress({ err, nowMs: () => nowMs }, SECOND);
    for (; nowMs <= 200_000; nowMs += 500) progress.tick({ nowUs: 0, events: 0 });
    expect(times).toEqual([5, 15, 35, 75, 135, 195]);
  });

  test('on a terminal leaves the last column free, and is cleared once', () => {
    let nowMs = 0;
    const texts: string[] = [];
    const shell = {
      err: { write: (text: string) => texts.push(text), isTerminal: true, columns: 5 },
      nowMs: () => nowMs,
    };
    const [line, progress] = [new StatusLine(shell), new Progress(shell, SECOND)];
    line.leave();
    nowMs = 100;
    line.show(() => 'abcdefg');
    line.leave();
    line.leave('end');
    progress.tick({ nowUs: 0, events: 0 });
    progress.clear();
    expect(texts).toEqual(['\rabcd\u001b[K', '\r\u001b[K', 'end\n', '\r0us \u001b[K', '\r\u001b[K']);
  });
});

test.each([
  [0, [1_000, 4_000, 16_000, 64_000, 256_000, 1_000_000, 1_000_000]],
  [15, [1_000, 2_000, 4_000]],
  [30, [1_000, 1_000, 1_000]],
  [3_000, [1_000, 10, 1, 1]],
])('a batch of events should take 30 ms; if each takes %i ms, they have %j events', async (tickMs, expected) => {
  const batches: number[] = [];
  const runUntil = (_: number, batch: number) => (batches.push(batch) < expected.length ? batch : batch - 1);
  const onTick = vi.fn();
  const run = { limitUs: 1, onTick, file: 'a.yaml' };
  const { result } = await withShell((shell) => drive({ runUntil } as Simulation, run, shell), { tickMs });
  expect([result, batches, onTick.mock.calls.length]).toEqual([null, expected, expected.length - 1]);
});

test.each([
  ['a text', 'a text'],
  [Object.assign(new Error('no stack'), { stack: undefined }), 'no stack'],
  [Object.assign(new InternalError('no cause'), { stack: 'its own stack' }), 'its own stack'],
  [Object.assign(new Error('other', { cause: 'a cause' }), { stack: 'its own stack' }), 'its own stack'],
])('with PEERSCOPE_DEBUG, the report of %s ends with %s', async (error, last) => {
  const { err } = await withShell((shell) => reportError(error, shell), { env: { PEERSCOPE_DEBUG: '1' } });
  expect(err.split('\n').slice(1)).toEqual([
    `  ${error instanceof Error ? error.message : error}`,
    'Please report it with the scenario and this message.',
    last,
    '',
  ]);
});

describe('options that npm has taken', async () => {
  const { result: options } = await withShell((shell) => optionsOfAll(createProgram(shell, () => {})));
  const told = (args: readonly string[], env: object) =>
    takenByNpm(args, options, { npm_lifecycle_event: 'sim', ...env });

  test('are named once each, with both ways to start', () => {
    expect(told(['a.yml'], { npm_config_seed: '3', npm_config_set: 'a=1\n\nb=2' })).toBe(
      `npm took --seed and --set as its own option, so the simulator did not get it.
Write -- before the arguments, or start it without npm:

  npm run sim -- a.yml --seed 3 --set a=1 --set b=2
  ./peerscope a.yml --seed 3 --set a=1 --set b=2`,
    );
  });

  test('in a project have one way', () => {
    expect(told(['3'], { npm_package_name: 'ring', npm_config_seed: 'true' })).toBe(
      `npm took --seed as its own option, so the simulator did not get it.
Write -- before the arguments:

  npm run sim -- --seed …`,
    );
  });

  test.each([
    [[], { npm_config_json: 'true' }, '--json'],
    [['a.yaml', 'b.yaml'], { npm_config_json: 'true' }, 'a.yaml b.yaml --json'],
    [['a.yaml', '3', '4'], { npm_config_seed: 'true' }, 'a.yaml --seed …'],
    [['a.yaml', '3'], { npm_config_seed: 'true', npm_config_until: 'true' }, 'a.yaml --seed … --until …'],
    [['a.recording'], { npm_config_hand_in: 'b' }, 'a.recording --hand-in b'],
    [['a.yaml', '--seed=3'], { npm_config_seed: '4' }, undefined],
    [['a.yaml'], { npm_config_seed: '', npm_config_tui: 'true' }, undefined],
    [['a.yaml'], { npm_config_version: 'true', npm_config_color: '' }, undefined],
  ])('from %j with %j give %s', (args, env, meant) => {
    expect(told(args, env)?.split('./peerscope ')[1]).toBe(meant);
  });
});
