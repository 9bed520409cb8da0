/**
 * A proxy for the session in the worker, with the same `subscribe`, `getSnapshot` and `act`. Each
 * run has a worker of its own. A second worker computes the outline of the run for the timeline.
 */

import type { RunData } from '../../../player/recording/run-data.ts';
import type { SessionAction } from '../../../player/session/action.ts';
import type { SubmissionDetails } from '../../../sim/recording/recording.ts';
import { download } from './download.ts';
import { recallWork } from './lesson/progress.ts';
import type { TextFile } from './worker/downloads.ts';
import type { Outline } from './worker/outline.ts';
import type { PageState } from './worker/page-state.ts';
import type { Request } from './worker/requests.ts';
import type { OpenedRun, Playable, SessionUpdate } from './worker/session.ts';
import type { SubmissionView } from './worker/submission.ts';
import { type Call, WorkerClient } from './worker-client.ts';

export type Act = (action: SessionAction) => void;

/** Of a component that shows the run and acts on it. */
export interface PageProps {
  readonly page: PageState;
  readonly act: Act;
}

export interface RemoteState {
  /** Changes when another run is opened. */
  readonly run: RunData;
  /** Null until the first frame. */
  readonly page: PageState | null;
  /** When the frame arrived, by `performance.now()` of the UI thread. */
  readonly atMs: number;
  readonly outline: Outline | null;
  /** Null for a run without controls. */
  readonly playable: Playable | null;
  /** Null unless the run is a student's submission. */
  readonly submission: SubmissionView | null;
  /** Why the run cannot be shown: its scenario is invalid, or the simulator has a bug. */
  readonly failure: string | null;
  /** Why another run could not be opened. */
  readonly openError: string | null;
  /** Another version made the run's URL, and its fingerprint differs in this version. */
  readonly hasDiverged: boolean;
  readonly hasActed: boolean;
  /** The session's `hasUnsavedEdits`. An edit sets it at once, since the next frame may come too late. */
  readonly hasEdits: boolean;
  /** The same for the injections that are in no file, and for new answers in an opened submission. */
  readonly hasChanges: boolean;
  /** The recording of an edited run that another has replaced, until the user saves or discards it. */
  readonly unsaved: TextFile | null;
}

export class RemoteSession {
  readonly workerUrl: string;
  /** Has the run on the screen. */
  private worker: WorkerClient;
  /** Is opening another run, and replaces `worker` with its first frame. */
  private nextWorker: WorkerClient | null = null;
  /** Null until the timeline asks for the outline. */
  private outlineWorker: WorkerClient | null = null;
  private readonly listeners = new Set<() => void>();
  private state: RemoteState;
  /** The worker of the next run must know it too. */
  private hasRoomForPanes = false;

  constructor(workerUrl: string, run: RunData) {
    this.workerUrl = workerUrl;
    this.state = initialState(run);
    this.worker = new WorkerClient(workerUrl);
    this.openIn(this.worker, run, []);
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  readonly getSnapshot = (): RemoteState => this.state;

  /** Calls the worker of the run on the screen. The caller handles errors; the run stays open. */
  readonly call: Call = (request, onUpdate) => this.worker.call(request, onUpdate);

  readonly act: Act = (action) => {
    const hasEdits =
      this.state.hasEdits || ['bookmark', 'editBookmark', 'deleteBookmark', 'deleteBranch'].includes(action.kind);
    const hasChanges =
      this.state.hasChanges || ['whatIf', 'operate', 'withoutFault', 'withSettings'].includes(action.kind);
    this.state = { ...this.state, hasActed: true, hasEdits, hasChanges };
    this.send(this.worker, { kind: 'act', action });
  };

  /** Starts the playback. This is no action of the user, so the introduction stays open. */
  playUnasked(): void {
    this.send(this.worker, { kind: 'act', action: { kind: 'play' } });
  }

  /** Selects the events of the log and of the diagram. */
  readonly setFilter = (text: string): void => this.send(this.worker, { kind: 'filter', text });

  readonly setRoomForPanes = (hasRoom: boolean): void => {
    this.hasRoomForPanes = hasRoom;
    this.send(this.worker, { kind: 'setRoomForPanes', hasRoom });
  };

  /** Opens another run, and applies the actions. The current run stays until the first frame. */
  readonly open = (run: RunData, actions: readonly SessionAction[] = []): void => {
    const start = () => {
      this.nextWorker?.terminate();
      this.nextWorker = new WorkerClient(this.workerUrl);
      this.openIn(this.nextWorker, run, actions);
    };
    if (this.state.hasEdits) this.keepEdits().then(start, start);
    else start();
  };

  private async keepEdits(): Promise<void> {
    this.change({ unsaved: await this.call({ kind: 'exportRecording' }) });
  }

  /** Call this when the user has saved the edits, or has agreed to lose them. */
  readonly forgetEdits = (): void => this.change({ hasEdits: false, unsaved: null });

  /** Tells the user why a file was not opened; null removes the message. */
  readonly setOpenError = (openError: string | null): void => this.change({ openError });

  /** Computes the outline, once for each run. Lessons have no timeline, and do not call this. */
  readonly lookAhead = (): void => {
    if (this.outlineWorker !== null) return;
    const worker = new WorkerClient(this.workerUrl);
    this.outlineWorker = worker;
    worker
      .call({ kind: 'outline', run: this.state.run })
      .then(
        (outline) => this.change({ outline }),
        // The timeline also works without an outline.
        () => {},
      )
      .finally(() => worker.terminate());
  };

  /** Saves a file that the worker makes from the run on the screen. */
  download(kind: 'exportRecording' | 'exportBranch' | 'exportAnswers'): void {
    const { worker } = this;
    worker.call({ kind }).then(
      ({ name, text }) => download(name, new Blob([text], { type: 'text/plain' })),
      (error: Error) => this.fail(worker, error),
    );
  }

  /** The run on the screen at this moment. @param sheet makes it a submission. */
  capture(sheet?: SubmissionDetails): Promise<RunData> {
    return this.captureAs('captureRun', sheet);
  }

  /** The same for a file that is saved at once: the work in it counts as saved. A lecture opens at its start. */
  captureFile(sheet?: SubmissionDetails): Promise<RunData> {
    return this.captureAs('captureFile', sheet);
  }

  private async captureAs(kind: 'captureRun' | 'captureFile', sheet: SubmissionDetails | undefined): Promise<RunData> {
    const { worker } = this;
    const call = worker.call({ kind, sheet });
    call.catch((error) => this.fail(worker, error));
    return { ...this.state.run, ...(await call) };
  }

  /** Terminates the workers of the run on the screen. @param reason for the pending calls. */
  close(reason?: string): void {
    this.worker.terminate(reason);
    this.outlineWorker?.terminate();
    this.outlineWorker = null;
  }

  private openIn(worker: WorkerClient, run: RunData, actions: readonly SessionAction[]): void {
    if (this.hasRoomForPanes) this.send(worker, { kind: 'setRoomForPanes', hasRoom: true });
    let opened: OpenedRun;
    const onUpdate = (update: SessionUpdate) => {
      if ('frame' in update) {
        worker.askForNextFrame();
        if (worker !== this.worker) this.switchTo(worker, run, opened, actions.length > 0);
        this.showFrame(update.frame, update.hasChanges);
        return;
      }
      opened = update.opened;
      const { scenario, settings, playable, submission } = opened;
      if (worker === this.worker) this.change({ run: { ...run, scenario, ...settings }, playable, submission });
    };
    worker.call({ kind: 'open', run, progress: recallWork() }, onUpdate).catch((error) => this.fail(worker, error));
    for (const action of actions) this.send(worker, { kind: 'act', action });
  }

  /** Makes the next worker the current one. Listeners hear of it with its first frame. */
  private switchTo(worker: WorkerClient, run: RunData, opened: OpenedRun, hasActions: boolean): void {
    const { scenario, settings, playable, submission } = opened;
    // For the same scenario the timeline stays mounted, so it does not call `lookAhead` again.
    const needsOutline = this.outlineWorker !== null && scenario.text === this.state.run.scenario.text;
    const hasActed = hasActions && this.state.hasActed;
    this.close('Another run was opened.');
    this.worker = worker;
    this.nextWorker = null;
    const { unsaved } = this.state;
    this.state = { ...initialState({ ...run, scenario, ...settings }), playable, submission, hasActed, unsaved };
    if (needsOutline) this.lookAhead();
  }

  private showFrame(page: PageState, hasChanges: boolean): void {
    const { run, page: previous, hasDiverged, hasActed } = this.state;
    const hasArrived = !hasActed && previous?.seekProgress !== null && page.seekProgress === null;
    const isSame = page.events === run.event && page.fingerprint === run.fingerprint;
    const differs = hasArrived && run.fingerprint !== null && !isSame;
    this.change({
      page,
      atMs: performance.now(),
      hasEdits: page.hasUnsavedEdits,
      hasChanges,
      hasDiverged: hasDiverged || differs,
    });
  }

  /** For requests without a result. */
  private send(worker: WorkerClient, request: Request<'act' | 'filter' | 'setRoomForPanes'>): void {
    worker.call(request).catch((error) => this.fail(worker, error));
  }

  /** An error replaces the run on the screen, unless it comes from a run that is still opening. */
  private fail(worker: WorkerClient, { message }: Error): void {
    if (worker.isTerminated) return;
    if (worker === this.worker) {
      this.change({ failure: message });
    } else {
      worker.terminate();
      this.setOpenError(message);
    }
  }

  private change(changes: Partial<RemoteState>): void {
    this.state = { ...this.state, ...changes };
    for (const listener of this.listeners) listener();
  }
}

function initialState(run: RunData): RemoteState {
  return {
    run,
    page: null,
    atMs: 0,
    outline: null,
    playable: null,
    submission: null,
    failure: null,
    openError: null,
    hasDiverged: false,
    hasActed: false,
    hasEdits: false,
    hasChanges: false,
    unsaved: null,
  };
}
