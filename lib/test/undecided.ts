/** What the runs of `fuzz` could not decide. A test that found no failure passes only without these. */
import { counted } from '../../sim/base/format.ts';
import type { Simulation } from '../../sim/engine/simulation.ts';
import { evaluate } from '../../sim/report/expectation.ts';

export class UndecidedTally {
  private runs = 0;
  /** The first run in which a check gave up, or that did not reach its end. */
  private incomplete: string | null = null;
  /** By property: why the first run did not decide it; null once any run has. */
  private readonly open = new Map<string, string | null>();

  add(seed: number, simulation: Simulation): void {
    const { plan, nowUs, finished, lastDisturbanceUs, watches, events } = simulation;
    this.runs++;
    if (!finished) this.incomplete ??= `seed ${seed} reached the limit of ${counted(events, 'event')}`;
    for (const { name, gaveUp } of watches)
      if (gaveUp !== null) this.incomplete ??= `with seed ${seed}, the check of "${name}" gave up: ${gaveUp.message}`;
    const watch = (name: string) => watches.find((monitor) => monitor.name === name);
    const evidence = { nowUs, finished, lastDisturbanceUs, watch, metric: noMetric };
    for (const expectation of plan.expect) {
      const { subject, text, result, finding } = evaluate(expectation, evidence);
      // Some runs draw no fault, and so have no deadline. That is harmless if others do.
      if (result !== 'undecided') this.open.set(subject, null);
      else if (!this.open.has(subject)) this.open.set(subject, `no run decided "${text}": ${finding}`);
    }
  }

  get reasons(): readonly string[] {
    if (this.runs === 0) return ['no run was completed: allow more "runs" or "seconds"'];
    return this.incomplete === null ? [...this.open.values()].filter((reason) => reason !== null) : [this.incomplete];
  }
}

const noMetric = () => ({ value: null, unit: '', why: 'fuzz measures no metrics' });
