/** The fields of an exercise, and its examples. */
import type { ChangeEvent } from 'react';
import { t } from '../language/t.ts';
import { type Exercise, FieldError, type Fields } from './exercise.ts';

interface FormProps {
  readonly exercise: Exercise;
  readonly fields: Fields;
  readonly error: Error | null;
  readonly onChange: (fields: Fields) => void;
}

export function ExerciseForm({ exercise, fields, error, onChange }: FormProps) {
  return (
    <form onSubmit={(event) => event.preventDefault()}>
      {exercise.fields.map(({ name, label, options, isWide }) => {
        const isInvalid = error instanceof FieldError && error.field === name;
        const input = {
          id: `field-${name}`,
          value: fields[name],
          'aria-invalid': isInvalid,
          'aria-describedby': isInvalid ? 'field-error' : undefined,
          onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLSelectElement>) =>
            onChange({ ...fields, [name]: target.value }),
        };
        return (
          <div key={name} className={isWide ? 'wide' : undefined}>
            <label htmlFor={input.id}>{label}</label>
            {options === undefined ? (
              <input {...input} inputMode={isWide ? 'text' : 'numeric'} autoComplete="off" />
            ) : (
              <select {...input}>
                {options.map(([value, text]) => (
                  <option key={value} value={value}>
                    {text}
                  </option>
                ))}
              </select>
            )}
          </div>
        );
      })}
      {error !== null && (
        <p id="field-error" className="wide bad" role="alert">
          {error instanceof FieldError && <b>{exercise.fields.find(({ name }) => name === error.field)?.label}: </b>}
          {error.message}
        </p>
      )}
      <p className="wide hint">
        {t('Examples:')}
        {exercise.examples.map(([title, example]) => (
          <button key={title} type="button" className="link" onClick={() => onChange(example)}>
            {title}
          </button>
        ))}
      </p>
    </form>
  );
}
