/** The field for a typed answer. Text that is no answer costs no attempt. */
import { type FormEvent, useState } from 'react';
import type { TypedView } from '../../../../sim/recording/lesson/question.ts';
import { type AnswerFormat, MAX_ANSWER_LENGTH, parseAnswer } from '../../../../sim/recording/lesson/typed-answer.ts';
import { t } from '../language/t.ts';
import type { Act } from '../remote.ts';

interface AnswerFieldProps {
  readonly typed: TypedView;
  readonly isOpen: boolean;
  readonly act: Act;
}

export function AnswerField({ typed, isOpen, act }: AnswerFieldProps) {
  const last = typed.given.at(-1) ?? '';
  const [text, setText] = useState(last);
  const [isRefused, setRefused] = useState(false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const numbers = parseAnswer(text, typed);
    setRefused(numbers === null);
    // A double click must not use up the second attempt.
    const isNew = numbers !== null && numbers.join() !== parseAnswer(last, typed)?.join();
    if (isNew) act({ kind: 'lesson', step: { kind: 'choose', text } });
  };
  return (
    <form className="typed-answer" onSubmit={submit}>
      <input
        value={isOpen ? text : last}
        readOnly={!isOpen}
        maxLength={MAX_ANSWER_LENGTH}
        autoComplete="off"
        aria-labelledby="question"
        aria-describedby={isOpen ? 'answer-format' : undefined}
        aria-invalid={isRefused}
        onChange={({ target }) => setText(target.value)}
      />
      {isOpen && (
        <>
          <button type="submit">{t('Check')}</button>
          <small id="answer-format" role={isRefused ? 'alert' : undefined}>
            {formatText(typed)}
          </small>
        </>
      )}
    </form>
  );
}

function formatText({ kind, count }: AnswerFormat): string {
  if (kind === 'number') return t('Type one number.');
  if (kind === 'route') return t('Type the nodes in order, with spaces between them.');
  return t('Type {count} numbers, one for each row, with spaces between them.', { count: count ?? 0 });
}
