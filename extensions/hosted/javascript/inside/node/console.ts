/** `console`: the real class formats the text, but its timers use the realm's clock. */
import type { InspectOptions } from 'node:util';
import { performance } from '../clock.ts';
import { borrowAll } from '../clone.ts';
import { write } from '../output.ts';
import { real } from '../outside.ts';
import { listFrames } from '../stack.ts';

/** The realm's `util.inspect.defaultOptions`. */
export const inspectOptions: InspectOptions = { depth: 2 };

interface Sink {
  write(text: string): unknown;
}

interface Options {
  readonly stdout: Sink;
  readonly stderr?: Sink | undefined;
  readonly inspectOptions?: InspectOptions;
  readonly groupIndentation?: number;
}

function Console(first: Sink | Options, second?: Sink): object {
  const { stdout, stderr = stdout, ...options }: Options = 'write' in first ? { stdout: first, stderr: second } : first;
  const streams = { stdout, stderr } as Record<'stdout' | 'stderr', NodeJS.WritableStream>;
  const settings = { inspectOptions, ...options, ...streams, ignoreErrors: false };
  // The default mode would read the computer's environment, but Node rejects a mode beside `colors`.
  const mode = settings.inspectOptions?.colors === undefined && { colorMode: false };
  const console = new (real('console').Console)({ ...settings, ...mode });
  const starts = new Map<unknown, number>();
  const timeLog = (label = 'default') =>
    console.log(`${label}: ${Math.round(performance.now() - starts.get(label)!)}ms`);
  const own = {
    ...borrowAll(console, /^[a-z]/),
    Console,
    // These only speak to a debugger.
    context: () => own,
    createTask: () => ({ run: (task: () => unknown) => task() }),
    profile() {},
    profileEnd() {},
    timeStamp() {},
    time: (label = 'default') => void starts.set(label, performance.now()),
    timeLog,
    timeEnd: timeLog,
    trace: (...args: unknown[]) =>
      console.error([`Trace: ${real('util').format(...args)}`, ...listFrames(new Error())].join('\n')),
  };
  return own;
}

export function createConsole(): object {
  return Console({ write: (text) => write(1, text) }, { write: (text) => write(2, text) });
}
