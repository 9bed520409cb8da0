import { PassThrough } from 'node:stream';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { processShell } from '../../../cli/shell/shell.ts';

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
    const { terminal, out, err } = processShell({});
    expect(Object.is(terminal?.stdout, stdout)).toBe(input && output);
    expect(out.isTerminal).toEqual(output);
    expect(out.columns).toBe(132);
    expect(err.isTerminal).toBe(false);
    expect(err.columns).toBe(80);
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
    processShell({});
    streams[name].emit('error', { code });
    expect(streams.stderr.read()).toEqual(said);
    expect(exit.mock.calls).toEqual(exits);
  });

  test('lets other work happen in a turn', async () => {
    setStreams({ stdin: stream(), stdout: stream(), stderr: stream() });
    const other = vi.fn();
    setImmediate(other);
    await processShell({}).turn();
    expect(other).toHaveBeenCalled();
  });

  test('leaves signals to Node one second after the first', () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    setStreams({ stdin: stream(), stdout: stream(), stderr: stream() });
    const counts = () => ['SIGINT', 'SIGTERM'].map((name) => process.listenerCount(name));
    const before = counts();
    processShell({}).onSignal(() => {});
    process.listeners('SIGTERM').at(-1)?.('SIGTERM');
    vi.advanceTimersByTime(999);
    expect(counts()).toEqual(before.map((count) => count + 1));
    vi.advanceTimersByTime(1);
    expect(counts()).toEqual(before);
  });
});

test('a process listens to the first signal, and then for a second to no other', () => {
  const listeners = () => process.listeners('SIGINT') as ((signal: string) => void)[];
  const before = listeners();
  const received: string[] = [];
  const stop = processShell({}).onSignal((signal) => received.push(signal));
  const [listener] = listeners().filter((each) => !before.includes(each));
  listener('SIGINT');
  listener('SIGTERM');
  stop();
  expect(received).toEqual(['SIGINT']);
  expect(listeners().includes(listener)).toBe(true);
  process.off('SIGINT', listener);
  process.off('SIGTERM', listener);
  processShell({}).onSignal(() => {})();
  expect(listeners()).toEqual(before);
});
