/**
 * Asks for a name and notes, and saves the submission as a file or a link. Both are private, and the
 * next student may use the same browser, so nothing keeps them when the form closes.
 */
import { useState } from 'react';
import { MAX_NAME_LENGTH, MAX_NOTES_LENGTH } from '../../../../../sim/recording/recording.ts';
import { Confirm } from '../../components/confirm.tsx';
import { CopyLinkButton, share } from '../../components/copy-link.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { useUnloadWarning } from '../../components/unload.ts';
import { download } from '../../download.ts';
import { site } from '../../hosting.ts';
import { saveHtmlFile } from '../../html-file.ts';
import { t } from '../../language/t.ts';
import type { PlayStore } from '../../play/store.ts';
import type { RemoteSession } from '../../remote.ts';
import type { PageState } from '../../worker/page-state.ts';
import { scoreText } from '../question.tsx';

export interface SubmissionFormProps {
  readonly page: PageState;
  readonly session: RemoteSession;
  readonly play: PlayStore | null;
  readonly onClose: () => void;
}

export function SubmissionForm({ page, session, play, onClose }: SubmissionFormProps) {
  const { submission } = session.getSnapshot();
  const [name, setName] = useState(submission?.name ?? '');
  const [notes, setNotes] = useState(submission?.notes ?? '');
  const [savedNotes, setSavedNotes] = useState(notes);
  const isUnsaved = notes.trim() !== '' && notes !== savedNotes;
  useUnloadWarning(isUnsaved);
  const [asks, setAsks] = useState(false);
  const [result, setResult] = useState('');
  const controls = play?.getSnapshot();
  const challenge = controls?.challenge?.title;
  // After a control has moved, its run may not be open yet.
  const isReady = name.trim() !== '' && (controls?.isAhead !== true || controls.error !== null);
  const file = toFileName(`${name} ${page.about.title}`);
  const sheet = { name: name.trim(), notes: notes.trim(), challenge };
  const readRun = () => {
    setSavedNotes(notes);
    return session.captureFile(sheet);
  };
  const link = async () => {
    setSavedNotes(notes);
    return { ...(await share(await session.capture(sheet), file)), readRun };
  };
  const savePage = () => saveHtmlFile(readRun, file).then(setResult);
  const saveRecording = async () => {
    download(`${file}.recording`, new Blob([(await readRun()).recording ?? ''], { type: 'text/plain' }));
    setResult(t('Saved as {file}.', { file: `${file}.recording` }));
  };
  return (
    <>
      <Dialog
        title={t('Submit')}
        onClose={() => (isUnsaved ? setAsks(true) : onClose())}
        choices={
          <>
            <button type="button" className="main" disabled={!isReady} onClick={savePage}>
              {t('Save as an HTML file')}
            </button>
            <button type="button" disabled={!isReady} onClick={saveRecording}>
              {t('Save as a recording')}
            </button>
            {site !== undefined && (
              <CopyLinkButton shared={link} disabled={!isReady}>
                {t('Copy link')}
              </CopyLinkButton>
            )}
          </>
        }
      >
        <div className="sheet">
          <label>
            {t('Your name')}
            <input
              autoComplete="off"
              value={name}
              maxLength={MAX_NAME_LENGTH}
              onChange={({ target }) => setName(target.value)}
            />
          </label>
          <label>
            {t('Notes for your teacher')}
            <textarea
              rows={4}
              value={notes}
              maxLength={MAX_NOTES_LENGTH}
              onChange={({ target }) => setNotes(target.value)}
            />
          </label>
          <Contents page={page} hasControls={play !== null} challenge={challenge} />
          <p role="status">{result || t('Nothing is sent. Give the file or the link to your teacher.')}</p>
        </div>
      </Dialog>
      {asks && (
        <Confirm
          title={t('Discard your notes?')}
          action={t('Discard')}
          onConfirm={onClose}
          onClose={() => setAsks(false)}
        >
          <p>{t('They are in no submission yet, and this browser does not keep them.')}</p>
        </Confirm>
      )}
    </>
  );
}

interface ContentsProps {
  readonly page: PageState;
  readonly hasControls: boolean;
  readonly challenge: string | undefined;
}

function Contents({ page: { lesson, branches }, hasControls, challenge }: ContentsProps) {
  const isChanged = branches.some(({ name, isCurrent }) => isCurrent && name.startsWith('branch'));
  return (
    <ul className="hint">
      {lesson !== null && <li>{t('Questions answered: {n}', { n: lesson.answered })}</li>}
      {lesson !== null && lesson.score.all > 0 && <li>{scoreText(lesson.score)}</li>}
      {lesson?.tries != null && <li>{t('Attempts at the exercise: {n}', { n: lesson.tries })}</li>}
      {challenge !== undefined && <li>{t('Challenge: {title}', { title: t(challenge) })}</li>}
      {hasControls && <li>{t('The values of the controls')}</li>}
      <li>{isChanged ? t('The run on the screen, with your changes') : t('The run on the screen')}</li>
    </ul>
  );
}

const toFileName = (text: string) => (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['submission']).join('-');
