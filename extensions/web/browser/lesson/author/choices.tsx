/** The choices of a question, each with its reason. */
import { useRef } from 'react';
import { flushSync } from 'react-dom';
import { LETTERS } from '../../../../../sim/recording/recording.ts';
import type { DraftChoice } from '../../../authoring/draft.ts';
import type { DraftError, DraftRule } from '../../../authoring/draft-file.ts';
import { t } from '../../language/t.ts';
import type { PageState } from '../../worker/page-state.ts';
import { Field, FieldError } from './field.tsx';

interface ChoicesProps {
  readonly page: PageState;
  readonly choices: readonly DraftChoice[];
  readonly errors: readonly DraftError[];
  readonly onChange: (choices: readonly DraftChoice[]) => void;
}

const EMPTY: DraftChoice = { text: '', isPeer: false, right: false, because: '' };

export function ChoiceFields({ page, choices, errors, onChange }: ChoicesProps) {
  const all = useRef<HTMLDivElement>(null);
  /** Changes the list, and gives the focus to the choice at this index. */
  const change = (next: readonly DraftChoice[], index: number) => {
    flushSync(() => onChange(next));
    const fields = all.current?.querySelectorAll<HTMLElement>('fieldset > .field:first-of-type input, .more');
    fields?.[index]?.focus();
  };
  // A question needs two choices, and authors write the correct one first.
  const add = () => change([...(choices.length === 0 ? [{ ...EMPTY, right: true }] : choices), EMPTY], choices.length);
  const failedRule = (choice: number | null, ...rules: readonly DraftRule[]) =>
    errors.find((error) => error.choice === choice && rules.includes(error.rule))?.rule;
  return (
    <div className="options" ref={all}>
      {choices.map((choice, index) => {
        const { text, isPeer, right, because } = choice;
        const edit = (changes: Partial<DraftChoice>) => onChange(choices.with(index, { ...choice, ...changes }));
        const name = t('Choice {n}', { n: index + 1 });
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: its fields keep no state of their own
          <fieldset key={index} aria-label={name}>
            <Field
              label={name}
              value={text}
              failedRule={failedRule(index, 'text', 'process')}
              onChange={(text) => edit({ text })}
            />
            <Field
              label={right ? t('Why it is right (optional)') : t('Why it is wrong')}
              value={because}
              failedRule={failedRule(index, 'reason')}
              onChange={(because) => edit({ because })}
            />
            <p className="marks-of-choice">
              <label className="tick">
                <input
                  type="radio"
                  name="right"
                  checked={right}
                  onChange={() => onChange(choices.map((each, at) => ({ ...each, right: at === index })))}
                />
                {t('The right one')}
              </label>
              <button type="button" className="link" onClick={() => change(choices.toSpliced(index, 1), index)}>
                {t('Remove')}
              </button>
            </p>
            {(isPeer || page.peers.some((peer) => peer.name === text.trim())) && (
              <label className="tick">
                <input type="checkbox" checked={isPeer} onChange={({ target }) => edit({ isPeer: target.checked })} />
                {t('A process: mark it in the picture')}
              </label>
            )}
          </fieldset>
        );
      })}
      <FieldError rule={failedRule(null, 'count', 'one right', 'different', 'process')} />
      {choices.length < LETTERS.length && (
        <button type="button" className="more" onClick={add}>
          {choices.length === 0 ? t('Add choices') : t('Add a choice')}
        </button>
      )}
      {choices.length > 0 && <p className="hint">{t('Students see the choices shuffled.')}</p>}
    </div>
  );
}
