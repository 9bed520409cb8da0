import type { RunData } from '../../../../player/recording/run-data.ts';
import { t } from '../language/t.ts';

interface SettingsProps {
  readonly run: RunData;
  readonly onChange: (run: RunData) => void;
}

/** The seed and the overrides, which belong to the run but not to the scenario's text. */
export function Settings({ run, onChange }: SettingsProps) {
  return (
    <div className="settings">
      <label>
        {t('Seed')}
        <input
          value={run.seed ?? ''}
          placeholder={t('as written')}
          onChange={({ target }) => onChange({ ...run, seed: target.value === '' ? null : target.value })}
        />
      </label>
      {run.overrides.length > 0 && (
        <span>
          {t('Changed: {settings}', { settings: run.overrides.join(', ') })}
          <button type="button" className="link" onClick={() => onChange({ ...run, overrides: [] })}>
            {t('Undo')}
          </button>
        </span>
      )}
      <small className="keys">{t('Ctrl+Space completes, Ctrl+Enter runs')}</small>
    </div>
  );
}
