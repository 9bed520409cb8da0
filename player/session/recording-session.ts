/**
 * The recordings of a session: the one that is written and the one that is replayed. Each has its
 * own simulation, which follows the visible run in slices short enough that input is handled at
 * once.
 */

import { sumOf } from '../../sim/base/collections.ts';
import { listHostedCode } from '../../sim/contract/hosting.ts';
import type { Plan } from '../../sim/index.ts';
import { BranchRecorder } from '../../sim/recording/branch-recorder.ts';
import { isLecture, listBranches, listParts } from '../../sim/recording/lecture.ts';
import type { StudentProgress } from '../../sim/recording/lesson/progress.ts';
import type { EndReason, LectureOpening, Recording, RecordingOrigin } from '../../sim/recording/recording.ts';
import { withCoolDown } from '../../sim/scenario/cool-down.ts';
import type { Clock } from '../clock.ts';
import type { Lesson } from '../lesson/lesson.ts';
import { collectCues } from '../recording/cues.ts';
import { Lecture } from '../recording/lecture.ts';
import { LectureRecorder } from '../recording/lecture-recorder.ts';
import { addParts, type RecordedPart } from '../recording/parts.ts';
import { type RecordingTarget, RecordingWriter } from '../recording/writer.ts';
import type { Player } from '../time-travel/player.ts';
import { type Bookmark, bookmarksOn, bookmarksShownOn, type PlacedBookmark } from '../timeline/bookmarks.ts';
import { compareMoments, includesChanges, type Moment, overridesFor, type Timeline } from '../timeline/timeline.ts';
import { type Refusal, refuseExistingFile, toRefusal } from './action.ts';

/** Where a session writes its recordings, and which recording it plays. */
export interface RecordingFiles {
  /** The part of a recording that is known before the run starts. */
  readonly origin: RecordingOrigin;
  /**
   * Opens a file for a recording. @param mayReplace whether it may replace an existing file.
   * @returns null if the file exists and may not be replaced. @throws Error if it cannot be opened.
   */
  open(path: string, mayReplace: boolean): RecordingTarget | null;
  exists(path: string): boolean;
  /** The file for a recording of the whole session, or null. */
  readonly record: string | null;
  /** The recording that is played, or null. */
  readonly replay: ReplayedFile | null;
  /** The file of the lecture that is played, if its corrections may replace it. */
  readonly ownLecture?: string | undefined;
}

export interface ReplayedFile {
  /** The name of the file, as the user wrote it. */
  readonly file: string;
  readonly recording: Recording;
  /** Null if the recording is played without its lesson. */
  readonly lesson: Lesson | null;
  /** What the user has done in the lesson before. */
  readonly work?: StudentProgress | undefined;
}

export type RecordingEvent =
  | {
      readonly kind: 'diverged';
      readonly lines: readonly string[];
      readonly event: number;
      readonly timeline: Timeline;
    }
  /** All fingerprints of the recording agree. */
  | { readonly kind: 'agreed'; readonly checks: number }
  | { readonly kind: 'not written'; readonly why: string };

export interface RecordingSessionOptions {
  /** That of the trunk. */
  readonly plan: Plan;
  /** That of the main branch of the recording that is played, if it differs. */
  readonly mainPlan?: Plan;
  readonly player: Player;
  readonly clock: Clock;
  /** Leave this out if recordings have only the current timeline, and are no lectures. */
  readonly opening?: LectureOpening | undefined;
  readonly bookmarks: () => readonly PlacedBookmark[];
  /** Whether the visible run needs all the processor time that it can get. */
  readonly isBusy: () => boolean;
  readonly onEvent: (event: RecordingEvent) => void;
  readonly fail: (error: unknown) => void;
}

const SLICE_MS = 4;
/** The pause between two slices while the run plays. It leaves them a quarter of the time. */
const BUSY_GAP_MS = 12;

export class RecordingSession {
  readonly files: RecordingFiles;
  /** The main timeline of the recording that is played, or null. */
  readonly timeline: Timeline | null;
  /** Whether a recording also has the branches that the user has left. */
  readonly keepsBranches: boolean;
  /** Null unless a lecture is played. */
  readonly lecture: Lecture | null;
  private readonly options: RecordingSessionOptions;
  private readonly parts: readonly RecordedPart[];
  private readonly lectureRecorder: LectureRecorder | null;
  private writer: RecordingWriter | null = null;
  /** Whether the user was told the result of the checks. */
  private isReported = false;
  private isOver = false;
  private pending: { readonly atMs: number; readonly cancel: () => void } | null = null;

  /** @throws Error if the file of `files.record` cannot be written. */
  constructor(files: RecordingFiles, options: RecordingSessionOptions) {
    const { player, plan, mainPlan = plan, opening, bookmarks } = options;
    this.files = files;
    this.options = options;
    const { replay, origin } = files;
    const played = replay?.lesson === null && isLecture(replay.recording) ? replay.recording.lecture : undefined;
    const branches = replay === null ? [] : (played ? listParts : listBranches)(replay.recording, mainPlan);
    // Outside a lecture, the scenario of the main branch is that of the trunk.
    const main = branches.flatMap(({ changes: _, ...branch }) => (branch.isMain ? branch : []));
    this.parts = addParts(player, played ? branches : main);
    this.timeline = this.parts.find(({ isMain }) => isMain)?.timeline ?? null;
    this.lecture = played ? new Lecture(player, this.parts, played) : null;
    // A recording stores the outputs of hosted code for one run.
    const keepsBranches = opening !== undefined && listHostedCode(plan.system).length === 0;
    const findEnd = (timeline: Timeline) => this.findEnd(timeline);
    this.keepsBranches = keepsBranches;
    this.lectureRecorder = opening
      ? new LectureRecorder({ player, origin, opening, keepsBranches, bookmarks, findEnd })
      : null;
    if (files.record !== null) this.writer = this.openWriter(files.record, true);
  }

  get isRecording(): 'kept' | 'failing' | null {
    if (this.writer === null) return null;
    return this.writer.problem === null ? 'kept' : 'failing';
  }

  /** The file that the recording is written to, or null. */
  get path(): string | null {
    return this.writer?.path ?? null;
  }

  /** The origin of the current timeline, which may change the scenario, or outlast it. */
  get origin(): RecordingOrigin {
    const { origin } = this.files;
    return { ...origin, overrides: overridesFor(this.options.player.timeline, origin.overrides) };
  }

  private get plan(): Plan {
    const { plan, player } = this.options;
    return withCoolDown(player.timeline.edited?.plan ?? plan, player.simulation.plan.coolDownUs ?? 0);
  }

  /** The bookmarks of the recording that is played, in order. */
  get bookmarks(): readonly PlacedBookmark[] {
    return this.parts.flatMap(({ bookmarks }) => bookmarks);
  }

  /** The steps of a lesson. */
  get stops(): readonly Bookmark[] {
    return this.bookmarks.map(({ marker }) => marker);
  }

  /** The user's branches with an injection that a recording would lack now. */
  get omitted(): readonly Timeline[] {
    if (this.keepsBranches) return [];
    const { timelines, timeline: current } = this.options.player;
    const isPlayed = (timeline: Timeline) => this.parts.some((part) => part.timeline === timeline);
    return timelines.filter((timeline) => !isPlayed(timeline) && !includesChanges(current, timeline));
  }

  /** The part that differs, or else the part on the screen, or else the main one. */
  private get checked(): RecordedPart | undefined {
    const { parts, options } = this;
    return (
      parts.find(({ checker }) => checker.divergence !== null) ??
      parts.find(({ timeline }) => timeline === options.player.timeline) ??
      parts.find(({ isMain }) => isMain)
    );
  }

  /** The recording that is played, as far as it was checked. */
  get replay() {
    return this.checked?.checker.replay ?? null;
  }

  /** The name that the user is offered for a recording. */
  proposeName(scenarioFile: string): string {
    return this.writer?.path ?? this.files.ownLecture ?? this.freeName(scenarioFile);
  }

  /** A name that no file has: after the lecture that is played, or after the scenario and the current timeline. */
  freeName(scenarioFile: string): string {
    const { timeline } = this.options.player;
    const lectureFile = this.lecture && this.files.replay?.file;
    const base = (lectureFile ?? scenarioFile).replace(/^.*[\\/]/, '').replace(/\.(ya?ml|recording|html)$/, '');
    const name = lectureFile || timeline.id === 0 ? base : `${base}-${timeline.name.replaceAll(' ', '-')}`;
    for (let n = 1; ; n++) {
      const path = `${name}${n === 1 ? '' : `-${n}`}.recording`;
      if (!this.files.exists(path)) return path;
    }
  }

  /** Records the current timeline into a file, from the start of the run. */
  record(path: string, mayReplace: boolean): Refusal | null {
    if (this.writer?.path === path) return null;
    try {
      const writer = this.openWriter(path, mayReplace);
      if (writer === null) return refuseExistingFile(path);
      try {
        this.finishRecording('stopped');
      } finally {
        // Even if the old file cannot be written any more: another disk may have room.
        this.writer = writer;
      }
    } catch (error) {
      return toRefusal(error);
    }
    return null;
  }

  /** A recording of the current timeline, as far as it was shown. */
  recordingSoFar(listBookmarks = bookmarksOn): Recording {
    const { cues, frontier } = this.executedPart(listBookmarks);
    const recorder = new BranchRecorder(this.plan, this.origin);
    recorder.setTarget(cues, frontier);
    recorder.play(Number.POSITIVE_INFINITY);
    return recorder.recording(this.endReason('stopped'));
  }

  /** The same with the other branches, as `record` writes it. */
  lectureSoFar(): Recording {
    const main = this.recordingSoFar(bookmarksShownOn);
    this.lectureRecorder?.update();
    return this.lectureRecorder?.addTo(main) ?? main;
  }

  /** Called when the run has moved, or the user did something. */
  update(): void {
    if (this.isOver) return;
    for (const { checker, timeline } of this.parts) checker.setTarget(this.options.player.frontierOf(timeline));
    if (this.writer !== null) {
      if (this.lectureRecorder?.update()) this.writer.requestWrite();
      const { cues, frontier } = this.executedPart();
      this.writer.setRun(this.plan, this.origin);
      this.writer.setTarget(cues, frontier.event);
    }
    this.schedule();
  }

  /** For a session whose clock has no timers, as that of a cast: follows the run at once, and writes the file if that is due. */
  writeIfDue(realMs: number): void {
    if (this.writer === null) return;
    this.update();
    this.writer.work(() => false);
    this.writer.writeIfDue(realMs);
  }

  /** The parts of the played recording that the user has not deleted. */
  get remainingParts(): readonly RecordedPart[] {
    return this.parts.filter(({ timeline }) => this.options.player.timelines.includes(timeline));
  }

  /** The lecture that is played takes over the session's bookmarks and branches. */
  reviseLecture(): void {
    const inOrder = this.options.bookmarks().toSorted((a, b) => compareMoments(a.marker, b.marker));
    const revise = (part: RecordedPart): RecordedPart => {
      const bookmarks = inOrder.filter(({ timeline }) => timeline === part.timeline);
      const last = bookmarks.at(-1)?.marker ?? part.end;
      return { ...part, bookmarks, end: compareMoments(last, part.end) > 0 ? last : part.end };
    };
    this.lecture?.setParts(this.remainingParts.map(revise));
  }

  /** Checks the rest of the recording, although the run is paused. */
  checkToTheEnd(): void {
    for (const { checker } of this.parts) checker.setTarget(Infinity);
    this.schedule();
  }

  /**
   * Ends the session. Everything that was shown is checked and written, up to the last event.
   * @returns the recording, or null. @throws Error if it cannot be written, or differs from the
   * run.
   */
  finish(how: EndReason): Recording | null {
    if (this.isOver) return null;
    // A script may quit before the frame of its last seek.
    this.update();
    this.isOver = true;
    this.pending?.cancel();
    for (const { checker } of this.parts) checker.work(() => false);
    return this.finishRecording(how);
  }

  private finishRecording(how: EndReason): Recording | null {
    if (this.writer === null) return null;
    const { timeline, simulation } = this.options.player;
    const { cues, frontier } = this.executedPart();
    const recording = this.writer.finish(cues, frontier, this.endReason(how));
    const { ended } = recording;
    const isSamePosition =
      ended.event === simulation.events && timeline.injections.length === simulation.injections.length;
    if (isSamePosition && ended.fingerprint !== simulation.fingerprint) {
      throw new Error(
        `the recording differs from the run that was shown: fingerprint ${ended.fingerprint} after event ${ended.event}, expected ${simulation.fingerprint}`,
      );
    }
    return recording;
  }

  private endReason(how: EndReason): EndReason {
    const { player } = this.options;
    return how === 'stopped' && player.hasRunToEnd(player.timeline) ? 'complete' : how;
  }

  /** The furthest position on the current timeline, and what the user did up to there. */
  private executedPart(listBookmarks = bookmarksShownOn) {
    const { player, bookmarks } = this.options;
    const { timeline } = player;
    const end = this.findEnd(timeline);
    const [frontier, shown] = this.keepsBranches
      ? [{ ...end, us: end.timeUs }, listBookmarks(timeline, bookmarks())]
      : [player.furthestPosition(timeline), bookmarksOn(timeline, bookmarks())];
    return { frontier, cues: collectCues(timeline, shown, frontier) };
  }

  /** The furthest moment of a timeline that was shown. A lecture is never cut short, and no change is cut off. */
  findEnd(timeline: Timeline): Moment {
    const shown = this.options.player.furthestMoment(timeline);
    const end = this.parts.find((part) => part.timeline === timeline)?.end ?? shown;
    return (this.lecture ? compareMoments(end, shown) > 0 : end.injections > shown.injections) ? end : shown;
  }

  /** Null if the file exists and may not be replaced. */
  private openWriter(path: string, mayReplace: boolean): RecordingWriter | null {
    const { clock } = this.options;
    const { plan, origin, lectureRecorder: lecture } = this;
    const target = this.files.open(path, mayReplace);
    return target && new RecordingWriter({ plan, origin, path, target, lecture }, clock.now());
  }

  // --- Slices ---

  private schedule(): void {
    if (this.isOver) return;
    const { clock } = this.options;
    const waitMs = this.chooseWaitMs();
    const atMs = clock.now() + (waitMs ?? Infinity);
    if (waitMs === null || atMs >= (this.pending?.atMs ?? Infinity)) return;
    this.pending?.cancel();
    this.pending = { atMs, cancel: clock.after(waitMs, this.slice) };
  }

  /** The time until the next slice; null if there is no work. */
  private chooseWaitMs(): number | null {
    const { clock, isBusy } = this.options;
    const isBehind = this.writer?.isBehind === true || this.parts.some(({ checker }) => checker.isBehind);
    if (isBehind) return isBusy() ? BUSY_GAP_MS : 1;
    return this.writer?.dueInMs(clock.now()) ?? null;
  }

  private readonly slice = (): void => {
    this.pending = null;
    const { clock, fail } = this.options;
    const endMs = clock.now() + SLICE_MS;
    const isTimeUp = () => clock.now() >= endMs;
    try {
      for (const { checker } of this.parts) checker.work(isTimeUp);
      this.writer?.work(isTimeUp);
      this.writeAndReport(clock.now());
    } catch (error) {
      this.isOver = true;
      fail(error);
      return;
    }
    this.schedule();
  };

  private writeAndReport(nowMs: number): void {
    const { onEvent } = this.options;
    const { writer, checked, parts } = this;
    const before = writer?.problem ?? null;
    writer?.writeIfDue(nowMs);
    const why = writer?.problem ?? null;
    if (why !== null && why !== before) onEvent({ kind: 'not written', why });
    if (checked === undefined || this.isReported) return;
    const { checker, timeline } = checked;
    const { divergence } = checker;
    this.isReported = divergence !== null || parts.every((part) => part.checker.replay.finished);
    if (!this.isReported) return;
    if (divergence === null) onEvent({ kind: 'agreed', checks: sumOf(parts, (part) => part.checker.checks) });
    else
      onEvent({
        kind: 'diverged',
        lines: checker.describeDivergence(this.files.origin.engine),
        event: divergence.differs,
        timeline,
      });
  }
}
