/** Asks for a name and notes, and gives the answer sheet as a file or a link. */
import { useState } from 'react';
import { LONGEST_NAME, LONGEST_NOTES } from '../../../sim/recording/sheet.ts';
import { Copy, type Shared } from '../../components/copy-link.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { download } from '../../download.ts';
import { onSite, site } from '../../hosting.ts';
import { saveOnePage } from '../../html-file.ts';
import { t } from '../../language/t.ts';
import { packed } from '../../link.ts';
import type { PlayStore } from '../../play/store.ts';
import type { RemoteSession } from '../../remote.ts';
import { store, stored } from '../../storage.ts';
import type { PageState } from '../../worker/page-state.ts';

export interface FormProps {
  readonly page: PageState;
  readonly session: RemoteSession;
  readonly play: PlayStore | null;
  readonly onClose: () => void;
}

export function Form({ page, session, play, onClose }: FormProps) {
  const { sheet, run: opened } = session.getSnapshot();
  const [name, setName] = useText('name', sheet?.name);
  const [notes, setNotes] = useText(`notes.${page.about.title}`, sheet?.notes);
  const [result, setResult] = useState('');
  const controls = play?.getSnapshot();
  const challenge = controls?.challenge?.title;
  // The run of a control that has just moved may not be there yet.
  const isReady = name.trim() !== '' && (controls?.isAhead !== true || controls.refusal !== null);
  const file = fileNameOf(`${name} ${page.about.title}`);
  const recording = () => session.sheet({ name: name.trim(), notes: notes.trim(), challenge });
  const run = async () => ({
    ...opened,
    recording: await recording(),
    event: page.lesson === null ? page.events : null,
    fingerprint: null,
  });
  const link = async (): Promise<Shared> => {
    const data = await run();
    return { address: `${onSite('run.html')}#${await packed(data)}`, run: data, name: file };
  };
  const savePage = async () =>
    saveOnePage(await run(), file).then(
      () => setResult(t('Saved as {file}.', { file: `${file}.html` })),
      () => setResult(t('Not saved: the site does not answer.')),
    );
  const saveRecording = async () => {
    download(`${file}.recording`, new Blob([await recording()], { type: 'text/plain' }));
    setResult(t('Saved as {file}.', { file: `${file}.recording` }));
  };
  return (
    <Dialog
      title={t('Hand in')}
      onClose={onClose}
      choices={
        <>
          <button type="button" className="main" disabled={!isReady} onClick={savePage}>
            {t('Save as one page')}
          </button>
          <button type="button" disabled={!isReady} onClick={saveRecording}>
            {t('Save as a recording')}
          </button>
          {site !== undefined && (
            <Copy shared={link} disabled={!isReady}>
              {t('Copy link')}
            </Copy>
          )}
        </>
      }
    >
      <div className="sheet">
        <label>
          {t('Your name')}
          <input value={name} maxLength={LONGEST_NAME} onChange={({ target }) => setName(target.value)} />
        </label>
        <label>
          {t('Notes for your teacher')}
          <textarea
            rows={4}
            value={notes}
            maxLength={LONGEST_NOTES}
            onChange={({ target }) => setNotes(target.value)}
          />
        </label>
        <Contents page={page} hasControls={play !== null} challenge={challenge} />
        <p role="status">{result || t('Nothing is sent. Give the file or the link to your teacher.')}</p>
      </div>
    </Dialog>
  );
}

interface ContentsProps {
  readonly page: PageState;
  readonly hasControls: boolean;
  readonly challenge: string | undefined;
}

function Contents({ page: { lesson, lines }, hasControls, challenge }: ContentsProps) {
  const isChanged = lines.some(({ name, isCurrent }) => isCurrent && name.startsWith('branch'));
  return (
    <ul className="hint">
      {lesson !== null && <li>{t('Questions answered: {n}', { n: Object.keys(lesson.work.answers).length })}</li>}
      {lesson?.hasExercise && <li>{t('Tries at the exercise: {n}', { n: lesson.work.tries.length })}</li>}
      {challenge !== undefined && <li>{t('Challenge: {title}', { title: challenge })}</li>}
      {hasControls && <li>{t('The values of the controls')}</li>}
      <li>{isChanged ? t('The run on the screen, with your changes') : t('The run on the screen')}</li>
    </ul>
  );
}

/** A text that the browser keeps. One that comes from a sheet is not kept: it may not be the reader's. */
function useText(key: string, ofSheet: string | undefined) {
  const [text, setText] = useState(ofSheet ?? stored(key) ?? '');
  const change = (next: string) => {
    setText(next);
    if (ofSheet === undefined) store(key, next);
  };
  return [text, change] as const;
}

const fileNameOf = (text: string) => (text.toLowerCase().match(/[\p{L}\p{M}\p{N}]+/gu) ?? ['sheet']).join('-');
