/** The actions of a lesson's author. Each change of the draft is stored at once. */

import type { RunData } from '../../../../../player/recording/run-data.ts';
import {
  type CurrentLocation,
  type Draft,
  type DraftStop,
  emptyDraft,
  emptyStop,
  placeStop,
  withoutStop,
  withStop,
} from '../../../authoring/draft.ts';
import { isEmbedded } from '../../hosting.ts';
import type { RemoteSession } from '../../remote.ts';
import { openRun } from './open-run.ts';
import { draftRunData } from './run.ts';
import { type AuthorState, CLOSED } from './state.ts';
import { draftKey, loadDraft, loadOpenPanel, saveDraft, saveOpenPanel } from './storage.ts';

export class AuthorStore {
  private readonly session: RemoteSession;
  private readonly listeners = new Set<() => void>();
  private state = CLOSED;
  /** The storage key of the draft, derived from the run that the user opened. */
  private key = '';
  /** The lesson on the screen before the author began, or null. */
  private lesson: RunData | null = null;
  /** The recording that this store opened last. */
  private lastOpened: string | null = null;

  constructor(session: RemoteSession) {
    this.session = session;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly getSnapshot = (): AuthorState => this.state;

  /**
   * Restores the draft of this run, and of each run that the user opens later.
   * @returns a function that unsubscribes.
   */
  start(): () => void {
    let last: RunData | null = null;
    const follow = () => {
      const { run, page } = this.session.getSnapshot();
      if (page === null || run === last) return;
      const isSame = run.scenario.text === last?.scenario.text && [null, this.lastOpened].includes(run.recording);
      last = run;
      if (!isSame && (this.lastOpened === null || run.recording !== this.lastOpened))
        this.restore(run, page.lesson !== null);
    };
    follow();
    const unsubscribe = this.session.subscribe(follow);
    addEventListener('storage', this.followOtherTab);
    return () => {
      unsubscribe();
      removeEventListener('storage', this.followOtherTab);
    };
  }

  /** Otherwise the next change in this tab would store its stale draft. */
  private readonly followOtherTab = ({ key }: StorageEvent): void => {
    if (!key?.endsWith(this.key)) return;
    this.state = { ...this.state, draft: loadDraft(this.key) ?? this.state.draft };
    this.change({ notice: null });
  };

  private restore(run: RunData, isLesson: boolean): void {
    [this.key, this.lesson, this.lastOpened] = [draftKey(run), isLesson ? run : null, null];
    const [draft, open] = [loadDraft(this.key), loadOpenPanel(this.key)];
    this.state = { ...CLOSED, draft };
    this.change({});
    if (draft !== null && open !== null && !isEmbedded) this.resume(open);
  }

  /** Opens the panel with the draft, or with the lesson on the screen. @param open the id of a stop. */
  readonly resume = (open: number | null = null) =>
    this.whileBusy(async () => {
      const draft = this.state.draft ?? (await this.session.call({ kind: 'loadLessonDraft' }));
      if (draft === null) return;
      const stop = draft.stops.find(({ id }) => id === open);
      await this.show(draft, stop ?? draft.stops.at(-1));
      this.change({ draft, mode: 'writing', open: stop?.id ?? null });
    });

  readonly add = () =>
    this.whileBusy(async () => {
      const here = await this.session.call({ kind: 'pauseAndLocate' });
      const draft = this.state.draft ?? emptyDraft(here);
      this.place(draft, emptyStop(draft, here.place), here);
    });

  readonly move = (draft: Draft, stop: DraftStop) =>
    this.whileBusy(async () =>
      this.place(this.state.draft ?? draft, stop, await this.session.call({ kind: 'pauseAndLocate' })),
    );

  private place(draft: Draft, stop: DraftStop, here: CurrentLocation): void {
    const result = placeStop(draft, stop, here);
    if ('inTheWay' in result) this.change({ mode: 'writing', notice: { kind: 'other run', stop: result.inTheWay } });
    else this.change({ mode: 'writing', draft: result, open: stop.id });
  }

  readonly edit = (draft: Draft) => this.change({ draft, notice: null });

  /** Validates again while a stop shows errors, so that they disappear as the author fixes them. */
  readonly editStop = (draft: Draft, stop: DraftStop) => {
    this.edit(withStop(draft, stop));
    if (draft.stops.some(({ id, choices }) => id === stop.id && choices.length > stop.choices.length))
      this.change({ notice: { kind: 'deleted', what: 'choice', before: draft } });
    if (this.state.errors.some((error) => error.stop === stop.id)) this.check(stop).catch(() => {});
  };

  /** Closes the form, unless the stop has an error. */
  readonly closeStop = (stop: DraftStop) =>
    this.whileBusy(async () => (await this.check(stop)) && this.change({ open: null }));

  readonly showList = () => this.change({ open: null, notice: null });

  private async check(stop: DraftStop): Promise<boolean> {
    const found = await this.session.call({ kind: 'validateDraftStop', stop });
    this.change({ errors: [...this.state.errors.filter((error) => error.stop !== stop.id), ...found] });
    return found.length === 0;
  }

  readonly remove = (before: Draft, id: number) => {
    const errors = this.state.errors.filter(({ stop }) => stop !== id);
    this.change({
      draft: withoutStop(before, id),
      open: null,
      errors,
      notice: { kind: 'deleted', what: 'step', before },
    });
  };

  readonly tryOut = (draft: Draft) =>
    this.whileBusy(async () => {
      const run = await this.buildLesson(draft);
      if (run === null) return;
      await this.open(run, [{ kind: 'lesson', step: { kind: 'again' } }]);
      this.change({ mode: 'trying' });
    });

  readonly save = (draft: Draft) => this.whileBusy(async () => this.change({ saving: await this.buildLesson(draft) }));

  readonly endSaving = () => this.change({ saving: null });

  /** @param draft what is kept; null deletes the draft. */
  readonly close = (draft: Draft | null) => {
    this.change({ ...CLOSED, draft: draft?.stops.length ? draft : null });
    const { lesson } = this;
    if (lesson !== null) this.whileBusy(() => this.open(lesson));
  };

  /**
   * The lesson as a run. If the draft has an error, opens the form of that stop and returns null.
   */
  private async buildLesson(draft: Draft): Promise<RunData | null> {
    const result = await this.session.call({ kind: 'writeLesson', draft });
    if (typeof result === 'string') return draftRunData(draft.origin, result);
    const stop = draft.stops.find(({ id }) => id === result[0].stop);
    await this.show(draft, stop);
    this.change({ errors: result, open: stop?.id ?? null });
    return null;
  }

  /** Goes to the stop. If the screen has another run, or a lesson, the draft's run opens first. */
  private async show(draft: Draft, stop: DraftStop | undefined): Promise<void> {
    const location = stop?.place ?? { event: 0, injections: 0, timeUs: 0, look: null };
    if (await this.session.call({ kind: 'visitStop', draft, location })) return;
    const bare = { ...draft, stops: [], details: {}, ended: null };
    const recording =
      draft.changes.length === 0 ? null : String(await this.session.call({ kind: 'writeLesson', draft: bare }));
    await this.open(draftRunData(draft.origin, recording));
    await this.session.call({ kind: 'visitStop', draft, location });
  }

  private open(...[run, actions]: Parameters<RemoteSession['open']>): Promise<void> {
    this.lastOpened = run.recording;
    return openRun(this.session, run, actions);
  }

  private async whileBusy(work: () => Promise<unknown>): Promise<void> {
    if (this.state.isBusy) return;
    this.change({ isBusy: true, notice: null });
    await work().catch(({ message }: Error) => this.change({ notice: { kind: 'failed', text: message } }));
    this.change({ isBusy: false });
  }

  private change(changes: Partial<AuthorState>): void {
    const { draft, mode, open } = { ...this.state, ...changes };
    const isStored = draft === this.state.draft ? this.state.isStored : saveDraft(this.key, draft);
    if (changes.mode !== undefined || changes.open !== undefined)
      saveOpenPanel(this.key, mode === 'closed' ? null : (open ?? 0));
    this.state = { ...this.state, ...changes, isStored };
    for (const listener of this.listeners) listener();
  }
}
