/** How the benchmark is printed. */
import { arch, cpus, freemem, loadavg, platform, totalmem } from 'node:os';
import { asGiB, type Measurement, type Outcome } from './benchmark.ts';

const NAME_WIDTH = 42;
const VALUE_WIDTH = 10;
const TARGET_WIDTH = 13;

/** The host, on which the results depend. */
export function machineLines(): string[] {
  const cores = cpus();
  const lines = [
    `${cores[0]?.model.trim() ?? 'unknown processor'}, ${cores.length} cores, ${asGiB(totalmem())}, ${platform()} ${arch()}; Node ${process.version}, V8 ${process.versions.v8}`,
  ];
  const [load] = loadavg();
  // Rates count the processor time of one thread, but other processes still take caches and memory.
  if (load > 1)
    lines.push(
      `The machine is busy (load ${load.toFixed(1)}, ${asGiB(freemem())} free): figures will be worse than they are on a quiet one.`,
    );
  return lines;
}

export function headLine(): string {
  return line('', 'measured', 'first mark', 'goal');
}

/** One line, or two if the details do not fit on the first. */
export function outcomeLine(name: string, outcome: Outcome, columns: number): string {
  const { value, threshold, reached, goal = '', goalReached = true, details } = outcome;
  const start = line(name, value, formatTarget(threshold, reached), formatTarget(goal, goalReached));
  const long = `${start}  ${details}`;
  return long.length <= columns || details === '' ? long.trimEnd() : `${start.trimEnd()}\n    ${details}`;
}

export function failureLine(name: string, reason: string): string {
  return `${name.padEnd(NAME_WIDTH)} ${'failed'.padStart(VALUE_WIDTH)}  ${reason}`;
}

function formatTarget(target: string, reached: boolean): string {
  return target === '' ? '' : `${target} ${reached ? '✓' : '✗'}`;
}

function line(name: string, value: string, threshold: string, goal: string): string {
  return `${name.padEnd(NAME_WIDTH)} ${value.padStart(VALUE_WIDTH)} ${threshold.padStart(TARGET_WIDTH)} ${goal.padStart(TARGET_WIDTH)}`;
}

/** The thresholds and goals that were missed. */
export function closingLines(outcomes: readonly Measurement[]): string[] {
  const missed = outcomes.filter(({ outcome }) => !outcome.reached);
  const short = outcomes.filter(({ outcome }) => outcome.goalReached === false);
  const list = (some: typeof outcomes, target: (outcome: Outcome) => string | undefined) =>
    some.map(({ name, outcome }) => `  ${name}: ${outcome.value}, not ${target(outcome)}`);
  const lines: string[] = [];
  if (missed.length > 0) lines.push('First marks missed:', ...list(missed, ({ threshold }) => threshold));
  if (short.length > 0) lines.push('Goals not reached:', ...list(short, ({ goal }) => goal));
  return lines;
}
