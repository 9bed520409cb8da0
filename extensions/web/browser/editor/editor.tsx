/** The scenario editor: the text with its diagnostics, and its run beside it. */

import type { EditorView } from '@codemirror/view';
import { Fragment, type KeyboardEvent, useCallback, useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { decodeText } from '../../../../sim/files/text.ts';
import { Confirm } from '../components/confirm.tsx';
import { useDrop } from '../components/drop.ts';
import { FileProblem, openInRunPage } from '../components/dropped-run.tsx';
import { useUnloadWarning } from '../components/unload.ts';
import { download } from '../download.ts';
import { language, t } from '../language/t.ts';
import { hasRun } from '../open-file.ts';
import type { Assistant } from './assistant.ts';
import { Diagnostics } from './diagnostics.tsx';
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
  const [run, setRun] = useState(initial);
  // What was opened or saved last. Null after a reload with unsaved work.
  const [saved, setSaved] = useState(() => (wasUnsaved() ? null : initial));
  const isUnsaved = saved === null || !isSame(run, saved);
  useUnloadWarning(isUnsaved);
  useRunInUrl(run, isUnsaved);
  const [waiting, setWaiting] = useState<Scenario | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [shown, setShown] = useState<ShownRun | null>(null);
  const [tab, setTab] = useState<'text' | 'run'>('text');
  const view = useRef<EditorView>(null);
  const validation = useValidation(assistant, run);
  const diagnostics = validation?.diagnostics ?? [];
  const { scenario } = run;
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
    if (view.current !== null) replaceText(view.current, scenario.text);
    setRun(next);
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
    // The text is saved even if the worker has stopped.
    const text = await assistant.call({ kind: 'exportScenario', run }).catch(() => scenario.text);
    download(name, new Blob([text], { type: 'application/yaml' }));
    setSaved(run);
  };

  const host = useCallback(
    (element: HTMLDivElement) => {
      // At once, because the next key may run or save this text.
      const change = (text: string) =>
        flushSync(() => setRun((last) => ({ ...last, scenario: { ...last.scenario, text } })));
      const created = createTextView(element, initial.scenario.text, assistant, change);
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
            onChange={setRun}
          />
          <Settings run={run} onChange={setRun} />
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

/** Whether "Save" would write the same file. */
const isSame = (a: RunData, b: RunData) =>
  a.scenario.text === b.scenario.text &&
  a.seed === b.seed &&
  JSON.stringify(a.overrides) === JSON.stringify(b.overrides);

/** @throws Error if the file has no text. */
async function readScenario(file: File): Promise<Scenario> {
  try {
    return { file: file.name, text: decodeText(new Uint8Array(await file.arrayBuffer())) };
  } catch (error) {
    throw new Error(`${file.name}: ${(error as Error).message}`);
  }
}
