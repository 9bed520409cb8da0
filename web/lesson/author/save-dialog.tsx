/** The three ways to pass a finished lesson on. All have the same recording in them. */
import { useState } from 'react';
import { Copy } from '../../components/copy-link.tsx';
import { Dialog } from '../../components/dialog.tsx';
import { download } from '../../download.ts';
import { onSite, site } from '../../hosting.ts';
import { saveOnePage } from '../../html-file.ts';
import { t } from '../../language/t.ts';
import { packed } from '../../link.ts';
import type { RunData } from '../../run-data.ts';

interface SavingProps {
  readonly run: RunData;
  readonly title: string;
  readonly onClose: () => void;
}

export function Saving({ run, title, onClose }: SavingProps) {
  const [result, setResult] = useState('');
  const name = (title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['lesson']).join('-').slice(0, 60);
  const saved = (file: string) => setResult(t('Saved as {file}.', { file }));
  const savePage = () =>
    saveOnePage(run, name).then(
      () => saved(`${name}.html`),
      () => setResult(t('Not saved: the site does not answer.')),
    );
  const saveFile = () => {
    download(`${name}.recording`, new Blob([run.recording ?? ''], { type: 'application/octet-stream' }));
    saved(`${name}.recording`);
  };
  const shared = async () => {
    const opener = site === undefined ? location.href.replace(/[?#].*$/, '') : onSite('run.html');
    return { address: `${opener}#${await packed(run)}`, run, name };
  };
  return (
    <Dialog title={t('Save the lesson')} onClose={onClose}>
      <div className="ways">
        <button type="button" className="main" onClick={savePage}>
          {t('Save as one page')}
        </button>
        <p>{t('One file for your students. It opens in any browser, also offline.')}</p>
        <Copy shared={shared}>{t('Copy link')}</Copy>
        <p>{t('The whole lesson is in the address.')}</p>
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
