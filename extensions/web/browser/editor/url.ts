/** Keeps the editor's run in the URL, so that a reload and the button Forward bring it back. */
import { useEffect } from 'react';
import type { RunData } from '../../../../player/run-data.ts';
import { encodeRun } from '../link.ts';

/** Browsers limit how often a page may change its URL. */
const DELAY_MS = 300;

/** Whether the run in the URL was unsaved when this tab left it. A link in another tab counts as saved. */
export const wasUnsaved = (): boolean => history.state?.isUnsaved === true;

export function useRunInUrl(run: RunData, isUnsaved: boolean): void {
  useEffect(() => {
    let isStale = false;
    const { hash } = location;
    const timer = setTimeout(async () => {
      const fragment = await encodeRun(run);
      // A URL that the user has entered in the meantime must stay, because the editor is about to load it.
      if (!isStale && location.hash === hash) history.replaceState({ isUnsaved }, '', `#${fragment}`);
    }, DELAY_MS);
    return () => {
      isStale = true;
      clearTimeout(timer);
    };
  }, [run, isUnsaved]);
}
