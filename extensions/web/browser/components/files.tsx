/** The file menu, and opening a run from a chosen or dropped file. */

import { useCallback, useEffect, useState } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { copyPicture, download, savePng, saveSvg } from '../download.ts';
import { fileName, htmlFileName } from '../format.ts';
import { isEmbedded } from '../hosting.ts';
import { saveHtmlFile } from '../html-file.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { t } from '../language/t.ts';
import { AuthorMenuItem } from '../lesson/author/buttons.tsx';
import { useAuthor } from '../lesson/author/context.tsx';
import { openSubmissionDialog } from '../lesson/submission/button.tsx';
import { readRunFile } from '../open-file.ts';
import type { RemoteSession, RemoteState } from '../remote.ts';
import type { TextFile } from '../worker/downloads.ts';
import type { PageState } from '../worker/page-state.ts';
import { BookmarkDialog } from './bookmark-dialog.tsx';
import { Dialog } from './dialog.tsx';
import { useDrop } from './drop.ts';
import { DropInvitation, FileProblem } from './dropped-run.tsx';
import { useKeys } from './keys.ts';
import { Menu, MenuItem } from './menu.tsx';
import { useUnloadWarning } from './unload.ts';

export interface SessionProps {
  readonly session: RemoteSession;
  readonly page: PageState;
}

export function FileMenu({ session, page }: SessionProps) {
  const entry = (text: string, does: () => unknown) => <MenuItem text={text} does={does} />;
  const name = fileName(page);
  const [{ mode }, author] = useAuthor();
  const [isBookmarking, setBookmarking] = useState(false);
  const [result, setResult] = useState<string | null>(null);
  const savePage = () => saveHtmlFile(() => session.captureFile(), htmlFileName(page)).then(setResult);
  const bookmark = () => {
    session.act({ kind: 'pause' });
    setBookmarking(true);
  };
  // The steps of a lesson are its bookmarks, so its editor has the key while it is open.
  useKeys(page.lesson === null ? { b: mode === 'writing' ? author.add : bookmark } : {});
  return (
    <>
      <Menu name={t('File')}>
        {entry(t('Open …'), () => document.querySelector<HTMLInputElement>('#open')?.click())}
        {page.lesson === null && entry(t('Add a bookmark here'), bookmark)}
        <AuthorMenuItem page={page} />
        {entry(t('Submit'), openSubmissionDialog)}
        <hr />
        {page.lesson === null && entry(t('Save as an HTML file'), savePage)}
        {entry(t('Picture, as SVG'), () => saveSvg('#picture', `${name}.svg`))}
        {entry(t('Picture, as PNG'), () => savePng(`${name}.png`))}
        {entry(t('Picture, copied'), copyPicture)}
        {entry(t('Requests, as a table (CSV)'), () => session.download('exportAnswers'))}
        {page.lesson === null && entry(t('This branch, as a scenario'), () => session.download('exportBranch'))}
        {entry(t('Recording, for Peerscope'), () => session.download('exportRecording'))}
      </Menu>
      {result !== null && (
        <Dialog title={t('Save as an HTML file')} onClose={() => setResult(null)}>
          <p>{result}</p>
        </Dialog>
      )}
      {isBookmarking && <BookmarkDialog page={page} act={session.act} onClose={() => setBookmarking(false)} />}
    </>
  );
}

/** Opens chosen and dropped files. Asks before it discards a run that the user has changed. */
export function FileOpener({ session, state }: { readonly session: RemoteSession; readonly state: RemoteState }) {
  const [waiting, setWaiting] = useState<RunData | null>(null);
  const [isOver, setOver] = useState(false);
  const { openError, run, page } = state;
  const isChanged = state.hasEdits || state.hasChanges;
  const take = useCallback(
    (file: File | undefined) => {
      setOver(false);
      if (file === undefined) return;
      const opened = readRunFile(file, run.engine).then(isChanged ? setWaiting : session.open);
      opened.catch(({ message }: Error) => session.setOpenError(message));
    },
    [session, run, isChanged],
  );
  useDrop(take, setOver);
  // An embedded run has no menu to save with, and must not hold up the page around it.
  useUnloadWarning(!isEmbedded && (isChanged || state.unsaved !== null));
  const title = page === null ? undefined : t(page.about.title);
  useEffect(() => {
    if (title !== undefined) document.title = `${title} · Peerscope`;
  }, [title]);
  return (
    <>
      <input
        id="open"
        type="file"
        hidden
        aria-label={t('Open a run')}
        accept=".yaml,.yml,.recording,.rec,.html"
        onChange={({ target }) => {
          take(target.files?.[0]);
          // The same file can be chosen again, after the user has corrected it.
          target.value = '';
        }}
      />
      {isOver && <DropInvitation />}
      {openError !== null && <FileProblem problem={openError} onClose={() => session.setOpenError(null)} />}
      {state.unsaved !== null && <UnsavedDialog file={state.unsaved} onClose={session.forgetEdits} />}
      {waiting !== null && (
        <Dialog
          title={t('Open {file}?', { file: waiting.scenario.file })}
          close={t('Stay here')}
          onClose={() => setWaiting(null)}
          choices={
            <>
              <button
                type="button"
                className="main"
                onClick={() => {
                  setWaiting(null);
                  session.forgetEdits();
                  session.open(waiting);
                }}
              >
                {t('Open it')}
              </button>
              <button type="button" onClick={() => session.download('exportRecording')}>
                {t('Save a recording first')}
              </button>
            </>
          }
        >
          <p>{t('You have changed this run. Your changes will be lost.')}</p>
        </Dialog>
      )}
    </>
  );
}

/** A moved control starts another run without a confirmation, so the question comes afterwards. */
function UnsavedDialog({ file, onClose }: { readonly file: TextFile; readonly onClose: () => void }) {
  const save = () => {
    download(file.name, new Blob([file.text], { type: 'text/plain' }));
    onClose();
  };
  const choices = (
    <button type="button" className="main" onClick={save}>
      {t('Save a recording first')}
    </button>
  );
  return (
    <Dialog title={t('Keep your bookmarks?')} close={t('Discard')} onClose={onClose} choices={choices} needsChoice>
      <p>{t('A new run starts without them.')}</p>
    </Dialog>
  );
}

interface OpenFilePageProps {
  readonly engine: string;
  /** Why the last file could not be played. */
  readonly failure?: string | undefined;
  readonly onOpen: (run: RunData) => void;
}

/** The page before any run is open. */
export function OpenFilePage({ engine, failure = '', onOpen }: OpenFilePageProps) {
  const [problem, setProblem] = useState(failure);
  const take = useCallback(
    (file: File | undefined) => {
      if (file !== undefined) readRunFile(file, engine).then(onOpen, ({ message }: Error) => setProblem(message));
    },
    [engine, onOpen],
  );
  useDrop(take);
  return (
    <main className="first-file">
      <LanguageMenu />
      <h1>{t('Open a scenario, a recording, or the HTML file of a run')}</h1>
      <p>{t('Drop the file here, or choose it.')}</p>
      <input type="file" aria-label={t('Open a run')} onChange={({ target }) => take(target.files?.[0])} />
      <p role="status">{problem}</p>
    </main>
  );
}
