/**
 * The actions of play mode. Moving a control opens another run in the picture, and repeats the
 * user's injections in it. A separate worker previews the same run to its end for the metrics, so the
 * UI never blocks.
 */

import type { RunData } from '../../../../player/recording/run-data.ts';
import { type Injection, mergeInjections, type TimedInjection } from '../../../../player/timeline/timeline.ts';
import { type Challenge, moveControl, type Play, resetControls } from '../../../../sim/scenario/play.ts';
import type { PreviewResult } from '../../preview.ts';
import type { RemoteSession } from '../remote.ts';
import type { PreviewUpdate } from '../worker/preview.ts';
import type { Playable } from '../worker/session.ts';
import { WorkerClient } from '../worker-client.ts';
import { initialPlayState, isSolved, type PlayState, parseGuess } from './state.ts';
import { readUrlChallenge, writeUrlOverrides } from './url.ts';

/** No run is opened while a control is still moving. */
const DEBOUNCE_MS = 250;

/** Repeated injections start this branch of the new run. */
const FIRST_BRANCH = 1;

export class PlayStore {
  private readonly session: RemoteSession;
  private readonly listeners = new Set<() => void>();
  private state: PlayState;
  /** The run for the controls' current values. */
  private run: RunData;
  /** The run in the picture. */
  private shown: RunData;
  /** The picture's last time outside a seek. The next run opens there. */
  private timeUs = 0;
  private injections: readonly Injection[] = [];
  /** What the next run repeats. It keeps those that a run left out, for when a control moves back. */
  private demonstration: readonly TimedInjection[] = [];
  private worker: WorkerClient | null = null;
  /** Identifies the latest preview. Replies to earlier ones are ignored. */
  private id = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(session: RemoteSession, playable: Playable) {
    this.session = session;
    this.shown = session.getSnapshot().run;
    this.run = restartRun(this.shown, playable);
    this.state = { ...initialPlayState(playable.play), challenge: this.findChallenge(playable.play) };
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly getSnapshot = (): PlayState => this.state;

  /**
   * Starts the first preview, and another after each injection.
   * @returns a function that stops all this.
   */
  start(): () => void {
    this.worker = new WorkerClient(this.session.workerUrl);
    this.injections = this.session.getSnapshot().page?.injections ?? [];
    const { play, challenge } = this.state;
    const isSubmission = this.session.getSnapshot().submission !== null;
    // A URL may name a challenge without its start, and would then show a false verdict.
    if (challenge === null || isSubmission || keepsTo(challenge, play, this.run.overrides)) this.startPreview();
    else this.restart(challenge.start);
    const unsubscribe = this.session.subscribe(() => this.followPicture());
    return () => {
      unsubscribe();
      clearTimeout(this.timer);
      this.id++;
      this.worker?.terminate();
    };
  }

  move(index: number, position: number): void {
    const { play, positions } = this.state;
    this.change({ positions: positions.with(index, position) });
    // A challenge is solved with the controls alone.
    const demonstration = this.state.challenge === null ? this.collectDemonstration() : [];
    this.open(moveControl(this.run.overrides, play, index, position), demonstration);
  }

  setGuess(guess: string): void {
    this.change({ guess });
  }

  /** Sets the controls to the challenge's start. Null keeps their values, and unlocks them all. */
  choose(challenge: Challenge | null): void {
    this.change({ challenge });
    if (challenge !== null) this.restart(challenge.start);
    else this.keepInUrl();
  }

  /** Resets the controls to the scenario's values, and then applies these overrides. */
  restart(edits: readonly string[]): void {
    this.open(resetControls(this.run.overrides, this.state.play, edits));
  }

  /** The injections of the branch in the picture, and those that it left out when it repeated them. */
  private collectDemonstration(): readonly TimedInjection[] {
    if (this.state.isAhead) return this.demonstration;
    const { branches = [] } = this.session.getSnapshot().page ?? {};
    const isRepeated = branches.find(({ isCurrent }) => isCurrent)?.id === FIRST_BRANCH;
    return mergeInjections(isRepeated ? this.demonstration : [], this.injections);
  }

  private open(overrides: readonly string[], demonstration: readonly TimedInjection[] = []): void {
    this.demonstration = demonstration;
    this.run = { ...this.run, overrides };
    this.injections = [];
    this.id++;
    this.change({ progress: 0, isAhead: true });
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.startPreview(), DEBOUNCE_MS);
  }

  private startPreview(): void {
    const { run, injections } = this;
    const overrides = run.overrides.concat(this.state.challenge?.goal ?? []);
    const id = ++this.id;
    const ifLatest =
      <T>(use: (value: T) => void) =>
      (value: T) => {
        if (id === this.id) use(value);
      };
    const onUpdate = (update: PreviewUpdate) =>
      'positions' in update ? this.show(update.positions) : this.change({ progress: update.progress });
    this.worker?.call({ kind: 'preview', run: { ...run, overrides }, injections }, ifLatest(onUpdate)).then(
      ifLatest((result) => result !== null && this.finish(result)),
      ifLatest(({ message }: Error) => this.change({ progress: null, error: message })),
    );
    this.change({ progress: 0, error: null });
  }

  /**
   * The scenario is valid. The loader reports all positions, because one control may move another.
   */
  private show(positions: PlayState['positions']): void {
    this.change({ positions });
    if (!this.state.isAhead) return;
    const { playing = false } = this.session.getSnapshot().page ?? {};
    const injections = this.demonstration;
    const after = [{ kind: 'goTo', timeUs: this.timeUs }, { kind: playing ? 'play' : 'pause' }] as const;
    this.session.open(this.run, injections.length === 0 ? after : [{ kind: 'repeat', injections, after }]);
    this.keepInUrl();
  }

  private keepInUrl(): void {
    const { challenge } = this.state;
    this.change({ isUnsaved: !writeUrlOverrides(this.run, challenge?.title) && challenge !== null });
  }

  private finish(result: PreviewResult): void {
    const { now: last, before, positions, challenge, solved, guess } = this.state;
    const changes = this.injections.length;
    const now = { ...result, positions, changes, challenge, guess: parseGuess(guess) };
    this.change({
      now,
      before: last?.fingerprint === now.fingerprint && `${last.positions}` === `${positions}` ? before : last,
      progress: null,
      guess: '',
      solved: challenge !== null && isSolved(now) ? [...solved, challenge] : solved,
    });
  }

  private followPicture(): void {
    const { run, page, playable } = this.session.getSnapshot();
    if (page?.seekProgress === null) this.timeUs = page.nowUs;
    if (run !== this.shown) {
      this.shown = run;
      if (run.overrides === this.run.overrides) this.change({ isAhead: false });
      else if (!this.state.isAhead && playable !== null) {
        // The user has opened a file with the same scenario.
        this.run = restartRun(run, playable);
        this.demonstration = [];
        this.change({ challenge: this.findChallenge(this.state.play), isUnsaved: false });
        this.startPreview();
      }
    }
    if (this.state.isAhead || page === null || JSON.stringify(page.injections) === JSON.stringify(this.injections))
      return;
    this.injections = page.injections;
    this.startPreview();
  }

  /** The challenge of the run that was opened. */
  private findChallenge({ challenges }: Play): Challenge | null {
    const { run, submission } = this.session.getSnapshot();
    const chosen = submission?.challenge ?? readUrlChallenge(run);
    return challenges.find(({ title }) => title === chosen) ?? null;
  }

  private change(changes: Partial<PlayState>): void {
    this.state = { ...this.state, ...changes };
    for (const listener of this.listeners) listener();
  }
}

/** Whether the controls that the challenge locks are at its start. */
function keepsTo({ start, move }: Challenge, play: Play, overrides: readonly string[]): boolean {
  const [given, expected] = [overrides, resetControls(overrides, play, start)].map((each) => {
    let locked = each;
    for (const [index, { name }] of play.controls.entries())
      if (move.includes(name)) locked = moveControl(locked, play, index, 0);
    return JSON.stringify(locked.toSorted());
  });
  return given === expected;
}

function restartRun(run: RunData, { seed, overrides }: Playable): RunData {
  return { ...run, seed, overrides, recording: null, event: null, fingerprint: null };
}
