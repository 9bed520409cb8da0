/**
 * A session with one run: play, step back, branch, record, learn. It draws nothing. A screen shows
 * the state of the session, and sends back the user's actions:
 *
 *     const session = new Session({ plan, scenario, clock, … });
 *     const state = useSyncExternalStore(session.subscribe, session.getSnapshot);
 *     <button onClick={() => session.act({ kind: 'step', events: -1 })}>back</button>
 */

import { type Address, formatContractViolation, type Plan, SetupError, type Simulation } from '../sim/index.ts';
import { describeGoal, runAttempt } from '../sim/lesson/exercise-runs.ts';
import type { LessonAction } from '../sim/lesson/lesson.ts';
import type { EndReason } from '../sim/recording/recording.ts';
import { actionLabel, toScriptEntry } from '../sim/scenario/label.ts';
import type { Scenario } from '../sim/scenario/load.ts';
import type { WhyQuestion } from '../sim/why/question.ts';
import { type Refusal, refuseExistingFile, type SessionAction, toRefusal } from './action.ts';
import type { Clock } from './clock.ts';
import { startAttempt } from './lesson/attempt.ts';
import { concealAnswer } from './lesson/conceal.ts';
import { Guide } from './lesson/guide.ts';
import { advanceLesson, hiddenParts, initialProgress, type LessonProgress } from './lesson/progress.ts';
import { Driver, type DriverReport } from './playback/driver.ts';
import { type EventMarker, isOfProperty, isWrong, type MarkerFilter } from './playback/event-markers.ts';
import { Player } from './playback/player.ts';
import { type Speed, speedText } from './playback/speed.ts';
import {
  comparePositions,
  type Injection,
  type Position,
  type Timeline,
  TRUNK,
  timelineText,
} from './playback/timeline.ts';
import { branchScenario, type Edits } from './recording/branch-scenario.ts';
import { type Bookmark, bookmarksOn, type PlacedBookmark } from './recording/cues.ts';
import { type RecordingEvent, type RecordingFiles, RecordingSession } from './recording/recording-session.ts';
import type { Alert, Notice, SessionResult, SessionState } from './state.ts';
import { compareTimelines } from './view/compare.ts';
import { Explainer, questionAt } from './view/explainer.ts';
import { Follower } from './view/follower.ts';
import { traceExplanation } from './view/request-trace.ts';
import { StatisticsCache } from './view/statistics.ts';
import { Texts } from './view/texts.ts';
import { buildViewModel, type ViewModel } from './view/view-model.ts';

export interface SessionOptions {
  readonly plan: Plan;
  /** Where the run ends in this session, if it is before its duration. */
  readonly limitUs?: number | undefined;
  readonly scenario: Scenario;
  /** How the run differs from the scenario's file. */
  readonly edits: Edits;
  readonly clock: Clock;
  readonly speed: Speed;
  readonly playing: boolean;
  /** Leave this out if nothing can be saved. */
  readonly save?: SaveFile | undefined;
  /** Leave this out if nothing can be recorded or replayed. */
  readonly recordings?: RecordingFiles | undefined;
  /** Called when the engine has a defect: the run cannot continue. */
  readonly fail: (error: unknown) => void;
}

/**
 * Writes a file. @param mayReplace whether it may replace an existing file.
 * @returns false if the file exists and may not be replaced. @throws Error if it cannot be written.
 */
export type SaveFile = (path: string, text: string, mayReplace: boolean) => boolean;

export class Session {
  /** Casts and tests move the run with these two. A React screen needs neither. */
  readonly player: Player;
  readonly driver: Driver;
  /** Null if nothing can be recorded or replayed. */
  readonly recordings: RecordingSession | null;
  private readonly guide: Guide | null;
  private readonly options: SessionOptions;
  private readonly texts: Texts;
  private readonly statistics: StatisticsCache;
  private readonly follow: Follower;
  private readonly why: Explainer;
  private readonly listeners = new Set<() => void>();
  private bookmarks: readonly PlacedBookmark[] = [];
  private selected: Address | null = null;
  private lesson: LessonProgress | null;
  private cancelTrial: (() => void) | null = null;
  private notice: Notice | null = null;
  private alert: Alert | null = null;
  private state: SessionState | null = null;
  private last: { readonly moment: ViewModel; readonly key: string } | null = null;
  /** The broken rule that the user was told about. */
  private breakdown: Simulation['breakdown'] = null;
  private isExplained = false;

  constructor(options: SessionOptions) {
    this.options = options;
    const { plan, limitUs, clock, speed, playing, fail, recordings } = options;
    this.player = new Player(plan, limitUs);
    this.texts = new Texts(plan.system, this.player.simulation.world);
    this.statistics = new StatisticsCache(this.player, clock);
    this.follow = new Follower(this.player, clock);
    const { lesson = null, work } = recordings?.replay ?? {};
    const goal = lesson?.exercise ? describeGoal(lesson.exercise, plan.system) : [];
    this.lesson = lesson !== null && lesson.stops.length > 0 ? initialProgress(lesson, work, goal) : null;
    this.driver = new Driver({
      player: this.player,
      clock,
      pace: { playing, direction: 1, speed },
      draw: () => {
        this.onMove();
        for (const listener of this.listeners) listener();
      },
      report: (report) => this.onReport(report),
      fail,
    });
    this.why = new Explainer(this.player, this.driver);
    this.recordings =
      recordings === undefined
        ? null
        : new RecordingSession(recordings, {
            plan,
            player: this.player,
            clock,
            bookmarks: () => this.bookmarks,
            isBusy: () => this.driver.isBusy,
            onEvent: (event) => this.onRecordingNews(event),
            fail,
          });
    this.guide = this.guideOf();
  }

  /** The guide through the recording, if one is played. */
  private guideOf(): Guide | null {
    const { recordings, player, driver } = this;
    const replay = recordings?.files.replay ?? null;
    if (replay === null || recordings === null || recordings.timeline === null) return null;
    const { timeline, stops } = recordings;
    this.bookmarks = stops.map((marker) => ({ timeline, marker }));
    const guide = new Guide({
      player,
      driver,
      timeline,
      onArrival: (stop) => this.arrive(stop),
      onEnd: () => this.notify(ENDS_HERE, 'info'),
    });
    if (this.lesson === null) guide.stopAt(replay.recording.ended);
    else {
      const { lesson, state } = this.lesson;
      guide.goTo(stops[state.stop], state.stop === 0 && lesson.details.autoplay === true);
    }
    return guide;
  }

  // --- For screens ---

  /** Calls back for each new frame, about 15 times a second. Returns a function that ends this. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  readonly getSnapshot = (): SessionState => {
    const { player, driver, recordings, selected, lesson, notice, alert } = this;
    const { pace } = driver;
    const next: SessionState = {
      view: this.moment(),
      pace,
      selected,
      lesson,
      notice,
      alert,
      explanation: this.why.explanation,
      seekProgress: player.isSeeking && pace.direction === 1 ? player.progress : null,
      searching: driver.isSearching,
      lagging: driver.isLagging,
      recording: recordings?.isRecording ?? null,
      differs: recordings?.replay?.divergence != null,
    };
    const keys = Object.keys(next) as (keyof SessionState)[];
    if (this.state === null || keys.some((key) => next[key] !== this.state?.[key])) this.state = next;
    return this.state;
  };

  /** Does an action of the user. @returns why not, if the user can correct that; otherwise null. */
  act(action: SessionAction): Refusal | null {
    this.notice = null;
    this.alert = null;
    if (this.cancelsTrip(action) && this.guide?.cancelTrip() === true) this.returnInLesson();
    const refusal = this.perform(action);
    this.changed();
    return refusal;
  }

  /** For the author of a lesson: goes to an exact moment at once. The end of a recording holds the run no longer. */
  visit(timeline: Timeline, position: Position, timeUs: number): void {
    this.guide?.detach();
    this.leave();
    this.driver.halt();
    this.player.goToPosition(timeline, position, timeUs);
    this.player.finishSeek();
    this.changed();
  }

  /** Ends the session and completes the recording. The run returns to the trunk, for the report. */
  finish(how: EndReason): SessionResult {
    const { player, driver, recordings } = this;
    const line = player.timeline.name;
    let made: SessionResult['made'] = null;
    let problem: unknown = null;
    try {
      const recording = recordings?.finish(how) ?? null;
      made = recording === null ? null : { path: recordings?.path ?? '', timeline: line, recording };
    } catch (error) {
      problem = error;
    }
    this.cancelTrial?.();
    driver.stop();
    player.log.mute(true);
    player.goToFrontier(player.timelines[0]);
    player.finishSeek();
    return { simulation: player.simulation, made, problem, replay: recordings?.replay ?? null, lesson: this.lesson };
  }

  // --- The state ---

  /** The run as a screen shows it. It is made again only when something has changed. */
  private moment(): ViewModel {
    const { player, driver, selected } = this;
    const { simulation, timeline } = player;
    const { playing, speed } = driver.pace;
    const statistics = this.statistics.read(driver.isBusy);
    const { explanation, isHere } = this.why;
    const current = this.follow.current(playing, player.isSeeking || driver.isSearching);
    // A request that has nothing to do with the explanation would only distract.
    const followed = isHere && this.follow.heldAt === null && current?.endUs !== simulation.nowUs ? null : current;
    const hidden = this.lesson === null ? [] : hiddenParts(this.lesson);
    const key = () =>
      [
        simulation.events,
        simulation.nowUs,
        simulation.injections.length,
        timeline.id,
        player.timelines.length,
        timeline.injections.length,
        this.bookmarks.length,
        player.log.markers.chapters.length,
        player.log.entries.length,
        selected,
        playing,
        statistics.event,
        followed?.id,
        this.follow.heldAt,
        driver.isBusy,
        explanation?.processes,
        explanation?.steps.length,
        hidden,
      ].join(' ');
    if (this.last?.key !== key()) {
      // Losses stay long enough to be seen, however fast the run plays.
      const factor = speed.kind === 'time' ? speed.factor : 1;
      const lossesForUs = playing && speed.kind === 'time' ? 700_000 * factor : 0;
      const bookmarks = bookmarksOn(timeline, this.bookmarks);
      const focus = {
        selected,
        followed,
        lossesForUs,
        recentUs: player.isAtEnd ? 0 : 3_000_000 * (playing ? Math.min(factor, 10) : 1),
        trace:
          followed === null
            ? traceExplanation((isHere && explanation?.steps) || [])
            : this.follow.messagesSoFar(followed, !driver.isBusy),
        held: this.follow.heldText(this.texts),
        listedUpTo: this.follow.heldAt ?? simulation.events,
        explained: explanation?.processes ?? null,
      };
      const view = buildViewModel(player, this.options.scenario, this.texts, statistics, bookmarks, focus);
      this.last = { key: key(), moment: concealAnswer(view, hidden, simulation, this.lookedAt()) };
    }
    return this.last.moment;
  }

  private notify(text: string, tone: Notice['tone']): void {
    this.notice = { text, tone };
  }

  private changed(): void {
    this.recordings?.update();
    this.driver.redraw();
  }

  // --- What happens without the user ---

  private onMove(): void {
    this.reportBreakdown();
    this.guide?.update();
    this.recordings?.update();
  }

  /** Tells the user if the run has ended because the system broke a rule. */
  private reportBreakdown(): void {
    const { breakdown } = this.player.simulation;
    if (breakdown === this.breakdown) return;
    this.breakdown = breakdown;
    if (breakdown === null) return;
    this.notify(`The run ends here: ${formatContractViolation(breakdown)}`, 'bad');
    // The details are shown only once, because the user will step back and forth here.
    if (this.isExplained) return;
    this.isExplained = true;
    const lines = [breakdown.message, ...breakdown.stack.map((frame) => `    at ${frame}`)];
    this.alert = { kind: 'breakdown', lines };
  }

  private onReport(report: DriverReport): void {
    switch (report.kind) {
      case 'stopped':
        this.notify(`This is the ${report.at} of the run.`, 'info');
        break;
      case 'found':
        if (report.marker.kind === 'ended') this.follow.show(report.marker.record);
        this.tellFound(report.marker, report.which);
        break;
      case 'nothing found':
        this.notify(report.direction === 1 ? 'Nothing found up to the end.' : 'Nothing found before this.', 'info');
    }
    this.changed();
  }

  /** A fault and the properties that it breaks are one event, so they are told together. */
  private tellFound(marker: EventMarker, filter: MarkerFilter): void {
    const all = marker.kind === 'bookmark' ? [marker] : this.player.log.markers.at(marker.event, filter);
    this.notify(all.map((each) => this.texts.marker(each)).join(', '), all.some(isWrong) ? 'bad' : 'info');
  }

  private onRecordingNews(event: RecordingEvent): void {
    const { driver, player, lesson } = this;
    switch (event.kind) {
      case 'not written':
        this.notify(`Not recorded: ${event.why}`, 'bad');
        break;
      case 'agreed': {
        if (lesson !== null) {
          this.lesson = { ...lesson, agreed: event.checks };
          break;
        }
        // Keeps another notice, and adds this one to it.
        const other = this.notice === null || this.notice.text === ENDS_HERE ? null : this.notice.text;
        const all = `all ${event.checks} fingerprints agree`;
        this.notify(other === null ? `This is the recorded run: ${all}.` : `${other} ✓ ${all}`, 'good');
        break;
      }
      case 'diverged':
        this.guide?.detach();
        driver.halt();
        if (player.timeline === this.recordings?.timeline) driver.seekEvent(event.event);
        this.pause();
        this.alert = { kind: 'divergence', lines: event.lines };
    }
    this.changed();
  }

  // --- What the user does ---

  private perform(action: SessionAction): Refusal | null {
    const { driver, player } = this;
    switch (action.kind) {
      case 'play': {
        const { direction = 1, speed = driver.pace.speed } = action;
        driver.setPace({ playing: true, direction, speed });
        if (action.speed !== undefined) this.notify(`Speed: ${speedText(speed)}`, 'info');
        return null;
      }
      case 'pause':
        driver.setPace({ ...driver.pace, playing: false });
        return null;
      case 'setSpeed':
        driver.setPace({ ...driver.pace, speed: action.speed });
        this.notify(`Speed: ${speedText(action.speed)}`, 'info');
        return null;
      case 'step':
        this.pause();
        driver.step(action.events);
        return null;
      case 'goTo':
        this.leave();
        driver.seekTime(action.timeUs);
        return null;
      case 'goToEvent':
        this.leave();
        driver.seekEvent(action.event);
        return null;
      case 'goToMarker':
        this.leave();
        this.goToMarker(action.direction, action.which);
        return null;
      case 'halt':
        driver.halt();
        player.refillLog();
        this.notify('Stopped here.', 'info');
        return null;
      case 'select':
        this.selected = action.peer;
        return null;
      case 'follow':
        if (this.follow.next() === null) this.notify('No operation has begun yet.', 'info');
        return null;
      case 'hold':
        this.hold(action.answer);
        return null;
      case 'stepRequest':
        this.stepRequest(action.direction);
        return null;
      case 'why':
        this.explain(action);
        return null;
      case 'dismiss':
        this.why.dismiss();
        return null;
      case 'without':
        this.seeWithout(action.cause);
        return null;
      case 'whatIf':
        this.inject({
          action: action.action,
          entry: toScriptEntry(action.action, this.options.plan.system.operations),
        });
        return null;
      case 'operate': {
        const refusal = this.operate(action);
        if (refusal === null && action.follows === true) this.follow.showNewest();
        return refusal;
      }
      case 'switchTo':
        this.switchTo(action.timeline);
        return null;
      case 'compare':
        this.compare(action.timeline);
        return null;
      case 'save':
        return this.save(action.path, action.mayReplace);
      case 'bookmark':
        this.bookmark(action);
        return null;
      case 'record': {
        const { recordings } = this;
        if (recordings === null) return { why: 'recording is not possible here' };
        const refusal = recordings.record(action.path, action.mayReplace);
        if (refusal === null) this.notify(`Recording ${timelineText(player.timeline)} into ${action.path}.`, 'good');
        return refusal;
      }
      case 'lesson':
        this.continueLesson(action.step);
        return null;
    }
  }

  /** A user who goes to another moment wants to look at it, and at what happens there. */
  private leave(): void {
    this.pause();
    this.follow.release();
  }

  private hold(answer: number | null): void {
    const { player, driver, follow } = this;
    const marker = player.log.markers.findAnswer(answer ?? undefined);
    if (marker?.kind !== 'ended') {
      follow.heldAt = null;
      return;
    }
    this.pause();
    driver.halt();
    follow.hold(marker.record, player.simulation.events);
    driver.seekEvent(marker.event);
  }

  private stepRequest(direction: 1 | -1): void {
    const { player, driver, follow } = this;
    this.pause();
    if (follow.heldAt === null) {
      driver.halt();
      const followed = follow.current(false, false);
      if (followed !== null) follow.hold(followed, player.simulation.events);
    }
    if (follow.heldAt === null) this.notify('No operation has begun yet.', 'info');
    else driver.seekEvent(follow.adjacentEvent(direction));
  }

  private pause(): void {
    const { driver } = this;
    if (driver.pace.playing) driver.setPace({ ...driver.pace, playing: false });
  }

  /** First looks for bookmarks at the same event, then lets the driver search. */
  private goToMarker(direction: 1 | -1, filter: MarkerFilter): void {
    const { driver, player } = this;
    const here = { ...player.position, timeUs: player.simulation.nowUs };
    // A search for faults, or for what went wrong, skips bookmarks.
    const bookmarks = filter === 'all' || filter === 'chapters' ? bookmarksOn(player.timeline, this.bookmarks) : [];
    const order = (marker: Bookmark) => comparePositions(marker, here) || marker.timeUs - here.timeUs;
    const near = bookmarks.filter((marker) => marker.event === here.event && Math.sign(order(marker)) === direction);
    const found = direction === 1 ? near[0] : near.at(-1);
    if (found === undefined || player.isSeeking) {
      driver.seekMarker(direction, filter, bookmarks);
      return;
    }
    driver.halt();
    player.goToPosition(player.timeline, found, found.timeUs);
    this.onReport({ kind: 'found', marker: found, which: filter });
  }

  private explain({ answer, message, property }: Extract<SessionAction, { kind: 'why' }>): void {
    const { driver, player } = this;
    const { simulation, log } = player;
    driver.halt();
    this.pause();
    const { events: event, nowUs: us, world } = simulation;
    const broken = log.markers.chapters.find(
      (each) => isOfProperty(each, property ?? '') && each.meaning !== 'allowed',
    );
    const held = this.follow.heldAt === null ? undefined : this.follow.current(false, false)?.id;
    const marker = broken ?? log.markers.findAnswer(answer ?? held) ?? log.markers.before(event + 1, 'wrong');
    const sequence = world.inFlight().find((each) => each.sequence === message)?.sequence;
    const question =
      sequence === undefined ? marker && questionAt(marker) : ({ kind: 'message', sequence, event, us } as const);
    if (question === null) {
      this.notify('Nothing has gone wrong yet.', 'info');
      return;
    }
    if (question.kind !== 'message') this.goToAsked(question, answer !== undefined || held !== undefined);
    this.why.ask(question);
  }

  /** Goes to its moment, and follows the client's question that led there. */
  private goToAsked(question: WhyQuestion, holds: boolean): void {
    const { player } = this;
    const [last] = player.log.markers.answers(question.event, 1);
    const record = question.kind === 'answer' ? question.record : last?.endUs === question.us ? last : null;
    if (record === null) this.follow.release();
    else if (holds) this.follow.hold(record, player.simulation.events);
    else this.follow.show(record);
    player.goToPosition(player.timeline, { event: question.event, injections: Infinity }, question.us);
    player.finishSeek();
  }

  /** Starts a branch just before a cause of the explanation, without it. */
  private seeWithout(cause: number | undefined): void {
    const change = this.why.goBefore(cause);
    if (change === undefined) this.notify('No cause is known yet. Ask why first.', 'info');
    for (const [index, action] of change?.actions.entries() ?? [])
      this.inject({ action, entry: toScriptEntry(action, {}) }, change?.labels?.[index]);
  }

  private inject({ action, entry }: Pick<Injection, 'action' | 'entry'>, label = actionLabel(action)): void {
    const { driver, player } = this;
    driver.halt();
    if (player.simulation.breakdown !== null) {
      this.notify('The run cannot continue from here. Step back first.', 'warn');
      return;
    }
    this.follow.heldAt = null;
    const lines = player.timelines.length;
    const { isKept, tally } = player.inject(action, label, entry);
    if (!isKept) this.notify(`Nothing changed: ${tally.why ?? label}.`, 'warn');
    else if (player.timelines.length > lines) {
      const text = `Started ${player.timeline.name}: ${label}.`;
      this.notice = { text, tone: 'good', next: { kind: 'switchTo', timeline: TRUNK.id } };
    } else this.notify(`Added to ${player.timeline.name}: ${label}.`, 'good');
  }

  private operate({ peer, operation: name, arguments: given }: SessionAction & { kind: 'operate' }): Refusal | null {
    const { system } = this.options.plan;
    const spec = system.operations[name];
    if (spec === undefined) {
      return { why: `there is no operation "${name}"; expected one of ${Object.keys(system.operations).join(', ')}` };
    }
    const parsed = spec.arguments.safeParse(given);
    if (!parsed.success) {
      const [issue] = parsed.error.issues;
      return { why: `${issue.path.join('.') || name}: ${issue.message}` };
    }
    const action = { kind: 'operation', name, node: [{ kind: 'name', name: peer }], arguments: parsed.data } as const;
    try {
      this.inject({ action, entry: toScriptEntry({ ...action, arguments: given }, system.operations) });
      return null;
    } catch (error) {
      if (!(error instanceof SetupError)) throw error;
      return toRefusal(error);
    }
  }

  private switchTo(id: number): void {
    const { driver, player } = this;
    const target = player.timelines.find((timeline) => timeline.id === id);
    if (target === undefined || target === player.timeline) {
      this.notify(`You are already on ${timelineText(player.timeline)}.`, 'info');
      return;
    }
    this.pause();
    this.follow.heldAt = null;
    driver.switchTo(target);
    this.notify(`Now on ${timelineText(target)}.`, 'info');
  }

  private compare(id: number): void {
    const { driver, player } = this;
    const { timeline, timelines } = player;
    const other = timelines.find((each) => each.id === (id === timeline.id ? timeline.parent : id));
    if (other === undefined) {
      this.notify('There is no branch to compare with.', 'info');
      return;
    }
    this.pause();
    driver.halt();
    this.alert = { kind: 'difference', difference: compareTimelines(player, other, timeline, this.texts) };
  }

  private save(path: string, mayReplace: boolean): Refusal | null {
    const { scenario, edits, save } = this.options;
    if (save === undefined) return { why: 'saving is not possible here' };
    try {
      const text = branchScenario(scenario.text, this.player.timeline, edits, this.player.betweenEvents);
      if (!save(path, text, mayReplace)) return refuseExistingFile(path);
    } catch (error) {
      return toRefusal(error);
    }
    this.notify(`Saved as ${path}.`, 'good');
    return null;
  }

  private bookmark({ title, note, ask, panel }: SessionAction & { kind: 'bookmark' }): void {
    const { position, simulation, timeline } = this.player;
    const label = title === '' ? 'bookmark' : title;
    const look = this.selected === null ? null : simulation.world.process(this.selected).name;
    const text = { title: label, note, ask, look, panel };
    const marker: Bookmark = { kind: 'bookmark', ...position, timeUs: simulation.nowUs, label, text };
    this.bookmarks = [...this.bookmarks, { timeline, marker }];
    this.notify(`Bookmark: ${label}`, 'good');
  }

  // --- Lessons ---

  private continueLesson(step: LessonAction): void {
    if (this.lesson === null) return;
    const { progress, target, tries, explains, notice } = advanceLesson(this.lesson, step);
    if (explains) this.explain({ kind: 'why' });
    else this.why.dismiss();
    this.lesson = progress;
    if (notice !== undefined) this.notify(notice, 'info');
    if (tries) this.tryExercise(progress);
    if (progress.state.isOver) this.recordings?.checkToTheEnd();
    const stop = target && this.recordings?.stops[target.stop];
    if (stop !== undefined) this.guide?.goTo(stop, target?.plays === true);
  }

  private tryExercise({ lesson: { exercise }, state }: LessonProgress): void {
    if (exercise === null) return;
    const { plan, clock, fail } = this.options;
    this.cancelTrial = startAttempt(runAttempt(exercise, state.values, plan.system), {
      clock,
      fail,
      onProgress: (trying) => {
        if (this.lesson === null || this.lesson.trying === trying) return;
        this.lesson = { ...this.lesson, trying };
        this.changed();
      },
      onEnd: (result) => this.act({ kind: 'lesson', step: { kind: 'tried', result } }),
    });
  }

  /** The process that the stop looks at. */
  private lookedAt(): Address | null {
    const look = this.lesson?.lesson.stops[this.lesson.state.stop].look ?? null;
    return look === null ? null : (this.player.simulation.world.named(look)?.address ?? null);
  }

  private arrive({ text: { panel = null } }: Bookmark): void {
    if (this.lesson === null) return;
    this.lesson = { ...this.lesson, from: null, opened: { panel } };
    this.selected = this.lookedAt();
    // The picture of a stop has its latest request, on whatever way the user came.
    this.follow.release();
    this.changed();
  }

  /** The user cancelled the trip to a stop, so the lesson returns to the stop before. */
  private returnInLesson(): void {
    const { lesson } = this;
    if (lesson === null || lesson.from === null) return;
    this.lesson = { ...lesson, state: { ...lesson.state, stop: lesson.from }, from: null };
  }

  /** Whether the action cancels a trip to a stop. Steps forward do not, unless the run jumps. */
  private cancelsTrip(action: SessionAction): boolean {
    if (action.kind === 'step') return action.events < 0 || this.player.isSeeking;
    return TRIP_ENDERS.has(action.kind);
  }
}

const ENDS_HERE = 'The recording ends here. You can play the run further.';

const TRIP_ENDERS: ReadonlySet<SessionAction['kind']> = new Set([
  'goTo',
  'goToEvent',
  'goToMarker',
  'halt',
  'hold',
  'stepRequest',
  'whatIf',
  'operate',
  'switchTo',
  'compare',
]);
