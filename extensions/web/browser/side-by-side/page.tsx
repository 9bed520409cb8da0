/** The page of several runs on one clock. A click on a row opens that run in the ordinary page. */
import { useEffect, useState } from 'react';
import { speedText } from '../../../../player/pacing/speed.ts';
import type { ExperimentData, RunData } from '../../../../player/recording/run-data.ts';
import type { SideBySideAction } from '../../../../player/side-by-side/session.ts';
import type { HostRow } from '../../../../player/side-by-side/what-if.ts';
import { parseClock } from '../../../../sim/base/parse-clock.ts';
import { SECOND } from '../../../../sim/base/time.ts';
import { FullScreenButton } from '../components/full-screen.tsx';
import { HomeLink } from '../components/header.tsx';
import { useKeys } from '../components/keys.ts';
import { ThemeButton } from '../components/theme.tsx';
import { useUnloadWarning } from '../components/unload.ts';
import { formatClock } from '../format.ts';
import { LanguageMenu } from '../language/menu.tsx';
import { t, tRun } from '../language/t.ts';
import { RemoteSession } from '../remote.ts';
import type { SideBySideFrame } from '../worker/side-by-side.ts';
import { WorkerClient } from '../worker-client.ts';
import { BoardView } from './board.tsx';
import { OpenedRun } from './opened-run.tsx';
import { WhatIf } from './what-if.tsx';

/** With fewer requests in each, a cell would say little. */
const CELLS = 53;

interface PageProps {
  readonly workerUrl: string;
  readonly run: RunData;
  readonly experiments: readonly ExperimentData[];
}

/** A URL that ends in `#1:30` opens the runs at that time. */
function useRuns(workerUrl: string, run: RunData, experiment: ExperimentData) {
  const [worker, setWorker] = useState<WorkerClient | null>(null);
  const [frame, setFrame] = useState<(SideBySideFrame & { readonly of?: ExperimentData }) | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  useEffect(() => {
    const client = new WorkerClient(workerUrl);
    const atUs = parseClock(location.hash.slice(1)) ?? undefined;
    // While the runs begin again, the last rows stay.
    const onFrame = (next: SideBySideFrame) => {
      client.askForNextFrame();
      setFrame((last) => (next.board ? { ...next, of: experiment } : { ...last, ...next, board: last?.board ?? null }));
    };
    client.call({ kind: 'openSideBySide', run, experiment, cells: CELLS, atUs }, onFrame).catch((error: Error) => {
      if (!client.isTerminated) setFailure(error.message);
    });
    setWorker(client);
    return () => client.terminate();
  }, [workerUrl, run, experiment]);
  // A failure also rejects the request that has opened the runs.
  const act = (action: SideBySideAction) => void worker?.call({ kind: 'actSideBySide', action }).catch(() => {});
  return { frame, failure, act, listHosts: async () => (await worker?.call({ kind: 'listCommonHosts' })) ?? [] };
}

export function SideBySidePage({ workerUrl, run, experiments }: PageProps) {
  const [experiment, setExperiment] = useState(experiments[0]);
  const [opened, setOpened] = useState<RemoteSession | null>(null);
  const [hosts, setHosts] = useState<readonly HostRow[] | null>(null);
  const { frame, failure, act, listHosts } = useRuns(workerUrl, run, experiment);
  const board = frame?.board ?? null;
  const isLoading = frame?.of !== experiment;
  const toggle = () => act({ kind: frame?.isPlaying ? 'pause' : 'play' });
  const askWhatIf = async () => {
    act({ kind: 'pause' });
    setHosts(await listHosts());
  };
  const open = (index: number) => {
    const { experiments: _, ...single } = run;
    const { seed, overrides } = experiment.runs[index];
    const session = new RemoteSession(workerUrl, { ...single, seed, overrides });
    act({ kind: 'pause' });
    // The page shows a failure of the worker.
    if (frame?.hasInjections) session.call({ kind: 'inheritFaults', injections: frame.injections }).catch(() => {});
    session.act({ kind: 'goTo', timeUs: board?.nowUs ?? 0 });
    setOpened(session);
  };
  const back = () => {
    const timeUs = opened?.getSnapshot().page?.nowUs;
    opened?.close();
    setOpened(null);
    if (timeUs !== undefined) act({ kind: 'goTo', timeUs });
  };
  const ownKeys = {
    ' ': toggle,
    ArrowRight: () => act({ kind: 'skip', us: SECOND }),
    ArrowLeft: () => act({ kind: 'skip', us: -SECOND }),
    Home: () => act({ kind: 'goTo', timeUs: 0 }),
    End: () => act({ kind: 'goTo', timeUs: Infinity }),
    '+': () => act({ kind: 'faster' }),
    '-': () => act({ kind: 'slower' }),
    x: askWhatIf,
  };
  useKeys(opened === null && hosts === null && !isLoading ? ownKeys : {});
  useUnloadWarning(frame?.hasInjections === true);
  if (opened !== null) return <OpenedRun session={opened} onClose={back} />;
  if (failure !== null) return <pre className="failure">{failure}</pre>;
  const waiting = <p className="waiting">{t('Running …')}</p>;
  if (frame === null || board === null) return waiting;
  return (
    <div className="side-by-side" aria-busy={frame.isSeeking || isLoading} data-time={board.nowUs}>
      <header>
        <HomeLink />
        <span className="system">{t(board.title)}</span>
        <span className="title">{tRun(board.subject)}</span>
        {experiments.length > 1 && (
          <select
            aria-label={t('Experiment')}
            value={experiments.indexOf(experiment)}
            // Another experiment would drop the user's faults.
            disabled={frame.hasInjections}
            title={frame.hasInjections ? t('Undo your faults') : undefined}
            onChange={({ target }) => setExperiment(experiments[target.selectedIndex])}
          >
            {experiments.map(({ label }, index) => (
              <option key={label} value={index}>
                {label}
              </option>
            ))}
          </select>
        )}
        <LanguageMenu />
        <FullScreenButton />
        <ThemeButton />
      </header>
      <main>{isLoading ? waiting : <BoardView board={board} onOpen={open} />}</main>
      <footer inert={isLoading}>
        <button type="button" onClick={toggle}>
          {frame.isPlaying ? t('Pause') : t('Play')}
        </button>
        <b>{formatClock(board.nowUs)}</b>
        <input
          type="range"
          aria-label={t('Time')}
          min={0}
          max={frame.endUs}
          step={Math.min(SECOND, frame.endUs / 100)}
          value={board.nowUs}
          onChange={({ target }) => act({ kind: 'goTo', timeUs: target.valueAsNumber })}
        />
        <span className="speed">
          <button type="button" className="square" aria-label={t('Slower')} onClick={ownKeys['-']}>
            −
          </button>
          {speedText(frame.speed)}
          <button type="button" className="square" aria-label={t('Faster')} onClick={ownKeys['+']}>
            +
          </button>
        </span>
        <button type="button" onClick={askWhatIf}>
          {t('What if …')}
        </button>
        {frame.hasInjections && (
          <button type="button" onClick={() => act({ kind: 'undo' })}>
            {t('Undo your faults')}
          </button>
        )}
        <span role="status">{frame.notice === null ? '' : tRun(frame.notice)}</span>
      </footer>
      {hosts !== null && (
        <WhatIf
          hosts={hosts}
          labels={board.rows.map(({ label }) => label)}
          onClose={() => setHosts(null)}
          onChoose={(fault, chosen) => {
            setHosts(null);
            act({ kind: 'whatIf', fault, hosts: chosen, plays: true });
          }}
        />
      )}
    </div>
  );
}
