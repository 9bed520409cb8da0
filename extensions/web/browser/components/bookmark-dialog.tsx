/** Adds a bookmark to the session, or edits or deletes those of this moment. Nothing changes before "Done". */
import { type FormEvent, useId, useState } from 'react';
import type { EditableBookmark } from '../../../../player/timeline/bookmarks.ts';
import { formatClock } from '../format.ts';
import { t } from '../language/t.ts';
import { Field } from '../lesson/author/field.tsx';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { Confirm } from './confirm.tsx';
import { Dialog } from './dialog.tsx';
import { useUnloadWarning } from './unload.ts';

interface Props {
  readonly page: PageState;
  readonly act: Act;
  readonly onClose: () => void;
}

const toTexts = ({ title = '', note = '', ask }: Partial<EditableBookmark> = {}) => ({ title, note, ask: ask ?? '' });

export function BookmarkDialog({ page, act, onClose }: Props) {
  const form = useId();
  const [edited, setEdited] = useState(page.editableBookmarks.at(0));
  const [texts, setTexts] = useState(toTexts(edited));
  const [deleted, setDeleted] = useState<readonly number[]>([]);
  const [title, note, ask] = [texts.title, texts.note, texts.ask].map((each) => each.trim());
  const isChanged = title + note + ask !== '' && JSON.stringify(texts) !== JSON.stringify(toTexts(edited));
  const isEditedDeleted = edited !== undefined && deleted.includes(edited.index);
  useUnloadWarning(isChanged);
  const [asks, setAsks] = useState(false);
  const open = (bookmark: EditableBookmark | undefined) => {
    setEdited(bookmark);
    setTexts(toTexts(bookmark));
  };
  const toggle = (index: number) =>
    setDeleted(deleted.includes(index) ? deleted.filter((each) => each !== index) : [...deleted, index]);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const typed = { title, note, ask: ask || null };
    // In this order, no action moves the index that a later one uses.
    if (isChanged && edited && !isEditedDeleted) act({ kind: 'editBookmark', index: edited.index, ...typed });
    for (const index of deleted.toSorted((a, b) => b - a)) act({ kind: 'deleteBookmark', index });
    if (isChanged && !edited) act({ kind: 'bookmark', panel: null, ...typed });
    onClose();
  };
  // As on the dashboard's clock, so that a teacher can copy the time into a draft.
  const truncatedUs = page.nowUs - (page.nowUs % 1000);
  return (
    <>
      <Dialog
        title={t('Bookmark at {time}', { time: formatClock(truncatedUs, 3) })}
        close={t('Cancel')}
        onClose={() => (isChanged ? setAsks(true) : onClose())}
        focus="input"
        choices={
          <button type="submit" form={form} className="main">
            {t('Done')}
          </button>
        }
      >
        <form id={form} className="bookmark-form" onSubmit={submit}>
          {page.bookmarksHere.map(({ index, text }) => (
            <p key={index}>
              <Listed title={text} isEdited={index === edited?.index} isDeleted={deleted.includes(index)} />{' '}
              {page.editableBookmarks
                .filter((each) => each.index === index && index !== edited?.index && !deleted.includes(index))
                .map((each) => (
                  <button
                    key={each.index}
                    type="button"
                    className="link"
                    disabled={isChanged}
                    onClick={() => open(each)}
                  >
                    {t('Edit')}
                  </button>
                ))}{' '}
              <button type="button" className="link" onClick={() => toggle(index)}>
                {deleted.includes(index) ? t('Undo') : t('Delete')}
              </button>
            </p>
          ))}
          {edited && (
            <p>
              <button
                type="button"
                className="link"
                disabled={isChanged && !isEditedDeleted}
                onClick={() => open(undefined)}
              >
                {t('Add another bookmark')}
              </button>
            </p>
          )}
          <div className="fields" inert={isEditedDeleted}>
            <Field label={t('Title')} value={texts.title} onChange={(title) => setTexts({ ...texts, title })} />
            <Field label={t('Note')} value={texts.note} isLong onChange={(note) => setTexts({ ...texts, note })} />
            <Field
              label={t('Question')}
              value={texts.ask}
              isLong={edited?.ask?.includes('\n') === true}
              onChange={(ask) => setTexts({ ...texts, ask })}
            />
          </div>
        </form>
      </Dialog>
      {asks && (
        <Confirm
          title={t('Discard your notes?')}
          action={t('Discard')}
          onConfirm={onClose}
          onClose={() => setAsks(false)}
        >
          <p>{t('Your changes are not saved.')}</p>
        </Confirm>
      )}
    </>
  );
}

interface ListedProps {
  readonly title: string;
  /** Whether the fields are those of this bookmark. */
  readonly isEdited: boolean;
  readonly isDeleted: boolean;
}

function Listed({ title, isEdited, isDeleted }: ListedProps) {
  if (isDeleted) return <del>{title}</del>;
  return isEdited ? <b>{t('You are editing: {title}', { title })}</b> : t('Already here: {title}', { title });
}
