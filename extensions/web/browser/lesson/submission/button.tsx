/**
 * The submit button, shown when there is work to submit: at the end of a lesson, and in a challenge.
 * If the open run is a submission, the button has the student's name and shows it.
 */
import { useState } from 'react';
import { createPortal } from 'react-dom';
import { rootElement } from '../../components/copy-link.tsx';
import { t } from '../../language/t.ts';
import { usePlayState } from '../../play/panel.tsx';
import { SubmissionForm, type SubmissionFormProps } from './form.tsx';
import { SubmissionViewer } from './viewer.tsx';

/** For the file menu, which offers it also while the button is hidden. */
export const openSubmissionDialog = () => document.querySelector<HTMLElement>('#hand-in')?.click();

export function SubmitButton({ page, session, play }: Omit<SubmissionFormProps, 'onClose'>) {
  const { submission, run } = session.getSnapshot();
  const [shown, show] = useState<'form' | 'sheet' | null>(null);
  // A submission opens its dialog once, so that the user knows whose work this is.
  const [known, setKnown] = useState<typeof submission>(null);
  if (submission !== known) {
    setKnown(submission);
    show(submission === null || run.part !== undefined ? null : 'sheet');
  }
  const challenge = usePlayState(play, (state) => state.challenge);
  const applies = submission !== null || page.lesson?.isOver === true || challenge != null;
  const close = () => show(null);
  return (
    <>
      <button
        type="button"
        id="hand-in"
        className="wide"
        hidden={!applies}
        onClick={() => show(submission === null ? 'form' : 'sheet')}
      >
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
