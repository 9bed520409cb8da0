/** The submit button. If the open run is a submission, it has the student's name and shows it. */
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { rootElement } from '../../components/copy-link.tsx';
import { t } from '../../language/t.ts';
import { SubmissionForm, type SubmissionFormProps } from './form.tsx';
import { SubmissionViewer } from './viewer.tsx';

/** For a menu or a link. A narrow screen hides the button itself. */
export const openSubmissionDialog = () => document.querySelector<HTMLElement>('#hand-in')?.click();

export function SubmitButton({ page, session, play }: Omit<SubmissionFormProps, 'onClose'>) {
  const { submission } = session.getSnapshot();
  const [shown, show] = useState<'form' | 'sheet' | null>(null);
  // A submission opens its dialog once, so that the user knows whose work this is.
  const [known, setKnown] = useState<typeof submission>(null);
  if (submission !== known) {
    setKnown(submission);
    show(submission === null ? null : 'sheet');
  }
  const close = () => show(null);
  return (
    <>
      <button type="button" id="hand-in" className="wide" onClick={() => show(submission === null ? 'form' : 'sheet')}>
        {submission === null ? t('Submit') : t('Submission of {name}', { name: submission.name })}
      </button>
      {createPortal(
        <>
          {shown === 'form' && <SubmissionForm page={page} session={session} play={play} onClose={close} />}
          {shown === 'sheet' && submission !== null && (
            <SubmissionViewer submission={submission} session={session} onAgain={() => show('form')} onClose={close} />
          )}
        </>,
        rootElement(),
      )}
    </>
  );
}
