/** A scenario with `play` runs when it opens. */
import type { RemoteSession } from '../remote.ts';

/** A recording and a link to a moment stay paused, and so does everything with reduced motion. */
export function autoplay(session: RemoteSession): void {
  const { recording, event } = session.getSnapshot().run;
  if (recording !== null || event !== null || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
  const unsubscribe = session.subscribe(() => {
    const { page, playable, hasActed } = session.getSnapshot();
    if (page === null) return;
    unsubscribe();
    if (playable !== null && !hasActed) session.playUnasked();
  });
}
