/** `RemoteSession.open` as a promise. */

import type { RunData } from '../../../../../player/recording/run-data.ts';
import type { SessionAction } from '../../../../../player/session/action.ts';
import type { RemoteSession } from '../../remote.ts';

/** Resolves when the run is on the screen. @throws Error if it cannot be opened. */
export function openRun(session: RemoteSession, run: RunData, actions: readonly SessionAction[] = []): Promise<void> {
  session.open(run, actions);
  const before = session.getSnapshot();
  return new Promise((resolve, reject) => {
    const unsubscribe = session.subscribe(() => {
      const { run: shown, openError } = session.getSnapshot();
      if (shown === before.run && (openError === null || openError === before.openError)) return;
      unsubscribe();
      if (openError === null) resolve();
      else reject(new Error(openError));
    });
  });
}
