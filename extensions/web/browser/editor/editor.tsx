/** The scenario editor: the text with its diagnostics, and its run beside it. */

import type { EditorView, ViewUpdate } from '@codemirror/view';
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { Fragment, type KeyboardEvent, useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { createDecoder, decodeText } from '../../../../sim/files/text.ts';
import { Confirm } from '../components/confirm.tsx';
import { Dialog } from '../components/dialog.tsx';
import { useDrop } from '../components/drop.ts';
import { FileProblem, openInRunPage } from '../components/dropped-run.tsx';
import { useUnloadWarning } from '../components/unload.ts';
import { download } from '../download.ts';
import { language, t } from '../language/t.ts';
import { hasRun } from '../open-file.ts';
import type { Assistant } from './assistant.ts';
import { Diagnostics } from './diagnostics.tsx';
import { LastEdit } from './last-edit.ts';
import { applyChanges, toPlainText } from './line-ends.ts';
import { Settings } from './settings.tsx';
import { createTextView, goTo, replaceText, underline } from './text-view.ts';
import { Toolbar } from './toolbar.tsx';
import { Traits } from './traits.tsx';
import { useRunInUrl, wasUnsaved } from './url.ts';
import { useValidation, type Validation, validate } from './validation.ts';
import { Verdict } from './verdict.tsx';

type Scenario = RunData['scenario'];

interface EditorProps {
  readonly initial: RunData;
  readonly assistant: Assistant;
}

/** The run on the screen. */
interface ShownRun extends Pick<Validation, 'run' | 'fragment'> {
  /** A higher number restarts the same run. */
  readonly number: number;
  /** The first run of this file, which later ones are compared with. */
  readonly first: RunData;
}

export function Editor({ initial, assistant }: EditorProps) {
  // With the line ends of its file.
  const [written, setWritten] = useState(initial);
  const run = useMemo(() => withText(written, toPlainText(written.scenario.text)), [written]);
  const setEdits = ({ seed, overrides }: RunData) => setWritten((last) => ({ ...last, seed, overrides }));
  // What was opened or saved last. Null after a reload with unsaved work.
  const [saved, setSaved] = useState(() => (wasUnsaved() ? null : initial));
  const isUnsaved = saved === null || !isSame(written, saved);
  useUnloadWarning(isUnsaved);
  useRunInUrl(written, isUnsaved);
  const [waiting, setWaiting] = useState<Scenario | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [saveProblem, setSaveProblem] = useState<string | null>(null);
  const [shown, setShown] = useState<ShownRun | null>(null);
  const [tab, setTab] = useState<'text' | 'run'>('text');
  const view = useRef<EditorView>(null);
  const validation = useValidation(assistant, run);
  const diagnostics = validation?.diagnostics ?? [];
  const isCurrent = shown?.run === run || shown?.fragment === validation?.fragment;

  const show = useCallback(({ run, fragment }: Validation) => {
    setShown((last) => ({ run, fragment, number: (last?.number ?? 0) + 1, first: last?.first ?? run }));
  }, []);

  const start = async () => {
    const checked = await validate(assistant, run);
    if (checked.diagnostics.length > 0) return;
    show(checked);
    setTab('run');
  };

  useEffect(() => {
    if (view.current !== null && validation !== null) underline(view.current, validation.diagnostics);
  }, [validation]);

  // The first valid text of each file runs automatically.
  const isFirst = shown === null && validation?.run === run;
  useEffect(() => {
    if (isFirst && validation?.diagnostics.length === 0) show(validation);
  }, [validation, isFirst, show]);

  const replace = (scenario: Scenario) => {
    const next = { ...run, scenario, seed: null, overrides: [] };
    if (view.current !== null) replaceText(view.current, toPlainText(scenario.text));
    setWritten(next);
    setSaved(next);
    setShown(null);
  };

  const read = async (file: File) => {
    if (await hasRun(file)) return openInRunPage(file);
    const next = await readScenario(file);
    if (isUnsaved) setWaiting(next);
    else replace(next);
  };
  const open = (file: File | undefined) => file && read(file).catch(({ message }: Error) => setProblem(message));
  useDrop(open);

  const save = async (name: string) => {
    const write = (text: string) => download(name, new Blob([text], { type: 'application/yaml' }));
    const hasEdits = written.seed !== null || written.overrides.length > 0;
    try {
      write(hasEdits ? await assistant.call({ kind: 'exportScenario', run: written }) : written.scenario.text);
      setSaved(written);
    } catch (error) {
      write(written.scenario.text);
      setSaveProblem((error as Error).message);
    }
  };

  const host = useCallback(
    (element: HTMLDivElement) => {
      const text = toPlainText(initial.scenario.text);
      const lastEdit = new LastEdit(text);
      const change = ({ startState, state, changes }: ViewUpdate) => {
        const keepEdits = lastEdit.follow(state.doc.toString());
        const update = (last: RunData) => ({
          ...withText(last, applyChanges(last.scenario.text, startState.doc, changes)),
          ...keepEdits(last),
        });
        // At once, because the next key may run or save this text.
        flushSync(() => setWritten(update));
      };
      const created = createTextView(element, text, assistant, change);
      view.current = created;
      return () => created.destroy();
    },
    [initial, assistant],
  );

  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Enter' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    event.stopPropagation();
    void start();
  };

  return (
    <div className={`editor shows-${tab}`} onKeyDownCapture={onKeyDown}>
      <Toolbar run={run} diagnostics={diagnostics.length} onOpen={open} onSave={save} onRun={start} />
      <main aria-label={t('Write a scenario')}>
        <h1 className="unseen">{t('Write a scenario')}</h1>
        <div className="source">
          <div className="text" ref={host} />
          <Diagnostics
            diagnostics={diagnostics}
            onSelect={(diagnostic) => view.current !== null && goTo(view.current, diagnostic)}
          />
          <Traits
            run={run}
            valid={diagnostics.length === 0 ? (validation?.run ?? null) : null}
            assistant={assistant}
            onChange={setEdits}
          />
          <Settings run={run} onChange={setEdits} />
        </div>
        <div className={isCurrent ? 'result' : 'result old'}>
          {shown === null ? (
            <p className="hint">{t('The run will appear here.')}</p>
          ) : (
            <Fragment key={shown.number}>
              <iframe title={t('The run')} src={`run.html?embed&lang=${language()}#${shown.fragment}`} />
              <Verdict run={shown.run} before={shown.first === shown.run ? null : shown.first} />
            </Fragment>
          )}
        </div>
        <div className="tabs" role="tablist">
          <button type="button" role="tab" aria-selected={tab === 'text'} onClick={() => setTab('text')}>
            {t('Text')}
          </button>
          <button
            type="button"
            role="tab"
            aria-selected={tab === 'run'}
            disabled={diagnostics.length > 0}
            onClick={() => (isCurrent ? setTab('run') : start())}
          >
            {t('Run')}
          </button>
        </div>
      </main>
      {problem !== null && <FileProblem problem={problem} onClose={() => setProblem(null)} />}
      {saveProblem !== null && (
        <Dialog title={t('Only the text was saved')} onClose={() => setSaveProblem(null)}>
          <p>{t('The file lacks the seed and the changed settings: {reason}', { reason: saveProblem })}</p>
        </Dialog>
      )}
      {waiting !== null && (
        <Confirm
          title={t('Replace your text with {file}?', { file: waiting.file })}
          action={t('Replace')}
          onConfirm={() => replace(waiting)}
          onClose={() => setWaiting(null)}
        >
          <p>{t('Your changes are not saved.')}</p>
        </Confirm>
      )}
    </div>
  );
}

const withText = (run: RunData, text: string): RunData => ({ ...run, scenario: { ...run.scenario, text } });

/** Whether "Save" would write the same file. */
const isSame = (a: RunData, b: RunData) =>
  a.scenario.text === b.scenario.text &&
  a.seed === b.seed &&
  JSON.stringify(a.overrides) === JSON.stringify(b.overrides);

/** @throws Error if the file has no text. */
async function readScenario(file: File): Promise<Scenario> {
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    // This refuses what is no text, but would also change the line ends.
    decodeText(bytes);
    const mark = getBOMEncoding(bytes) === null ? '' : '\ufeff';
    return { file: file.name, text: mark + createDecoder(bytes).decode(bytes) };
  } catch (error) {
    throw new Error(`${file.name}: ${(error as Error).message}`);
  }
}
