/** The session in the worker, as the page sees it: the same `subscribe`, `getSnapshot` and `act` as a session. */
import type { SessionAction } from '../session/action.ts';
import type { SubmissionDetails } from '../sim/recording/recording.ts';
import { download } from './download.ts';
import { loadWork } from './lesson/progress.ts';
import type { RunData } from './run-data.ts';
import type { Answer, Outline, Request } from './worker/main.ts';
import type { PageState } from './worker/page-state.ts';
import type { Playable } from './worker/preview.ts';
import type { SubmissionView } from './worker/submission.ts';

export type Act = (action: SessionAction) => void;

export interface RemoteState {
  /** Changes when another run is opened. */
  readonly run: RunData;
  /** Null until the first frame. */
  readonly page: PageState | null;
  /** When the frame arrived, on the page's clock. */
  readonly atMs: number;
  readonly outline: Outline | null;
  /** Null for a run without controls. */
  readonly playable: Playable | null;
  /** Null unless the run is a sheet that a student has handed in. */
  readonly submission: SubmissionView | null;
  readonly failure: string | null;
  /** Why another run could not be opened. */
  readonly openError: string | null;
  /** Another version made the run's address, and the run is not the same in this one. */
  readonly hasDiverged: boolean;
  readonly hasActed: boolean;
}

export class RemoteSession {
  readonly workerUrl: string;
  private worker: Worker;
  /** Runs ahead for the timeline; null until there is one. */
  private ahead: Worker | null = null;
  /** Has another run, but no frame of it yet. */
  private coming: Worker | null = null;
  private readonly listeners = new Set<() => void>();
  private state: RemoteState;
  /** Gets the next file instead of the reader's disk. */
  private takesFile: ((text: string) => void) | null = null;

  /** @param engine the address of the worker's code. */
  constructor(engine: string, run: RunData) {
    this.workerUrl = engine;
    this.state = initialState(run);
    this.worker = this.started({ kind: 'open', run, kept: loadWork() });
    this.listen();
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  };

  readonly getSnapshot = (): RemoteState => this.state;

  readonly act: Act = (action) => {
    this.state = { ...this.state, hasActed: true };
    this.ask({ kind: 'act', action });
  };

  readonly ask = (request: Request, ports: MessagePort[] = []): void => {
    this.worker.postMessage(request, ports);
  };

  /** Opens another run, and does the actions in it. The present one stays until the other has its first frame. */
  readonly open = (run: RunData, actions: readonly SessionAction[] = []): void => {
    this.coming?.terminate();
    const next = this.started({ kind: 'open', run, kept: loadWork() });
    this.coming = next;
    for (const action of actions) next.postMessage({ kind: 'act', action });
    let { scenario } = run;
    let playable: Playable | null = null;
    let sheet: SubmissionView | null = null;
    next.onmessage = ({ data }: MessageEvent<Answer>) => {
      if (data.kind === 'failed') {
        next.terminate();
        this.setOpenError(data.text);
      } else if (data.kind === 'opened') {
        ({ scenario, playable, sheet } = data);
      } else {
        // The timeline of the same scenario stays on the screen, and does not ask again.
        const needsOutline = this.ahead !== null && scenario.text === this.state.run.scenario.text;
        this.coming = null;
        this.close();
        this.worker = next;
        const hasActed = actions.length > 0 && this.state.hasActed;
        this.state = { ...initialState({ ...run, scenario }), playable, submission: sheet, hasActed };
        this.listen();
        if (needsOutline) this.lookAhead();
        this.receive(data);
      }
    };
  };

  /** Tells the user why a file was not opened; null removes the message. */
  readonly setOpenError = (refusal: string | null): void => {
    this.change({ openError: refusal });
  };

  /** Runs the whole scenario for the timeline. Lessons have none. */
  readonly lookAhead = (): void => {
    if (this.ahead !== null) return;
    const ahead = this.started({ kind: 'outline', run: this.state.run });
    ahead.onmessage = ({ data }: MessageEvent<Answer>) => {
      if (data.kind !== 'failed') this.receive(data);
      ahead.terminate();
    };
    this.ahead = ahead;
  };

  /** The run on the screen with the reader's changes, as the text of a recording. */
  readonly recording = (): Promise<string> => this.fileFor({ kind: 'save', what: 'recording' });

  /** The same as an answer sheet, with the reader's work. */
  readonly sheet = (cover: SubmissionDetails): Promise<string> => this.fileFor({ kind: 'handIn', cover });

  close(): void {
    this.worker.terminate();
    this.ahead?.terminate();
    this.ahead = null;
  }

  private fileFor(request: Request): Promise<string> {
    return new Promise((resolve) => {
      this.takesFile = resolve;
      this.ask(request);
    });
  }

  private started(request: Request): Worker {
    const worker = new Worker(this.workerUrl);
    worker.postMessage(request);
    return worker;
  }

  private listen(): void {
    const { worker } = this;
    worker.onmessage = ({ data }: MessageEvent<Answer>) => this.receive(data);
    worker.onerror = ({ message }) => this.change({ failure: message });
  }

  private receive(answer: Answer): void {
    if (answer.kind === 'state') this.show(answer.state);
    else if (answer.kind === 'opened') this.change({ playable: answer.playable, submission: answer.sheet });
    else if (answer.kind === 'outline') this.change({ outline: answer.outline });
    else if (answer.kind === 'file') this.hand(answer.name, answer.text);
    else if (answer.kind === 'failed') this.change({ failure: answer.text });
  }

  private show(page: PageState): void {
    const { run, page: before, hasDiverged: isOther } = this.state;
    const hasArrived = before?.travelling !== null && page.travelling === null;
    const isSame = page.events === run.event && page.fingerprint === run.fingerprint;
    const differs = hasArrived && run.fingerprint !== null && !isSame;
    this.change({ page, atMs: performance.now(), hasDiverged: isOther || differs });
  }

  private hand(name: string, text: string): void {
    if (this.takesFile === null) download(name, new Blob([text], { type: 'text/plain' }));
    else this.takesFile(text);
    this.takesFile = null;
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
  };
}
