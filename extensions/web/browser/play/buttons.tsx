/** The buttons of a scenario's `play`: each injects an action into the run, now. */
import { t } from '../language/t.ts';
import type { PageProps } from '../remote.ts';

export function PlayButtons({ page, act }: PageProps) {
  if (page.buttons.length === 0) return null;
  return (
    <div className="play-buttons">
      <div role="toolbar" aria-label={t('Change the run')}>
        {page.buttons.map(({ label, action }) => (
          <button key={label} type="button" onClick={() => act({ kind: 'whatIf', action })}>
            {t(label)}
          </button>
        ))}
      </div>
      <p className="hint">{t('Click a process for more, or a message to drop it.')}</p>
    </div>
  );
}
