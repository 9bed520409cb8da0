/**
 * The start page and the editor play no recordings, and pass them to the page "Open a recording".
 * A URL would be too short for many, and would leave a submission in the browser's history.
 */
import { useCallback, useState } from 'react';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { siteUrl, version } from '../hosting.ts';
import { t } from '../language/t.ts';
import { readRunFile } from '../open-file.ts';
import { readStorage, writeStorage } from '../storage.ts';
import { Dialog } from './dialog.tsx';
import { useDrop } from './drop.ts';

const KEY = 'dropped';
const FRAGMENT = '#dropped';

/** Leaves this page. @throws Error if the file has no run, or if the browser does not store it. */
export async function openInRunPage(file: File): Promise<void> {
  const run = await readRunFile(file, version ?? '');
  if (!writeStorage(KEY, JSON.stringify(run), 'sessionStorage'))
    throw new Error(t('Open {file} with "Open a recording" on the start page.', { file: file.name }));
  location.assign(siteUrl(`run.html${FRAGMENT}`));
}

/** The run that another page has passed to this one, or null. Only the first call gets it. */
export function takeDroppedRun(): RunData | null {
  if (location.hash !== FRAGMENT) return null;
  const text = readStorage(KEY, 'sessionStorage');
  writeStorage(KEY, '', 'sessionStorage');
  history.replaceState(null, '', location.href.replace(FRAGMENT, ''));
  return text ? (JSON.parse(text) as RunData) : null;
}

/** Opens each file that is dropped on the window. */
export function DropTarget() {
  const [problem, setProblem] = useState<string | null>(null);
  const [isOver, setOver] = useState(false);
  const take = useCallback((file: File | undefined) => {
    setOver(false);
    if (file !== undefined) openInRunPage(file).catch(({ message }: Error) => setProblem(message));
  }, []);
  useDrop(take, setOver);
  return (
    <>
      {isOver && <DropInvitation />}
      {problem !== null && <FileProblem problem={problem} onClose={() => setProblem(null)} />}
    </>
  );
}

export function DropInvitation() {
  return <p className="drop">{t('Drop a scenario, a recording or an HTML file here to open it.')}</p>;
}

export function FileProblem({ problem, onClose }: { readonly problem: string; readonly onClose: () => void }) {
  return (
    <Dialog title={t('This file cannot be opened')} onClose={onClose}>
      <pre>{problem}</pre>
    </Dialog>
  );
}
