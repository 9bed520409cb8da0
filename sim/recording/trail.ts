import type { Simulation } from '../engine/simulation.ts';

/**
 * Short checks of a run at regular intervals: the last three hexadecimal digits of its fingerprint.
 * The next check finds a difference with a probability of 4095 in 4096. In addition, each moment
 * and the end have the complete fingerprint.
 *
 * Short runs have a check for each event, so the first different event is known exactly. In longer
 * runs the interval doubles whenever there are too many checks, so only a range of events is known.
 */
export interface Trail {
  /** Events between two checks; at least 1. */
  readonly every: number;
  /** Three hexadecimal digits each. */
  readonly checks: readonly string[];
}

/** Takes 16 KiB of text. */
export const MOST_CHECKS = 4096;

export function checkOf(fingerprint: string): string {
  return fingerprint.slice(-3);
}

/** Collects the checks of a run while it is played forward. */
export class TrailRecorder {
  private every = 1;
  private checks: string[] = [];
  private readonly most: number;

  constructor(most = MOST_CHECKS) {
    this.most = most;
  }

  /** Looks at the run between two steps. A step may count as several events. */
  show(run: Pick<Simulation, 'events' | 'fingerprint'>): void {
    while ((this.checks.length + 1) * this.every <= run.events) {
      this.checks.push(checkOf(run.fingerprint));
      if (this.checks.length < this.most) continue;
      this.checks = this.checks.filter((_, index) => index % 2 === 1);
      this.every *= 2;
    }
  }

  get trail(): Trail {
    return { every: this.every, checks: this.checks.slice() };
  }
}
