/** Progress of a hunt: a bar, the rate, and the findings so far. */
import type { Failure } from '../../sim/hunt/failure.ts';
import { counted, formatNumber } from '../../sim/report/format.ts';
import type { Shell } from '../shell/shell.ts';
import { bar, StatusLine } from '../shell/status-line.ts';
import type { Results } from './results.ts';

const LINE_MS = 10_000;

export class HuntProgress {
  private readonly line: StatusLine;
  private readonly count: number;
  /** Seeds that were done before the hunt was resumed. */
  private readonly before: number;

  constructor(shell: Pick<Shell, 'err' | 'nowMs'>, count: number, before: number) {
    this.line = new StatusLine(shell, LINE_MS);
    this.count = count;
    this.before = before;
  }

  /** Reports a finding at once, with its file. */
  found({ property }: Failure, seed: number, file: string): void {
    this.line.leave(`${property} fails with seed ${seed}: ${file}`);
  }

  tick(results: Results, deaths: number): void {
    this.line.show(() => this.text(results, deaths));
  }

  finish(results: Results, deaths: number): void {
    this.line.leave(this.text(results, deaths));
  }

  /** `[############            ] 500 of 1,000 seeds, 33/s, 2 findings (17 times)`. */
  private text({ seeds, tally }: Results, deaths: number): string {
    const { times, findings } = tally;
    const rate = ((seeds - this.before) * 1000) / Math.max(1, this.line.elapsedMs);
    const found =
      findings.length === 0 ? 'nothing found' : `${counted(findings.length, 'finding')} (${counted(times, 'time')})`;
    const died = deaths === 0 ? '' : `, ${counted(deaths, 'thread')} died and replaced`;
    return `${bar(seeds / this.count)} ${formatNumber(seeds)} of ${counted(this.count, 'seed')}, ${formatNumber(rate, 2)}/s, ${found}${died}`;
  }
}
