/** Full screen is meant for a lecture hall: `large.css` enlarges the text. */
import { useSyncExternalStore } from 'react';
import { t } from '../language/t.ts';
import { Icon } from './icon.tsx';

export function useFullScreen(): boolean {
  return useSyncExternalStore(subscribe, () => document.fullscreenElement !== null);
}

function subscribe(changed: () => void): () => void {
  document.addEventListener('fullscreenchange', changed);
  return () => document.removeEventListener('fullscreenchange', changed);
}

export function FullScreenButton() {
  return (
    <button type="button" className="square" aria-label={t('Full screen')} onClick={toggleFullScreen}>
      <Icon d="M3,7V3h4M11,3h4v4M15,11v4h-4M7,15H3v-4" />
    </button>
  );
}

function toggleFullScreen(): void {
  // A browser may refuse it; the page stays as it is then.
  if (document.fullscreenElement === null) document.documentElement.requestFullscreen().catch(() => {});
  else document.exitFullscreen().catch(() => {});
}
