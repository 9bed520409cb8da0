/** Buttons that share a run. A URL that others cannot open is copied only after a warning. */
import { useState } from 'react';
import { createPortal } from 'react-dom';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { site, siteUrl } from '../hosting.ts';
import { saveHtmlFile } from '../html-file.ts';
import { withLanguage } from '../language/choice.ts';
import { t } from '../language/t.ts';
import { encodeRun } from '../link.ts';
import { classifyUrl } from '../url-scope.ts';
import { Dialog } from './dialog.tsx';

export interface SharedRun {
  readonly url: string;
  /** The same run as data, for an HTML file that is being saved. */
  readonly readRun: () => RunData | Promise<RunData>;
  /** The name of that file, without its extension. */
  readonly name: string;
}

/** @param path the page of the site that opens the run. A standalone HTML file opens it itself. */
export async function share(run: RunData, name: string, path = 'run.html'): Promise<SharedRun> {
  const opener = site === undefined ? location.href.replace(/[?#].*$/, '') : siteUrl(path);
  return { url: `${opener}#${await encodeRun(run)}`, readRun: () => run, name };
}

interface CopyLinkProps {
  readonly shared: () => Promise<SharedRun>;
  /** Copies the HTML of an iframe instead of the bare URL. */
  readonly isFrame?: boolean;
  readonly disabled?: boolean;
  readonly children: string;
}

export function CopyLinkButton({ shared, isFrame = false, disabled, children }: CopyLinkProps) {
  const [isCopied, setIsCopied] = useState(false);
  const [uncopied, setUncopied] = useState<string | null>(null);
  const [local, setLocal] = useState<SharedRun | null>(null);
  const onClick = async () => {
    const sharing = shared();
    const text = sharing.then(({ url }) => clipboardText(url, isFrame));
    const copying = classifyUrl(location.href) === 'anywhere' && copyWhenReady(text);
    const [given, link] = await Promise.all([sharing, text]);
    if (classifyUrl(given.url) !== 'anywhere') return setLocal(given);
    if (!(await copying) && !(await copy(link))) return setUncopied(link);
    setIsCopied(true);
    setTimeout(() => setIsCopied(false), 2000);
  };
  return (
    <>
      <button type="button" disabled={disabled} onClick={onClick}>
        {isCopied ? t('Copied') : children}
      </button>
      {/* A menu that closes would hide the dialog. */}
      {local !== null &&
        createPortal(
          <LocalLinkWarning shared={local} isFrame={isFrame} onClose={() => setLocal(null)} />,
          rootElement(),
        )}
      {uncopied !== null &&
        createPortal(
          <Dialog title={t('Not copied: the browser refused it')} onClose={() => setUncopied(null)}>
            <div className="local">
              <p>{t('Copy it from this field:')}</p>
              <LinkField text={uncopied} />
            </div>
          </Dialog>,
          rootElement(),
        )}
    </>
  );
}

export const rootElement = () => document.getElementById('root') ?? document.body;

interface LocalLinkWarningProps {
  readonly shared: SharedRun;
  readonly isFrame: boolean;
  readonly onClose: () => void;
}

function LocalLinkWarning({ shared: { url, readRun, name }, isFrame, onClose }: LocalLinkWarningProps) {
  const [result, setResult] = useState('');
  const [showsLink, setShowsLink] = useState(false);
  const text = clipboardText(url, isFrame);
  const copyAnyway = async () => {
    setShowsLink(true);
    setResult((await copy(text)) ? t('Copied') : t('Not copied: the browser refused it'));
  };
  const save = () => saveHtmlFile(readRun, name).then(setResult);
  return (
    <Dialog
      title={
        classifyUrl(url) === 'this computer'
          ? t('This link works only on this computer')
          : t('This link works only in this network')
      }
      onClose={onClose}
      choices={
        <>
          <button type="button" className="main" onClick={save}>
            {t('Save as an HTML file')}
          </button>
          <button type="button" onClick={copyAnyway}>
            {t('Copy anyway')}
          </button>
        </>
      }
    >
      <div className="local">
        <p>{t('Save the run as an HTML file, and send that. It opens in a browser, also offline.')}</p>
        {isFrame && (
          <>
            <p>{t('Put the file beside your course page, and embed it with this code:')}</p>
            <code>{iframeHtml(`${encodeURIComponent(name)}.html${new URL(withLanguage(url)).search}`)}</code>
          </>
        )}
        <p className="hint">
          {t('For links that work everywhere, put the site on a web host. This command writes it:')}
        </p>
        <code>./peerscope web --build public</code>
        {showsLink && <LinkField text={text} />}
        <p role="status">{result}</p>
      </div>
    </Dialog>
  );
}

/** The clipboard API needs a secure context and a permission, but the user can copy from a field. */
function LinkField({ text }: { readonly text: string }) {
  return <input readOnly aria-label={t('The link')} value={text} onFocus={({ target }) => target.select()} />;
}

/** WebKit opens the clipboard only during the click, so it gets the text as a promise. */
async function copyWhenReady(text: Promise<string>): Promise<boolean> {
  try {
    const content = text.then((ready) => new Blob([ready], { type: 'text/plain' }));
    await navigator.clipboard.write([new ClipboardItem({ 'text/plain': content })]);
    return true;
  } catch {
    return false;
  }
}

/** @returns whether the browser allowed it. */
async function copy(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}

const clipboardText = (url: string, isFrame: boolean) => (isFrame ? iframeHtml(withLanguage(url)) : withLanguage(url));

const iframeHtml = (url: string) =>
  `<iframe src="${url}" width="800" height="560" title="${t('A run in Peerscope')}" allow="fullscreen"></iframe>`;
