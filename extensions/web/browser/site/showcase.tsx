/**
 * The run that plays on the start page. It starts after the page is drawn, and pauses while it is
 * out of view. For a user who wants no motion, it stays a still picture until they press Play.
 */
import { useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { Icon } from '../components/icon.tsx';
import { Messages } from '../components/messages.tsx';
import { useElementSize } from '../components/stage.tsx';
import { formatClock } from '../format.ts';
import { siteUrl } from '../hosting.ts';
import { t } from '../language/t.ts';
import { translateState } from '../language/translate-state.ts';
import { Picture } from '../picture/picture.tsx';
import { StyledText } from '../picture/shapes.tsx';
import { layOutView } from '../picture/viewport.ts';
import { RemoteSession, type RemoteState } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import type { Showcase } from './contents.ts';
import { fetchRun } from './fetch-run.ts';
import { useIsVisible } from './visibility.ts';

export function ShowcaseRun({ showcase }: { readonly showcase: Showcase }) {
  const figure = useRef<HTMLElement>(null);
  const [isWanted, setWanted] = useState(() => !matchMedia('(prefers-reduced-motion: reduce)').matches);
  const isVisible = useIsVisible(figure);
  const state = usePlayback(showcase, isWanted && isVisible);
  // The frames of the seek to its start are not shown.
  const page = state?.page?.seekProgress === null && state.page.nowUs > 0 ? translateState(state.page) : null;
  return (
    <figure className="showcase" ref={figure} data-playing={page?.playing}>
      <div className="view">{state !== null && page !== null && <Scene state={state} page={page} />}</div>
      <figcaption>
        <button
          type="button"
          className="square"
          aria-label={isWanted ? t('Pause') : t('Play')}
          onClick={() => setWanted(!isWanted)}
        >
          <Icon d={isWanted ? 'M6,4v10M12,4v10' : 'M6,4L14,9L6,14z'} isFilled={!isWanted} />
        </button>
        <time>{formatClock(page?.nowUs ?? showcase.timeUs)}</time>
        <p>{page !== null && <StyledText words={page.scene.now} />}</p>
        <a href={`${showcase.address}#${formatClock(page?.nowUs ?? showcase.timeUs, 3)}`}>{t('Open this run')}</a>
      </figcaption>
    </figure>
  );
}

function Scene({ state, page }: { readonly state: RemoteState; readonly page: PageState }) {
  const box = useRef<HTMLDivElement>(null);
  const { width, height } = useElementSize(box);
  const view = width > 0 ? layOutView(page, { width, height, scale: 1, left: 0, top: 0 }) : null;
  return (
    <div className="stage" ref={box} inert>
      {view !== null && (
        <>
          <svg width={width} height={height} aria-hidden="true">
            <Picture page={page} view={view} onSelect={() => {}} />
          </svg>
          <Messages state={state} page={page} view={view} />
        </>
      )}
    </div>
  );
}

const subscribeToNothing = () => () => {};

/** Plays the run in a loop. @returns null until it is loaded, and if it cannot be. */
function usePlayback({ address, timeUs, factor }: Showcase, plays: boolean): RemoteState | null {
  const [session, setSession] = useState<RemoteSession | null>(null);
  useEffect(() => {
    const open = async () => {
      const opened = new RemoteSession(siteUrl('engine.js'), await fetchRun(address));
      opened.act({ kind: 'goTo', timeUs });
      setSession(opened);
    };
    open().catch(() => {});
  }, [address, timeUs]);
  const state = useSyncExternalStore(session?.subscribe ?? subscribeToNothing, () => session?.getSnapshot() ?? null);
  const isFinished = state?.page?.finished === true;
  useEffect(() => {
    if (isFinished) session?.act({ kind: 'goTo', timeUs });
    else session?.act(plays ? { kind: 'play', speed: { kind: 'time', factor } } : { kind: 'pause' });
  }, [session, plays, isFinished, timeUs, factor]);
  return state;
}
