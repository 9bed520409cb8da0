/**
 * Plays the list of steps, and says which step the picture shows. The list is in use at the pace
 * `hops`, and at any other pace from a key for a step until the run plays again.
 */
import { MILLISECOND, SECOND } from '../../sim/base/time.ts';
import type { InFlight } from '../../sim/index.ts';
import type { IsTimeUp } from '../clock.ts';
import { assessEnding, MAX_QUIET_US } from '../step-by-step/ending.ts';
import { MAX_SCOUTED_NODES } from '../step-by-step/scout.ts';
import type { PlaybackStep, RepairStep } from '../step-by-step/step.ts';
import type { StepFilter, StepList } from '../step-by-step/step-list.ts';
import { readMoment } from '../time-travel/player.ts';
import { compareMoments, type Moment } from '../timeline/timeline.ts';
import { DWELL_MS, HOP_MS, Pacer, type PacerOptions } from './pacer.ts';
import type { Pace } from './speed.ts';

/** A message with a longer latency is seen only for the last part of its way. */
const LOOKAHEAD_US = 10 * SECOND;
/** After a key, the idle time before the next step takes at most this long. */
const MAX_IDLE_MS = 400;
/** While a repair is silent, the time since its last step doubles within this much real time, or less. */
const WAIT_MS = 3000;

interface StepPacerOptions extends PacerOptions {
  readonly list: StepList;
  readonly canProlong: () => boolean;
  /** Runs a slice of work after pending input, and then draws a frame. */
  readonly defer: (work: (isTimeUp: IsTimeUp) => void) => void;
}

export class StepPacer extends Pacer {
  private readonly list: StepList;
  private readonly defer: StepPacerOptions['defer'];
  private readonly canProlong: () => boolean;
  private isOn = false;
  private isCatchingUp = false;
  /** The step whose message the pacer is moving, and where it has left the run. */
  private approach: { readonly step: PlaybackStep; readonly at: Moment } | null = null;
  /** The ending of a repair that the end of the run cuts short. */
  private cutShort: RepairStep | null = null;
  /** How long the idle time before the next step has been playing. */
  private idleMs = 0;

  constructor(options: StepPacerOptions) {
    super(options);
    this.list = options.list;
    this.defer = options.defer;
    this.canProlong = options.canProlong;
  }

  get isAvailable(): boolean {
    return this.player.simulation.world.size <= MAX_SCOUTED_NODES;
  }

  override get progress(): number | null {
    return (this.isLookingAhead || this.isCatchingUp) && this.isFarBehind ? this.list.progress : null;
  }

  /** Whether it would take too long for one frame to find the steps up to this moment. */
  get isFarBehind(): boolean {
    return this.isActive && !this.player.isSeeking && this.list.isFarBehind;
  }

  private get isActive(): boolean {
    return this.isOn && this.isAvailable;
  }

  override readStep(): PlaybackStep | null {
    const { list, approach, player } = this;
    if (!this.isActive || player.isSeeking) return null;
    if (approach !== null && compareMoments(approach.at, readMoment(player)) === 0) return approach.step;
    this.approach = null;
    if (!list.isFarBehind) return this.endWithRun(list.findLast(this.createFilter()));
    this.catchUpLater();
    return null;
  }

  override showSteps(): void {
    this.isOn = true;
  }

  override hideSteps(): void {
    this.isOn = false;
  }

  /** Turns to the list, which continues the request that the user has been looking at. */
  takeOver(direction: 1 | -1): void {
    const { follower } = this;
    if (!this.isAvailable || (this.isOn && follower.heldAt === null)) return;
    const followed = follower.current(false, false);
    if (followed !== null && (followed.endUs === null || direction === -1)) this.list.preferred = followed.id;
    follower.heldAt = null;
    this.isOn = true;
  }

  /** The step before this moment. Without one: the moment before the list begins. */
  findPrevious(isTimeUp: IsTimeUp): Moment | 'busy' {
    const [here, accepts] = [readMoment(this.player), this.createFilter()];
    this.approach = null;
    this.isLookingAhead = !this.list.catchUp(isTimeUp);
    if (this.isLookingAhead) return 'busy';
    const step = this.list.findLast((each) => accepts(each) && compareMoments(each, here) < 0);
    if (step === null && this.list.lengthen()) return this.findPrevious(isTimeUp);
    const event = this.list.firstEvent - 1;
    const past = this.player.timeline.injections.filter(({ afterEvent }) => afterEvent < event);
    return step ?? { event, injections: past.length, timeUs: 0 };
  }

  override goToEnding(untilUs: number): void {
    const { list, player } = this;
    if (!this.isActive || untilUs - player.simulation.nowUs > MILLISECOND) return;
    const step = list.findNext(
      ({ kind }) => kind === 'ending',
      Math.min(untilUs, player.limitUs),
      () => false,
    );
    if (step !== null && step !== 'busy') player.goToPosition(player.timeline, step, step.timeUs);
  }

  override reset(pace: Pace): void {
    super.reset(pace);
    this.idleMs = 0;
    if (pace.playing && pace.speed.kind !== 'hops') this.isOn = false;
  }

  override play(elapsedMs: number, isTimeUp: IsTimeUp, pace: Pace): boolean {
    // A single request in real time is not worth a second run.
    if (pace.afterwards === undefined) this.takeOver(1);
    if (!this.isActive) return super.play(elapsedMs, isTimeUp, pace) || pace.steps !== undefined;
    if (pace.steps === undefined) return this.playSteps(elapsedMs, isTimeUp);
    // If the user has already asked for a further step, this one takes no time.
    return this.playOneStep(pace.steps > 1 ? MAX_IDLE_MS + HOP_MS : elapsedMs, isTimeUp);
  }

  protected override showInjection(): boolean {
    return !this.isActive && super.showInjection();
  }

  /** @returns whether the user's own request has just ended. */
  private playSteps(elapsedMs: number, isTimeUp: IsTimeUp): boolean {
    const { player, follower } = this;
    let leftMs = this.spendTime(elapsedMs);
    while (leftMs > 0 && this.dwellMs === 0 && !player.isAtEnd) {
      const usPerMs = this.waitingUsPerMs;
      const untilUs = player.simulation.nowUs + Math.ceil(leftMs * usPerMs) + LOOKAHEAD_US;
      const step = this.findNext(untilUs, isTimeUp);
      if (step === 'busy') break;
      if (step?.kind !== 'hop' && step?.kind !== 'result') this.requestMs = 0;
      leftMs = this.moveTowards(step, leftMs, usPerMs, isTimeUp);
      if (step === null || !this.hasReached(step)) break;
      if (step.kind !== 'request' && step.kind !== 'hop') [this.dwellMs, this.requestMs] = [DWELL_MS, 0];
      if (step.kind === 'result' && step.request === follower.own?.id) return true;
      if (isTimeUp()) break;
    }
    return false;
  }

  /** An ending can be minutes away, so idle time passes ever faster until then. */
  private get waitingUsPerMs(): number {
    const { list, player, idleUsPerMs } = this;
    const last = list.isFarBehind || list.findOpenRepair() === null ? null : list.findLast(() => true);
    return Math.max(idleUsPerMs, last === null ? 0 : (player.simulation.nowUs - last.timeUs) / WAIT_MS);
  }

  /** Without a further step, the run plays to its end. @returns whether the step is reached. */
  private playOneStep(ms: number, isTimeUp: IsTimeUp): boolean {
    const step = this.findNext(this.player.limitUs, isTimeUp);
    if (step === 'busy') return false;
    const { limitUs, simulation } = this.player;
    const usPerMs = ((step?.timeUs ?? limitUs) - simulation.nowUs) / Math.max(1, MAX_IDLE_MS - this.idleMs);
    this.idleMs += ms;
    this.moveTowards(step, ms, Math.max(this.idleUsPerMs, usPerMs), isTimeUp);
    return step !== null && this.hasReached(step);
  }

  private findNext(untilUs: number, isTimeUp: IsTimeUp): PlaybackStep | null | 'busy' {
    const { list, player } = this;
    const accepts = this.createFilter();
    let step = list.findNext(accepts, untilUs, isTimeUp);
    // A branch goes on until its repair has an ending.
    if (untilUs >= player.limitUs && step !== 'busy' && this.canProlong() && list.findOpenRepair() !== null) {
      step ??= list.findNext(accepts, untilUs + MAX_QUIET_US, isTimeUp);
      if (step !== null && step !== 'busy') player.prolong((Math.floor(step.timeUs / SECOND) + 1) * SECOND);
    }
    this.isLookingAhead = step === 'busy';
    return step;
  }

  /** If the run ends during a repair, the last step says how the system stands there. */
  private endWithRun(last: PlaybackStep | null): PlaybackStep | null {
    const { player, list } = this;
    const here = readMoment(player);
    if (!player.isAtEnd || player.simulation.contractViolation !== null) return last;
    // The user's own request keeps the picture.
    if (last === null || last.timeUs === here.timeUs || ('request' in last && last.isInjected)) return last;
    const repair = list.findOpenRepair();
    if (repair === null) return last;
    // The view is rebuilt for each new object.
    if (this.cutShort?.repair !== repair || compareMoments(this.cutShort, here) !== 0) {
      const ending = assessEnding(player.simulation);
      this.cutShort = { ...here, kind: 'ending', repair, ending };
    }
    return this.cutShort;
  }

  /** Skips the idle time before a step, and moves its message. @returns the real time that is left. */
  private moveTowards(step: PlaybackStep | null, ms: number, usPerMs: number, isTimeUp: IsTimeUp): number {
    const { simulation } = this.player;
    const { nowUs } = simulation;
    const isOver = () => (step !== null && this.hasReached(step)) || isTimeUp();
    // A system that is not deterministic can miss a step of the hidden run, and must not wait for it.
    const stopUs = step !== null && step.timeUs > nowUs ? step.timeUs : Infinity;
    const untilUs = Math.min(nowUs + Math.ceil(ms * usPerMs), stopUs);
    if (!this.findFlight(step)) this.playUntil(untilUs, () => isOver() || this.findFlight(step) !== undefined);
    const flight = this.findFlight(step);
    // An injection at the very time of an ending is the step after it.
    if (step?.kind === 'ending' && this.player.position.injections > step.injections) {
      this.player.goToPosition(this.player.timeline, step, step.timeUs);
      this.player.finishSeek();
    }
    let leftMs = Math.max(0, ms - (simulation.nowUs - nowUs) / usPerMs);
    this.approach = null;
    if (step === null || flight === undefined) return leftMs;
    // A stalled transfer does not know when it will arrive, but the step does.
    const timed = { ...flight, arrivesAtUs: step.timeUs };
    leftMs = this.playHop(timed, HOP_MS * ('request' in step ? this.shareLeft(timed) : 1), leftMs, isOver);
    if (!this.hasReached(step)) this.approach = { step, at: readMoment(this.player) };
    return leftMs;
  }

  private findFlight(step: PlaybackStep | null): InFlight | undefined {
    const { simulation } = this.player;
    const arrival = step?.arrival;
    if (arrival === undefined || simulation.nowUs < arrival.bornUs) return undefined;
    return simulation.findInFlight(({ sequence }) => sequence === arrival.sequence).at(0);
  }

  private hasReached(step: PlaybackStep): boolean {
    return compareMoments(readMoment(this.player), step) >= 0;
  }

  /** No request of the scenario takes the picture from the user's own. */
  private createFilter(): StepFilter {
    const { id = Infinity } = this.follower.own ?? {};
    return (step) => !('request' in step) || step.isInjected || step.request <= id;
  }

  private catchUpLater(): void {
    if (this.isCatchingUp) return;
    this.isCatchingUp = true;
    this.defer((isTimeUp) => {
      this.isCatchingUp = false;
      if (this.isActive && !this.player.isSeeking && !this.list.catchUp(isTimeUp)) this.catchUpLater();
    });
  }
}
