/** A text field with its label, and its validation error under it. */
import { type ChangeEvent, useId } from 'react';
import type { DraftRule } from '../../../authoring/draft-file.ts';
import { t } from '../../language/t.ts';

interface FieldProps {
  readonly label: string;
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly placeholder?: string;
  readonly isLong?: boolean;
  readonly failedRule?: DraftRule | undefined;
  /** An error that has its own text. */
  readonly message?: string | undefined;
}

export function Field({ label, value, onChange, placeholder, isLong = false, message, failedRule }: FieldProps) {
  const id = useId();
  const rule = message === undefined ? failedRule : 'figure';
  const input = {
    id,
    value,
    placeholder,
    'aria-invalid': rule !== undefined,
    'aria-describedby': rule && `${id}-mistake`,
    onChange: ({ target }: ChangeEvent<HTMLInputElement | HTMLTextAreaElement>) => onChange(target.value),
  };
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {isLong ? <textarea rows={3} {...input} /> : <input autoComplete="off" {...input} />}
      <FieldError rule={rule} message={message} id={`${id}-mistake`} />
    </div>
  );
}

interface FieldErrorProps extends Pick<FieldProps, 'message'> {
  readonly rule: DraftRule | undefined;
  readonly id?: string;
}

export function FieldError({ rule, id, message = '' }: FieldErrorProps) {
  if (rule === undefined) return null;
  const words: Record<DraftRule, string> = {
    title: t('Give the step a title.'),
    question: t('Choices need a question.'),
    text: t('Write this choice, or remove it.'),
    reason: t('Say why this choice is wrong.'),
    'one right': t('Mark one choice as right.'),
    count: t('A question has two to six choices, or none.'),
    different: t('Two choices are the same.'),
    process: t('No process has this name at this moment.'),
    figure: message,
    answer: message,
  };
  return (
    <p id={id} className="mistake" role="alert">
      {words[rule]}
    </p>
  );
}
