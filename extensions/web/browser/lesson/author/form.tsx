/** The form of one stop. The author can still move through the run beside it. */
import { type ReactNode, useEffect, useRef } from 'react';
import type { HiddenPart } from '../../../../../sim/recording/recording.ts';
import type { Draft, DraftStop } from '../../../authoring/draft.ts';
import type { DraftRule } from '../../../authoring/draft-file.ts';
import { formatClock } from '../../format.ts';
import { t } from '../../language/t.ts';
import type { PageState } from '../../worker/page-state.ts';
import { AnswerFields } from './answer.tsx';
import { ChoiceFields } from './choices.tsx';
import { useAuthor } from './context.tsx';
import { Field } from './field.tsx';
import { FigureFields } from './figures.tsx';

interface FormProps {
  readonly page: PageState;
  readonly draft: Draft;
  readonly stop: DraftStop;
  /** The notice about the author's last action. */
  readonly children: ReactNode;
}

/** The parts of the picture that give an answer away. */
const SPOILERS: readonly HiddenPart[] = ['owner', 'way'];

export function StopForm({ page, draft, stop, children }: FormProps) {
  const [{ errors: all, isBusy }, author] = useAuthor();
  const errors = all.filter((error) => error.stop === stop.id);
  const failedRule = (rule: DraftRule) => errors.find((error) => error.rule === rule)?.rule;
  const edit = (changes: Partial<DraftStop>) => author.editStop(draft, { ...stop, ...changes });
  const form = useRef<HTMLFormElement>(null);
  useEffect(() => form.current?.querySelector('input')?.focus(), []);
  useEffect(() => {
    const invalid = isBusy ? null : form.current?.querySelector<HTMLElement>('[aria-invalid=true]');
    invalid?.focus();
    // At the lower edge, the error below the field would be out of sight.
    invalid?.scrollIntoView({ block: 'center' });
  }, [isBusy]);
  const { timeUs, look } = stop.place;
  const others = stop.hide.filter((part) => !SPOILERS.includes(part));
  // This is only a warning, because an earlier step may show the same numbers.
  const hidesNumbers = Boolean(stop.answer?.draw.trim() && stop.ask.trim()) && !/\{\w+\}/.test(stop.ask);
  return (
    <form
      ref={form}
      onSubmit={(event) => {
        event.preventDefault();
        author.closeStop(stop);
      }}
    >
      <div className="head">
        <h2>{t('Step {n} at {time}', { n: draft.stops.indexOf(stop) + 1, time: formatClock(timeUs) })}</h2>
        <button type="button" className="link" onClick={author.showList}>
          {t('All steps')}
        </button>
      </div>
      <p className="hint">
        {look === null ? t('No process is selected.') : t('{peer} is selected.', { peer: look })}{' '}
        <button type="button" className="link" onClick={() => author.move(draft, stop)}>
          {t('Move to the moment and selection on the screen')}
        </button>
      </p>
      {children}
      <Field
        label={t('Title')}
        value={stop.title}
        failedRule={failedRule('title')}
        onChange={(title) => edit({ title })}
      />
      <Field label={t('Note')} value={stop.note} isLong onChange={(note) => edit({ note })} />
      <Field
        label={t('Question')}
        value={stop.ask}
        failedRule={failedRule('question')}
        message={
          hidesNumbers ? t('Write the name of a drawn number in braces, in the question and the scenario.') : undefined
        }
        onChange={(ask) => edit({ ask })}
      />
      {stop.answer === undefined && (
        <ChoiceFields page={page} choices={stop.choices} errors={errors} onChange={(choices) => edit({ choices })} />
      )}
      {stop.choices.length === 0 && (
        <AnswerFields
          system={page.about.system}
          answer={stop.answer}
          errors={errors}
          onChange={(answer) => edit({ answer })}
        />
      )}
      {(stop.choices.length > 0 || stop.answer !== undefined) && (
        <label className="tick">
          <input
            type="checkbox"
            checked={others.length < stop.hide.length}
            onChange={({ target }) => edit({ hide: target.checked ? [...SPOILERS, ...others] : others })}
          />
          {t('Hide messages and the answer until the guess')}
        </label>
      )}
      <FigureFields figures={stop.figures} errors={errors} onChange={(figures) => edit({ figures })} />
      <div className="buttons">
        <button type="button" onClick={() => author.remove(draft, stop.id)}>
          {t('Delete')}
        </button>
        <button type="submit" className="main">
          {t('Done')}
        </button>
      </div>
    </form>
  );
}
