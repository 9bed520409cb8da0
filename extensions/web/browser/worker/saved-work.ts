/** Knows which of the user's changes to the open run are in a file. The session knows that of bookmarks. */

import type { Session } from '../../../../player/session/session.ts';
import type { EditedScenario, Injection, Timeline } from '../../../../player/timeline/timeline.ts';

type Work = Injection | EditedScenario;

const listWork = ({ injections, edited }: Timeline): readonly Work[] =>
  edited === undefined ? injections : [edited, ...injections];

export class SavedWork {
  private readonly session: Session;
  /** Those of the opened file, and of each file that was saved since. */
  private readonly saved: WeakSet<Work>;
  /** The answers in the opened submission, or in the last saved one. */
  private answers: string | null;

  constructor(session: Session) {
    this.session = session;
    this.saved = new WeakSet(session.player.timelines.flatMap(listWork));
    this.answers = this.readAnswers();
  }

  /** Whether an injection, an edit of the scenario, or an answer in an opened submission, is in no file. */
  isStale(): boolean {
    const { player, getSnapshot } = this.session;
    // A lesson itself leaves the student's branches behind.
    const timelines = getSnapshot().lesson === null ? player.timelines : [player.timeline];
    const isSaved = (timeline: Timeline) => listWork(timeline).every((each) => this.saved.has(each));
    return !timelines.every(isSaved) || this.readAnswers() !== this.answers;
  }

  /** Call this when the user gets a file. */
  update(content: 'all branches' | 'this branch' | 'submission'): void {
    const { player, savedEdits, driver, getSnapshot } = this.session;
    const hasAll = content === 'all branches';
    for (const each of (hasAll ? player.timelines : [player.timeline]).flatMap(listWork)) this.saved.add(each);
    const { timelines, bookmarks } = getSnapshot().view;
    if (hasAll || bookmarks.length === timelines.flatMap((each) => each.bookmarks).length) savedEdits.update();
    if (content === 'submission') this.answers = this.readAnswers();
    driver.redraw();
  }

  /** Null for the user's own lesson, whose answers are in the browser's storage. */
  private readAnswers(): string | null {
    const { recordings, getSnapshot } = this.session;
    const work = getSnapshot().lesson?.state.work;
    if (work === undefined || recordings?.files.replay?.recording.sheet === undefined) return null;
    return JSON.stringify([work.answers, work.tries.length]);
  }
}
