/**
 * The live processes of this thread. To continue a history, it takes the process that has had
 * exactly those inputs. If the run went back, it starts another one and feeds it the history again,
 * which also checks that the code is deterministic.
 */
import { formatDuration } from '../../sim/base/time.ts';
import { NondeterminismError } from '../../sim/contract/hosting.ts';
import { behaviourOf, type History, type StepInput } from './history.ts';
import type { Output, Process } from './program.ts';

interface Live {
  readonly process: Process;
  /** The inputs that it has had. */
  history: History;
}

/** Two runs side by side, as in `diff` and `verify`, must not restart each other's processes. */
const MAX_LIVE_PER_NODE = 2;

/** By the node's name, the least recently used first. */
const liveProcesses = new Map<string, Live[]>();

/** Runs the step after a history. @param extend makes the new history from its output. */
export function runStep(history: History, input: StepInput, extend: (output: Output) => History): History {
  const { name } = history.origin.launch;
  const pool = liveProcesses.get(name) ?? [];
  liveProcesses.set(name, pool);
  const { live, missing } = takeProcess(pool, history);
  let keeps = false;
  try {
    for (const step of missing) checkSame(step, live.process.step(step.atUs, step.line, step.wallOffsetUs));
    live.history = extend(live.process.step(input.atUs, input.line, input.wallOffsetUs));
    keeps = live.history.output.exit === null;
    return live.history;
  } finally {
    if (keeps) pool.push(live);
    else live.process.stop();
  }
}

/** Runs the last step of a history again. @throws NondeterminismError if its output differs. */
export function repeatStep(parent: History, known: History): History {
  return runStep(parent, known, (output) => {
    checkSame(known, output);
    return known;
  });
}

/** Takes the process that is nearest to a history out of the pool, or starts one. */
function takeProcess(pool: Live[], target: History): { live: Live; missing: readonly History[] } {
  const missing: History[] = [];
  let history = target;
  for (; history.parent !== null; history = history.parent) {
    const index = pool.findIndex((live) => live.history === history);
    if (index >= 0) return { live: pool.splice(index, 1)[0], missing: missing.reverse() };
    missing.push(history);
  }
  if (pool.length >= MAX_LIVE_PER_NODE) pool.shift()?.process.stop();
  const { program, launch } = target.origin;
  return { live: { process: program.start(launch), history }, missing: missing.reverse() };
}

function checkSame({ origin, atUs, line, output }: History, again: Output): void {
  if (behaviourOf(again) === behaviourOf(output)) return;
  const [first, second] = describeDifference(output, again);
  throw new NondeterminismError(
    [
      `${origin.program.name} is not deterministic: ${origin.launch.name} got the same inputs again, and behaved differently at ${formatDuration(atUs)}`,
      `  input:       ${line === null ? 'none (its start, or a timer)' : excerpt(line, 0)}`,
      `  first time:  ${first}`,
      `  second time: ${second}`,
      '  hint: it may read something outside the simulation, such as a file, a process id or a memory address',
    ].join('\n'),
  );
}

/** The first part in which two outputs differ. */
function describeDifference(one: Output, other: Output): readonly [string, string] {
  const [left, right] = [one, other].map(({ lines, wakeUs, exit }) => [
    ...lines,
    ...(exit === null ? [] : [`ends: ${exit.message.split('\n')[0]}`]),
    wakeUs === null ? 'waits for an input' : `waits until ${wakeUs}us`,
  ]);
  const index = Math.max(
    0,
    left.findIndex((text, i) => text !== right[i]),
  );
  const [first, second = ''] = [left[index], right[index]];
  const column = first.split('').findIndex((character, i) => character !== second[i]);
  return [excerpt(first, column), excerpt(second, column)];
}

const EXCERPT_LENGTH = 160;

/** A part of a long line that includes this column. */
function excerpt(text: string, column: number): string {
  const from = column < EXCERPT_LENGTH - 20 ? 0 : column - EXCERPT_LENGTH / 2;
  const to = from + EXCERPT_LENGTH;
  return `${from > 0 ? '…' : ''}${text.slice(from, to)}${to < text.length ? '…' : ''}`;
}

/** Stops all processes of this thread. Runs can go on afterwards: their histories are fed again. */
export function stopProcesses(): void {
  for (const pool of liveProcesses.values()) for (const { process } of pool) process.stop();
  liveProcesses.clear();
}

// A browser has no `process`, and starts no programs.
(globalThis as { process?: { once(event: 'exit', listener: () => void): void } }).process?.once('exit', stopProcesses);
