/**
 * Several runs of one scenario, which advance together in steps of virtual time. What is shown of them is
 * always a step, so that all rows are of the same moment.
 */
import { maxOf } from '../../sim/base/collections.ts';
import type { Action, Plan } from '../../sim/index.ts';
import { findUnequalConditions, type UnequalCondition } from '../../sim/report/conditions.ts';
import { actionLabel, toScriptEntry } from '../../sim/scenario/label.ts';
import type { TimedInjection } from '../timeline/timeline.ts';
import { Track } from './track.ts';

export interface VariedRun {
  /** Its levels of the factors that vary: `gossip`, `20s`. */
  readonly label: string;
  readonly plan: Plan;
  /** Virtual time to stop at. */
  readonly limitUs: number;
}

export interface Experiment {
  /** That of the scenario. */
  readonly title: string;
  /** The names of the factors that have several levels. */
  readonly factors: readonly string[];
  readonly runs: readonly VariedRun[];
}

/** Wraps the work on one run, so that an error can name it. */
export type Attempt = <T>(run: number, work: () => T) => T;

const MAX_STEPS = 1000;
/** The steps that one run takes before the next run's turn. Each turn begins with cold processor caches. */
const MAX_TURN = 16;

/** The smallest of 1, 2, 5, 10, 20, … microseconds that is not less. */
function roundUpStepUs(leastUs: number): number {
  for (let us = 1; ; us *= 10) for (const factor of [1, 2, 5]) if (us * factor >= leastUs) return us * factor;
}

export class Runs {
  readonly experiment: Experiment;
  readonly endUs: number;
  readonly stepUs: number;
  readonly unequal: readonly UnequalCondition[];
  /** The last step that all runs have reached; −1 before the first. */
  ready = -1;
  /** What the user has done to all runs, in the order of time. */
  injections: readonly TimedInjection[] = [];
  /** Why the latest injection is not among `injections`. */
  notice: string | null = null;
  /** One for each run, as soon as `ready` is 0. */
  tracks: Track[] = [];
  /** The step that some runs may have reached already. It is `ready` when all have. */
  private goal = -1;
  /** The latest injection, until the runs have reached it. */
  private untried: TimedInjection | null = null;
  private readonly attempt: Attempt;

  constructor(experiment: Experiment, attempt: Attempt = (_, work) => work()) {
    this.experiment = experiment;
    this.attempt = attempt;
    this.endUs = maxOf(experiment.runs.map(({ limitUs }) => limitUs));
    this.stepUs = roundUpStepUs(this.endUs / MAX_STEPS);
    this.unequal = findUnequalConditions(
      experiment.runs.map(({ plan }) => plan),
      true,
    );
  }

  /** For the hosts, the faults and the requests; missing if they are the same in all runs. */
  get differsFromUs(): Readonly<Record<string, number>> {
    const latestFirst = this.unequal.toSorted((a, b) => b.fromUs - a.fromUs);
    return Object.fromEntries(latestFirst.flatMap(({ subject, fromUs }) => (subject ? [[subject, fromUs]] : [])));
  }

  /** The last step at or before that time. The end is always a step. */
  stepAt(timeUs: number): number {
    return timeUs >= this.endUs ? Math.ceil(this.endUs / this.stepUs) : Math.floor(Math.max(0, timeUs) / this.stepUs);
  }

  timeOf(step: number): number {
    return Math.min(this.endUs, step * this.stepUs);
  }

  /** Simulates until all runs have reached this step. @returns false if the time was up before. */
  advance(step: number, isTimeUp: () => boolean = () => false): boolean {
    while (this.ready < step) {
      if (this.goal === this.ready) this.goal = this.chooseGoal(step);
      if (!this.experiment.runs.every((_, run) => this.bringToGoal(run, isTimeUp))) return false;
      this.ready = this.goal;
      const timeUs = this.timeOf(this.ready);
      for (const injection of this.injections) if (injection.timeUs === timeUs) this.carryOut(injection);
    }
    return true;
  }

  /** Lets all runs catch up with the furthest. */
  align(): void {
    this.advance(Math.max(0, this.goal));
  }

  private chooseGoal(step: number): number {
    const injected = this.injections.map(({ timeUs }) => this.stepAt(timeUs)).filter((each) => each > this.ready);
    return this.ready < 0 ? 0 : Math.min(step, this.ready + MAX_TURN, ...injected);
  }

  private bringToGoal(run: number, isTimeUp: () => boolean): boolean {
    const { plan, limitUs } = this.experiment.runs[run];
    return this.attempt(run, () => {
      this.tracks[run] ??= new Track(plan, limitUs);
      const track = this.tracks[run];
      while (track.readings.length <= this.goal)
        if (!track.advance(this.timeOf(track.readings.length), isTimeUp) || isTimeUp()) return false;
      return true;
    });
  }

  /** Later injections stay. Runs that are beyond this step begin again. */
  inject(action: Action, step: number): void {
    const timeUs = this.timeOf(step);
    if (timeUs >= this.endUs) {
      this.notice = 'The runs are over. Go back to add a fault.';
      return;
    }
    const injection = { action, label: actionLabel(action), entry: toScriptEntry(action), timeUs };
    this.injections = [...this.injections, injection].sort((a, b) => a.timeUs - b.timeUs);
    this.untried = injection;
    if (this.ready !== step || this.goal !== step) this.restart();
    else this.carryOut(injection);
  }

  /** Back to the runs as they are written. */
  reset(): void {
    if (this.injections.length === 0) return;
    this.injections = [];
    this.restart();
  }

  private carryOut(injection: TimedInjection): void {
    const changes = this.tracks.map((track, index) => this.attempt(index, () => track.inject(injection)));
    if (injection !== this.untried) return;
    this.untried = null;
    if (changes.includes(true)) return;
    this.injections = this.injections.filter((each) => each !== injection);
    this.notice = `Nothing changed: ${injection.label}.`;
  }

  private restart(): void {
    this.ready = -1;
    this.goal = -1;
    this.tracks = [];
  }
}
