import type { RemoteSession } from '../remote.ts';
import { isProgress, loadWork, watchWork } from './progress.ts';

/** Passes the progress of other tabs on to the open lesson, also while an explanation hides it. */
export function followOtherTabs(session: RemoteSession): void {
  let hasMissed = false;
  const passOn = () => {
    const { page, submission } = session.getSnapshot();
    hasMissed = page === null;
    if (page?.lesson == null || submission !== null) return;
    const stored = loadWork();
    for (const id of [page.lesson.id, ...page.lesson.otherIds]) {
      const work = stored[id];
      const part = id === page.lesson.id ? undefined : id;
      if (isProgress(work)) session.act({ kind: 'lesson', step: { kind: 'adopt', work, id: part } });
    }
  };
  watchWork(passOn);
  // A slow page opens with the progress of the time when it began to load.
  session.subscribe(() => {
    if (hasMissed) passOn();
  });
}
