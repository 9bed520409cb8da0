/** Keeps the editor's run in the URL, so that a reload and the button Forward bring it back. */
import { useEffect } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { encodeRun } from '../link.ts';
import { readStorage, writeStorage } from '../storage.ts';

/** Browsers limit how often a page may change its URL. */
const DELAY_MS = 300;

/** Whether the run in the URL was unsaved when this tab left it. A link in another tab counts as saved. */
export const wasUnsaved = (): boolean => (latest ?? history.state)?.isUnsaved === true;

/** What the URL at `hash` had not caught up with when the tab left it. */
interface LatestRun {
  readonly hash: string;
  readonly run: RunData;
  readonly isUnsaved: boolean;
}

const LATEST = 'editor';
const latest = takeLatestRun();

/** The run with the user's last words, if the URL lacks them. */
export const latestRun = (): RunData | null => latest?.run ?? null;

function takeLatestRun(): LatestRun | null {
  const stored: LatestRun | null = JSON.parse(readStorage(LATEST, 'sessionStorage') ?? 'null');
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (stored?.hash !== location.hash || navigation?.type === 'navigate') return null;
  writeStorage(LATEST, 'null', 'sessionStorage');
  return stored;
}

export function useRunInUrl(run: RunData, isUnsaved: boolean): void {
  useEffect(() => {
    let isStale = false;
    const { hash } = location;
    const keep = () =>
      writeStorage(LATEST, JSON.stringify({ hash, run, isUnsaved } satisfies LatestRun), 'sessionStorage');
    // Also after the timer: a reload that has begun by then asks for the old URL.
    const listening = new AbortController();
    addEventListener('pagehide', keep, { signal: listening.signal });
    addEventListener('hashchange', () => listening.abort(), { signal: listening.signal });
    const timer = setTimeout(async () => {
      const fragment = await encodeRun(run);
      // A URL that the user has entered in the meantime must stay, because the editor is about to load it.
      if (!isStale && location.hash === hash) history.replaceState({ isUnsaved }, '', `#${fragment}`);
    }, DELAY_MS);
    return () => {
      isStale = true;
      clearTimeout(timer);
      listening.abort();
    };
  }, [run, isUnsaved]);
}
