/** Full screen is meant for a lecture hall: `large.css` enlarges the text. */
import { useSyncExternalStore } from 'react';
import { t } from '../language/t.ts';
import { Icon } from './icon.tsx';

/** Safari on an iPhone has no full-screen API: there the property is undefined. */
const isFullScreen = () => document.fullscreenElement != null;

export function useFullScreen(): boolean {
  return useSyncExternalStore(subscribe, isFullScreen);
}

function subscribe(changed: () => void): () => void {
  document.addEventListener('fullscreenchange', changed);
  return () => document.removeEventListener('fullscreenchange', changed);
}

export function FullScreenButton() {
  if (!document.fullscreenEnabled) return null;
  return (
    <button type="button" className="square" aria-label={t('Full screen')} onClick={toggleFullScreen}>
      <Icon d="M3,7V3h4M11,3h4v4M15,11v4h-4M7,15H3v-4" />
    </button>
  );
}

function toggleFullScreen(): void {
  // A browser may refuse it; the page stays as it is then.
  if (isFullScreen()) document.exitFullscreen().catch(() => {});
  else document.documentElement.requestFullscreen().catch(() => {});
}
