/** Progress of a run, and how long it took. */

import { counted, formatNumber } from '../../sim/base/format.ts';
import { formatDuration, type Simulation } from '../../sim/index.ts';
import { CheckTimes } from './check-times.ts';
import type { Shell } from './shell.ts';
import { bar, StatusLine } from './status-line.ts';

export interface RunPosition {
  readonly nowUs: number;
  readonly events: number;
}

/** On a terminal one line that is updated, elsewhere a new line from time to time. */
export class Progress {
  private readonly line: StatusLine;
  private readonly limitUs: number;
  private readonly checks = new CheckTimes();

  constructor(shell: Pick<Shell, 'err' | 'nowMs'>, limitUs: number) {
    this.line = new StatusLine(shell, 5_000, 60_000);
    this.limitUs = limitUs;
  }

  tick(reached: RunPosition & Partial<Pick<Simulation, 'setCheckTimer'>>): void {
    reached.setCheckTimer?.(this.checks.timer);
    this.line.show(() => progressLine(reached, this.limitUs, this.line.elapsedMs, this.checks.findDominant()));
  }

  /** Virtual time stands still during a linearizability check, which may take many seconds. */
  readonly onSearch = (steps: number, budget: number): void => {
    this.line.show(() => `Checking linearizability: step ${formatNumber(steps)} of at most ${formatNumber(budget)}`);
  };

  /** Replaces the progress line with the total time. */
  finish(reached: RunPosition): void {
    this.line.leave(costLine(reached, this.line.elapsedMs));
  }

  /** Removes the progress line, before the report or an error message. */
  clear(): void {
    this.line.leave();
  }
}

/**
 * `3m20s of 10m (33%), 1,234,567 events, 850,000/s, about 12 s left`.
 * @param slowProperty the costliest property, if checks take most of the time. It replaces the events.
 */
export function progressLine(
  { nowUs, events }: RunPosition,
  limitUs: number,
  elapsedMs: number,
  slowProperty: string | null = null,
): string {
  const share = limitUs === 0 ? 1 : nowUs / limitUs;
  const parts = [
    `${formatDuration(wholeSeconds(nowUs))} of ${formatDuration(limitUs)} (${Math.floor(share * 100)}%)`,
    ...(slowProperty === null
      ? [counted(events, 'event'), `${perSecond(events, elapsedMs)}/s`]
      : [`mostly checking "${slowProperty}" (faster: --set check=1s)`]),
  ];
  // Too early for an estimate.
  if (share > 0.02) parts.push(`about ${timeLeft((elapsedMs * (1 - share)) / share)} left`);
  return parts.join(', ');
}

export function costLine({ nowUs, events }: RunPosition, elapsedMs: number): string {
  const virtual = `${formatDuration(nowUs)} of virtual time in ${wallTime(elapsedMs)}`;
  return `${virtual}: ${counted(events, 'event')}, ${perSecond(events, elapsedMs)}/s`;
}

/** For many runs: `[######      ] 120 of 240 runs, 4.1/s`. */
export function barLine(done: number, all: number, what: string, perMs: number): string {
  return `${bar(done / all)} ${formatNumber(done)} of ${counted(all, what)}, ${formatNumber(perMs * 1000, 2)}/s`;
}

function wholeSeconds(us: number): number {
  return us < 1_000_000 ? us : us - (us % 1_000_000);
}

/** Three digits: the others change from run to run. */
function perSecond(events: number, elapsedMs: number): string {
  return formatNumber(Number(((events * 1000) / Math.max(1, elapsedMs)).toPrecision(3)));
}

/** An estimate needs no fractions. */
export function timeLeft(ms: number): string {
  return ms < 10_000 ? `${Math.ceil(ms / 1000)} s` : wallTime(ms);
}

function wallTime(ms: number): string {
  if (ms < 1_000) return `${Math.round(ms)} ms`;
  if (ms < 10_000) return `${(ms / 1000).toFixed(1)} s`;
  const whole = Math.round(ms / 1000);
  return whole < 120 ? `${whole} s` : `${Math.round(whole / 60)} min`;
}
