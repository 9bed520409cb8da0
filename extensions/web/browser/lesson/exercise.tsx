/** The exercise of a lesson: the task, and the settings that the student may change. */
import { formatSettingValue, type SettingView } from '../../../../player/lesson/exercise.ts';
import { t } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { ExerciseView } from '../worker/lesson-view.ts';
import { Markup } from './markup.tsx';

export function Exercise({ exercise, act }: { readonly exercise: ExerciseView; readonly act: Act }) {
  const { task, settings, exceeds } = exercise;
  return (
    <>
      <h1>{t('Your turn')}</h1>
      <p>
        <Markup text={task} />
      </p>
      {settings.map((setting) => (
        <Setting key={setting.key} setting={setting} act={act} />
      ))}
      <p role="status" className="feedback" data-kind="again">
        {exceeds !== null && <b>{t('Too many changes. The limit is {n}.', { n: exceeds })}</b>}
      </p>
    </>
  );
}

function Setting({ setting, act }: { readonly setting: SettingView; readonly act: Act }) {
  const { key, letter, label, values, value: chosen } = setting;
  return (
    <div className="setting" role="radiogroup" aria-label={t(label)} data-key={key}>
      <span>
        <kbd>{letter}</kbd>
        {t(label)}
      </span>
      <span className="values">
        {values.map((value) => (
          <label key={String(value)}>
            <input
              type="radio"
              name={key}
              checked={value === chosen}
              onChange={() => act({ kind: 'lesson', step: { kind: 'set', key, value } })}
            />
            {value === true ? t('on') : value === false ? t('off') : formatSettingValue(value)}
          </label>
        ))}
      </span>
    </div>
  );
}
