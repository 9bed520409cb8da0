/** Adds timelines, extends them and deletes them. A `Runner` executes one, and a `Seeker` moves among them. */
import type { Action, Plan } from '../../sim/index.ts';
import { explainRecordedOnly } from '../../sim/recording/outputs.ts';
import { type EditedScenario, type Injection, type Moment, type Timeline, TRUNK } from '../timeline/timeline.ts';
import { positionOf } from './checkpoints.ts';
import type { InjectionResult } from './runner.ts';
import { Seeker } from './seeker.ts';

export class Player extends Seeker {
  /**
   * Injects an action at the time on the clock. At the end of a branch, this extends the branch.
   * Anywhere else, a new branch starts. An injection that changes nothing is undone.
   * @param untilUs the branch lasts at least until this time.
   */
  inject(action: Action, label: string, entry: Injection['entry'], untilUs = 0): InjectionResult {
    const { timeline } = this;
    const { nowUs: atUs, finished } = this.simulation;
    const coolDownUs = this.coolDownUntil(untilUs);
    if (untilUs > this.limitUs) this.moveEnd(coolDownUs);
    try {
      return this.injectNow({ action, label, entry, atUs }, coolDownUs);
    } finally {
      // If the injection was undone, the run has its old end again.
      if (finished && this.timeline === timeline) this.forward(atUs);
    }
  }

  /**
   * Starts a branch with another scenario and no injections, and goes to its start.
   * @throws StartupError
   */
  fork({ id: parent, coolDownUs }: Timeline, edited: EditedScenario): void {
    const id = this.tree.nextId;
    this.addAtStart({ id, name: `branch ${id}`, parent, injections: [], edited, coolDownUs });
  }

  /** If this is the current timeline, the caller must seek another one. */
  deleteBranch(timeline: Timeline): void {
    this.tree.delete(timeline);
  }

  /** Lets the current branch last at least until this time. */
  prolong(untilUs: number): void {
    if (!this.isOnBranch || untilUs <= this.limitUs) return;
    const timeline = { ...this.timeline, coolDownUs: this.coolDownUntil(untilUs) };
    this.moveEnd(timeline.coolDownUs);
    this.tree.extend(timeline, this.log.markers.upTo(this.state.frontier, this.simulation.plan.expect));
    this.setTimeline(timeline);
  }

  private coolDownUntil(untilUs: number): number | undefined {
    const { durationUs, coolDownUs = 0 } = this.simulation.plan;
    return untilUs > durationUs ? coolDownUs + untilUs - durationUs : this.timeline.coolDownUs;
  }

  /** The last checks of a finished run are undone, because a longer run would not make them here. */
  private moveEnd(coolDownUs: number | undefined): void {
    const { nowUs, finished } = this.simulation;
    if (finished) this.returnToLastEvent();
    this.setCoolDown(coolDownUs);
    this.advanceClock(nowUs);
  }

  /**
   * Adds the timeline of a recording, before anything was played, and goes to its start.
   * @param part for one of several branches of a lecture.
   */
  addRecording(
    name: string,
    injections: readonly Injection[],
    part?: Pick<Timeline, 'parent' | 'coolDownUs' | 'edited'>,
  ): Timeline {
    const timeline: Timeline = { id: this.tree.nextId, name, parent: TRUNK.id, injections, ...part };
    this.hasParts ||= part !== undefined;
    this.recorded.add(timeline);
    this.addAtStart(timeline);
    return timeline;
  }

  private addAtStart(timeline: Timeline): void {
    const { markers, origin, simulation } = this.findRun(timeline);
    this.tree.add(timeline, markers.upTo(positionOf(origin)), simulation);
    this.switchTo(timeline);
    this.finishSeek();
    this.recordProgress();
  }
}

export function readMoment({ simulation: { events, injections, nowUs } }: Player): Moment {
  return { event: events, injections: injections.length, timeUs: nowUs };
}

/** Null if branches are possible. Hosted code may be missing, as in an HTML file. */
export function explainNoBranches(plan: Plan): string | null {
  if (plan.live !== undefined) return '"What if" needs a simulated run, and real processes made this one.';
  const reason = explainRecordedOnly(plan);
  return reason === null ? null : `"What if" is not possible: ${reason}.`;
}
