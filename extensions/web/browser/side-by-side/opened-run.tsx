/** One of several runs in the ordinary page. It asks before the way back drops a branch or a bookmark. */
import { useState } from 'react';
import { Dialog } from '../components/dialog.tsx';
import { useHistoryEntry } from '../components/history-entry.ts';
import { Page } from '../components/page.tsx';
import { t } from '../language/t.ts';
import type { RemoteSession } from '../remote.ts';
import { BackToAllRuns } from './back.ts';

export function OpenedRun({ session, onClose }: { readonly session: RemoteSession; readonly onClose: () => void }) {
  const [isAsking, setAsking] = useState(false);
  const entry = useHistoryEntry(() => back(), onClose);
  const { leave } = entry;
  const back = (): void => {
    const { hasEdits, hasChanges, unsaved } = session.getSnapshot();
    if (hasEdits || hasChanges || unsaved !== null) setAsking(true);
    else leave();
  };
  const stay = () => {
    setAsking(false);
    entry.keep();
  };
  const save = () => {
    session.download('exportRecording');
    stay();
  };
  const choices = (
    <>
      <button type="button" className="main" onClick={save}>
        {t('Save a recording first')}
      </button>
      <button type="button" onClick={leave}>
        {t('All runs')}
      </button>
    </>
  );
  return (
    <BackToAllRuns value={back}>
      <div className="opened-run">
        <Page session={session} />
      </div>
      {isAsking && (
        <Dialog title={t('Leave this run?')} close={t('Stay here')} onClose={stay} choices={choices}>
          <p>{t('You have changed this run. Your changes will be lost.')}</p>
        </Dialog>
      )}
    </BackToAllRuns>
  );
}
