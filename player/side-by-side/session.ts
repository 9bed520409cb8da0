/**
 * Plays several runs on one clock. It draws nothing: a UI shows `read`, and sends back the user's actions.
 * It simulates in short slices, so that keys are answered also while it goes to the end.
 */
import { SECOND } from '../../sim/base/time.ts';
import type { Clock } from '../clock.ts';
import { nextSpeed, SPEEDS, type Speed } from '../pacing/speed.ts';
import { type Board, buildBoard, findShownTime } from './board.ts';
import { type Attempt, type Experiment, Runs } from './runs.ts';
import { type HostFault, type HostRow, listHosts, toHostAction } from './what-if.ts';

export type SideBySideAction =
  | { readonly kind: 'play'; readonly direction?: 1 | -1 }
  | { readonly kind: 'pause' | 'faster' | 'slower' | 'fullSpeed' }
  | { readonly kind: 'goTo'; readonly timeUs: number }
  /** From the time that the user last asked for, so that two quick keys make two steps. */
  | { readonly kind: 'skip'; readonly us: number }
  | { readonly kind: 'whatIf'; readonly fault: HostFault; readonly hosts: readonly string[]; readonly plays?: boolean }
  /** Takes back all of the user's faults. */
  | { readonly kind: 'undo' };

export interface SideBySideState {
  /** Null until all runs have started. */
  readonly board: Board | null;
  readonly endUs: number;
  readonly isPlaying: boolean;
  readonly direction: 1 | -1;
  readonly speed: Speed;
  /** The runs have not reached the time that the user has asked for. */
  readonly isSeeking: boolean;
  readonly hasInjections: boolean;
  readonly notice: string | null;
}

export interface SideBySideOptions {
  readonly experiment: Experiment;
  readonly clock: Clock;
  /** Default: one at which the runs take about half a minute. An event or a hop belongs to one run, so neither is a speed here. */
  readonly speed?: Speed | undefined;
  readonly playing: boolean;
  /** Default: the time of the first requests. */
  readonly atUs?: number | undefined;
  readonly attempt?: Attempt | undefined;
  /** Called when there is a new frame. */
  readonly changed: () => void;
  /** Called when the runs cannot continue. */
  readonly fail: (error: unknown) => void;
}

const SLICE_MS = 20;
const FRAME_MS = 66;
/** While the runs cannot keep up, they get this many times as long as the last frame took. */
const WORK_PER_FRAME = 20;
const MAX_FRAME_MS = 500;
const DEFAULT_PLAYING_US = 40 * SECOND;

function chooseSpeed(spanUs: number): Speed {
  const isEnough = (speed: Speed) => speed.kind === 'time' && speed.factor >= Math.max(1, spanUs / DEFAULT_PLAYING_US);
  return SPEEDS.find(isEnough) ?? { kind: 'max' };
}

export class SideBySide {
  readonly runs: Runs;
  private readonly options: SideBySideOptions;
  private readonly firstUs: number;
  private isPlaying: boolean;
  private direction: 1 | -1 = 1;
  private speed: Speed;
  /** The time that the clock shows, as soon as the runs have reached it. */
  private wantedUs: number;
  private isSeeking = true;
  private tickedMs: number;
  /** While the runs cannot keep up, no frame is drawn before this time. */
  private nextFrameMs = -Infinity;
  private cancel = () => {};

  constructor(options: SideBySideOptions) {
    const { experiment, clock, playing, speed, atUs } = options;
    const { fromUs, untilUs } = findShownTime(experiment);
    this.options = options;
    this.runs = new Runs(experiment, options.attempt);
    this.firstUs = fromUs;
    this.isPlaying = playing;
    this.speed = speed ?? chooseSpeed(untilUs - fromUs);
    this.wantedUs = atUs ?? fromUs;
    this.tickedMs = clock.now();
    this.cancel = clock.soon(this.tick);
  }

  /** The step on the screen. */
  get step(): number {
    return Math.min(this.runs.ready, this.runs.stepAt(this.wantedUs));
  }

  /** @param cells the most that a strip may have, with the borders between its phases. */
  read(cells: number): SideBySideState {
    const { runs, step, isPlaying, direction, speed, isSeeking } = this;
    return {
      board: step < 0 ? null : buildBoard(runs, step, cells),
      endUs: runs.endUs,
      isPlaying,
      direction,
      speed,
      isSeeking,
      hasInjections: runs.injections.length > 0,
      notice: runs.notice,
    };
  }

  /** Those that all runs have, for a fault in all of them. */
  listHosts(): readonly HostRow[] {
    return this.step < 0 ? [] : listHosts(this.runs.tracks, this.step);
  }

  act(action: SideBySideAction): void {
    this.runs.notice = null;
    this.perform(action);
    this.tickedMs = this.options.clock.now();
    this.nextFrameMs = -Infinity;
    this.stop();
    this.tick();
  }

  /** Nothing happens until the next action. */
  stop(): void {
    this.cancel();
  }

  private perform(action: SideBySideAction): void {
    const { runs } = this;
    switch (action.kind) {
      case 'play':
        this.direction = action.direction ?? 1;
        if (this.direction === 1 && this.wantedUs >= runs.endUs && !this.isSeeking) this.wantedUs = this.firstUs;
        this.isPlaying = true;
        return;
      case 'pause':
        this.isPlaying = false;
        if (this.step >= 0) this.wantedUs = runs.timeOf(this.step);
        return;
      case 'faster':
      case 'slower': {
        const speed = nextSpeed(this.speed, action.kind === 'faster' ? 1 : -1);
        if (speed.kind !== 'events') this.speed = speed;
        return;
      }
      case 'fullSpeed':
        this.speed = { kind: 'max' };
        this.perform({ kind: 'play' });
        return;
      case 'goTo':
        this.isPlaying = false;
        this.seek(action.timeUs);
        return;
      case 'skip': {
        const us = Math.sign(action.us) * Math.max(Math.abs(action.us), runs.stepUs);
        this.perform({ kind: 'goTo', timeUs: runs.timeOf(runs.stepAt(this.wantedUs)) + us });
        return;
      }
      case 'whatIf': {
        const step = runs.stepAt(this.wantedUs);
        runs.inject(toHostAction(action.fault, action.hosts), step);
        this.seek(runs.timeOf(step));
        if (action.plays) this.perform({ kind: 'play' });
        return;
      }
      case 'undo':
        runs.reset();
        this.seek(this.wantedUs);
        return;
    }
  }

  private seek(timeUs: number): void {
    this.wantedUs = Math.max(0, Math.min(this.runs.endUs, timeUs));
    this.isSeeking = true;
  }

  private readonly tick = (): void => {
    const { clock, changed, fail } = this.options;
    try {
      const startMs = clock.now();
      if (this.isPlaying && !this.isSeeking) this.moveClock(startMs - this.tickedMs);
      this.tickedMs = startMs;
      const isThere = this.runs.advance(this.runs.stepAt(this.wantedUs), () => clock.now() - startMs >= SLICE_MS);
      if (isThere) this.isSeeking = false;
      const isAtEnd = this.direction === 1 ? this.wantedUs >= this.runs.endUs : this.wantedUs <= 0;
      if (isThere && isAtEnd) this.isPlaying = false;
      if (!isThere) this.cancel = clock.soon(this.tick);
      else if (this.isPlaying) this.cancel = clock.after(FRAME_MS, this.tick);
      if (!isThere && startMs < this.nextFrameMs) return;
      const drawingMs = clock.now();
      changed();
      const nowMs = clock.now();
      this.nextFrameMs = nowMs + Math.max(FRAME_MS, Math.min(MAX_FRAME_MS, WORK_PER_FRAME * (nowMs - drawingMs)));
    } catch (error) {
      this.stop();
      fail(error);
    }
  };

  /** At most one second ahead of runs that cannot keep up. */
  private moveClock(elapsedMs: number): void {
    const { runs, speed, direction } = this;
    const factor = speed.kind === 'time' ? speed.factor : Number.MAX_SAFE_INTEGER;
    const farthestUs = Math.min(runs.endUs, runs.timeOf(runs.ready + 1) + factor * SECOND);
    this.wantedUs = Math.max(0, Math.min(farthestUs, this.wantedUs + direction * factor * elapsedMs * 1000));
  }
}
