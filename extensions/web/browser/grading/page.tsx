/** The page on which a teacher drops the homework of a class, and gets its grades. */

import { useEffect, useRef, useState } from 'react';
import type { Assignments } from '../../../grading/assignments.ts';
import type { FileRow, InputFile } from '../../../grading/homework/files.ts';
import { SiteHeader } from '../components/site-header.tsx';
import { t } from '../language/t.ts';
import { gradeClass, readAssignments } from './grade-class.ts';
import { chosenFiles, droppedFiles } from './input-files.ts';
import { Results } from './results.tsx';

type Files = readonly InputFile[];

type Grading =
  | { readonly kind: 'idle' }
  | { readonly kind: 'busy'; readonly done: number }
  | { readonly kind: 'done'; readonly rows: readonly FileRow[] }
  | { readonly kind: 'failed'; readonly message: string };

export function GradingPage({ siteAssignments }: { readonly siteAssignments: Assignments }) {
  const [files, setFiles] = useState<Files | null>(null);
  const [own, setOwn] = useState<{ readonly names: string; readonly assignments: Assignments } | null>(null);
  const [ownError, setOwnError] = useState<string | null>(null);
  const grading = useGrading(files, own?.assignments ?? siteAssignments);
  const isDragging = useDrop(setFiles);
  const chooseOwn = async (chosen: Files) => {
    try {
      setOwn({
        names: chosen.map(({ name }) => name).join(', '),
        assignments: await readAssignments(chosen, siteAssignments),
      });
      setOwnError(null);
    } catch (error) {
      setOwnError((error as Error).message);
    }
  };
  return (
    <>
      <SiteHeader />
      <main className="grading" aria-busy={grading.kind === 'busy'}>
        <h1>{t('Grade homework')}</h1>
        <p className="lead">{t('Grading runs in this browser. No file leaves your device.')}</p>
        <section className="drop-zone" data-dragging={isDragging}>
          <h2>{t('Drop files, a folder or a zip file here')}</h2>
          <p className="hint">{t('Recordings, HTML files and texts with links are graded. Every file gets a line.')}</p>
          <div>
            <FileButton id="files" label={t('Choose files')} onChoose={setFiles} />
            <FileButton id="folder" label={t('Choose a folder')} onChoose={setFiles} isFolder />
          </div>
        </section>
        <p className="hint">
          {own === null
            ? t('Answers are compared with the lessons of this site.')
            : t('Answers are compared with {files}.', { files: own.names })}{' '}
          <FileButton id="own" label={t('Choose your own lessons')} onChoose={chooseOwn} className="link" />
        </p>
        {ownError !== null && <Failure message={ownError} />}
        {grading.kind === 'busy' && (
          <p className="lead progress">
            {t('Grading: {n} file so far|Grading: {n} files so far', { n: grading.done })}
          </p>
        )}
        {grading.kind === 'failed' && <Failure message={grading.message} />}
        {grading.kind === 'done' && <Results rows={grading.rows} />}
      </main>
    </>
  );
}

const Failure = ({ message }: { readonly message: string }) => (
  <p className="suspect" role="alert">
    {message}
  </p>
);

/** Starts again when the files or the assignments change. */
function useGrading(files: Files | null, assignments: Assignments): Grading {
  const [grading, setGrading] = useState<Grading>({ kind: 'idle' });
  useEffect(() => {
    if (files === null) return;
    const controller = new AbortController();
    const show = (next: Grading) => controller.signal.aborted || setGrading(next);
    show({ kind: 'busy', done: 0 });
    gradeClass(files, assignments, controller.signal, (done) => show({ kind: 'busy', done })).then(
      (rows) => show({ kind: 'done', rows }),
      (error: Error) => show({ kind: 'failed', message: error.message || t('The simulator cannot be loaded.') }),
    );
    return () => controller.abort();
  }, [files, assignments]);
  return grading;
}

/**
 * The whole window takes files: otherwise the browser would open a student's HTML file, and run
 * its code. @returns whether files are above it.
 */
function useDrop(onDrop: (files: Files) => void): boolean {
  const [isDragging, setDragging] = useState(false);
  useEffect(() => {
    const controller = new AbortController();
    const listen = (type: 'dragover' | 'dragleave' | 'drop') => {
      const handle = (event: DragEvent) => {
        event.preventDefault();
        setDragging(type === 'dragover');
        if (type === 'drop' && event.dataTransfer?.types.includes('Files'))
          void droppedFiles(event.dataTransfer).then(onDrop);
      };
      addEventListener(type, handle, { signal: controller.signal });
    };
    for (const type of ['dragover', 'dragleave', 'drop'] as const) listen(type);
    return () => controller.abort();
  }, [onDrop]);
  return isDragging;
}

interface FileButtonProps {
  readonly id: string;
  readonly label: string;
  readonly onChoose: (files: Files) => void;
  readonly isFolder?: boolean;
  readonly className?: string;
}

function FileButton({ id, label, onChoose, isFolder = false, className }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button type="button" className={className} onClick={() => input.current?.click()}>
        {label}
      </button>
      <input
        ref={input}
        id={id}
        type="file"
        multiple
        hidden
        {...(isFolder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          if (target.files?.length) onChoose(chosenFiles(target.files));
          // The same files can be chosen again, after they have changed.
          target.value = '';
        }}
      />
    </>
  );
}
