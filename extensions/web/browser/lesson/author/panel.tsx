/** The author's panel beside the picture: the list of stops, or the form of one. */
import { useEffect, useRef, useState } from 'react';
import { canSwapWithPrevious, type Draft, type DraftStop, swapWithPrevious } from '../../../authoring/draft.ts';
import { Confirm } from '../../components/confirm.tsx';
import { formatClock } from '../../format.ts';
import { t } from '../../language/t.ts';
import type { PageState } from '../../worker/page-state.ts';
import { useAuthor } from './context.tsx';
import { Field } from './field.tsx';
import { StopForm } from './form.tsx';
import { SaveDialog } from './save-dialog.tsx';

interface Props {
  readonly page: PageState;
  readonly draft: Draft;
}

export function AuthorPanel({ page }: Pick<Props, 'page'>) {
  const [{ draft, mode, open, saving, isBusy, isStored }, author] = useAuthor();
  if (draft === null || mode !== 'writing') return null;
  const stop = draft.stops.find(({ id }) => id === open);
  return (
    <section className="author" aria-label={t('Your lesson')} aria-busy={isBusy}>
      {stop === undefined ? (
        <StopList page={page} draft={draft} />
      ) : (
        <StopForm key={stop.id} page={page} draft={draft} stop={stop}>
          <ActionNotice />
        </StopForm>
      )}
      {!isStored && (
        <p className="bad">{t('This browser does not keep the draft. Save the lesson before you leave.')}</p>
      )}
      {saving !== null && (
        <SaveDialog run={saving} title={draft.details.title || page.about.title} onClose={author.endSaving} />
      )}
    </section>
  );
}

function StopList({ page, draft }: Props) {
  const [, author] = useAuthor();
  const heading = useRef<HTMLHeadingElement>(null);
  // The form that had the focus was unmounted.
  useEffect(() => {
    heading.current?.focus();
    heading.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  const isEmpty = draft.stops.length === 0;
  return (
    <>
      <div className="head">
        <h2 ref={heading} tabIndex={-1}>
          {t('Your lesson')}
        </h2>
        <DiscardButton />
        <button type="button" className="link" onClick={() => author.close(draft)}>
          {t('Close')}
        </button>
      </div>
      <Field
        label={t('Title of the lesson')}
        value={draft.details.title ?? ''}
        placeholder={page.about.title}
        onChange={(title) => author.edit({ ...draft, details: { ...draft.details, title } })}
      />
      <ol className="stops">
        {draft.stops.map((stop, index) => (
          <StopRow key={stop.id} draft={draft} stop={stop} index={index} />
        ))}
      </ol>
      <ActionNotice />
      <button type="button" onClick={author.add}>
        {t('Add a step here')}
      </button>
      <p className="hint">{t('Steps are ordered by time. To change the order, move a step to another moment.')}</p>
      <div className="buttons">
        <button type="button" disabled={isEmpty} onClick={() => author.tryOut(draft)}>
          {t('Try the lesson')}
        </button>
        <button type="button" className="main" disabled={isEmpty} onClick={() => author.save(draft)}>
          {t('Save …')}
        </button>
      </div>
    </>
  );
}

const stopTitle = ({ title }: DraftStop) => title.trim() || t('No title yet');

function StopRow({ draft, stop, index }: { readonly draft: Draft; readonly stop: DraftStop; readonly index: number }) {
  const [{ errors }, author] = useAuthor();
  return (
    <li>
      <button type="button" onClick={() => author.resume(stop.id)}>
        <time>{formatClock(stop.place.timeUs)}</time> <span>{stopTitle(stop)}</span>
        {errors.some((error) => error.stop === stop.id) && <small className="bad"> {t('not finished')}</small>}
      </button>
      {canSwapWithPrevious(draft, index) && (
        <button
          type="button"
          aria-label={t('Put “{title}” before the other step of this moment', { title: stopTitle(stop) })}
          onClick={() => author.edit(swapWithPrevious(draft, index))}
        >
          ↑
        </button>
      )}
    </li>
  );
}

function ActionNotice() {
  const [{ notice }, author] = useAuthor();
  if (notice === null) return null;
  if (notice.kind === 'deleted') {
    return (
      <p role="status">
        {notice.what === 'step' ? t('The step is deleted.') : t('The choice is removed.')}{' '}
        <button type="button" className="link" onClick={() => author.edit(notice.before)}>
          {t('Undo')}
        </button>
      </p>
    );
  }
  return (
    <p role="alert" className="mistake">
      {notice.kind === 'failed'
        ? notice.text
        : t(
            'A lesson has one run, and “{title}” is in a run with other changes. Open that step to return to its run, or delete it.',
            { title: stopTitle(notice.stop) },
          )}
    </p>
  );
}

function DiscardButton() {
  const [, author] = useAuthor();
  const [asks, setAsks] = useState(false);
  return (
    <>
      <button type="button" className="link" onClick={() => setAsks(true)}>
        {t('Discard')}
      </button>
      {asks && (
        <Confirm
          title={t('Discard this draft?')}
          action={t('Discard')}
          onConfirm={() => author.close(null)}
          onClose={() => setAsks(false)}
        >
          <p>{t('The browser forgets it. Files and links that you have saved stay as they are.')}</p>
        </Confirm>
      )}
    </>
  );
}
