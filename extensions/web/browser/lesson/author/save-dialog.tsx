/** Saves a finished lesson as an HTML file, a link or a recording. */
import { useState } from 'react';
import type { RunData } from '../../../../../player/recording/run-data.ts';
import { CopyLinkButton, share } from '../../components/copy-link.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { download } from '../../download.ts';
import { saveHtmlFile } from '../../html-file.ts';
import { t } from '../../language/t.ts';

interface SaveDialogProps {
  readonly run: RunData;
  readonly title: string;
  readonly onClose: () => void;
}

export function SaveDialog({ run, title, onClose }: SaveDialogProps) {
  const [result, setResult] = useState('');
  const name = (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['lesson']).join('-').slice(0, 60);
  const savePage = () => saveHtmlFile(() => run, name).then(setResult);
  const saveFile = () => {
    download(`${name}.recording`, new Blob([run.recording ?? ''], { type: 'application/octet-stream' }));
    setResult(t('Saved as {file}.', { file: `${name}.recording` }));
  };
  return (
    <Dialog title={t('Save the lesson')} onClose={onClose}>
      <div className="ways">
        <button type="button" className="main" onClick={savePage}>
          {t('Save as an HTML file')}
        </button>
        <p>{t('One file for your students. It opens in any browser, also offline.')}</p>
        <CopyLinkButton shared={() => share(run, name)}>{t('Copy link')}</CopyLinkButton>
        <p>{t('The whole lesson is in the URL.')}</p>
        <button type="button" onClick={saveFile}>
          {t('Save as a file')}
        </button>
        <p>{t('A recording, for the terminal or the folder of your course.')}</p>
      </div>
      <p role="status" className="saved">
        {result}
      </p>
    </Dialog>
  );
}
