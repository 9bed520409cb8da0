/** The whole page of one run. */

import { useCallback, useContext, useSyncExternalStore } from 'react';
import { HOPS, nextSpeed, REAL_TIME } from '../../../../player/pacing/speed.ts';
import { isEmbedded, version } from '../hosting.ts';
import { t } from '../language/t.ts';
import { translateState } from '../language/translate-state.ts';
import { AuthorProvider } from '../lesson/author/context.tsx';
import { AuthorPanel } from '../lesson/author/panel.tsx';
import { Figure } from '../lesson/figure.tsx';
import { Lesson } from '../lesson/lesson.tsx';
import { openLesson } from '../lesson/next.tsx';
import { Aside } from '../picture/aside.tsx';
import { Legend } from '../picture/shapes.tsx';
import { StepList } from '../picture/step-list.tsx';
import { PlayPanel, usePlay } from '../play/panel.tsx';
import type { Act, RemoteSession, RemoteState } from '../remote.ts';
import { BackToAllRuns } from '../side-by-side/back.ts';
import type { PageState } from '../worker/page-state.ts';
import { ResultDialog } from './branches.tsx';
import { FileOpener } from './files.tsx';
import { useFullScreen } from './full-screen.tsx';
import { EmbeddedHeader, Header } from './header.tsx';
import { Inspector } from './inspector.tsx';
import { useKeys } from './keys.ts';
import { isPresenting } from './presenting.ts';
import { Expectations, SidePanel } from './side-panel.tsx';
import { Stage } from './stage.tsx';
import { StatusPanel } from './status-panel.tsx';
import { Timeline } from './timeline.tsx';
import { Why } from './why.tsx';

export function Page({ session }: { readonly session: RemoteSession }) {
  const state = useSyncExternalStore(session.subscribe, session.getSnapshot);
  return (
    <AuthorProvider session={session}>
      {/* Another scenario resets the state of all components. */}
      <Run key={state.run.scenario.text} session={session} state={state} />
      <FileOpener session={session} state={state} />
    </AuthorProvider>
  );
}

function Run({ session, state }: { readonly session: RemoteSession; readonly state: RemoteState }) {
  const { failure, hasDiverged, run } = state;
  const page = state.page && translateState(state.page);
  // The outline, and the metrics of the controls, are those of the trunk's scenario.
  const isEdited = Boolean(page?.about.edits.length);
  const outline = isEdited ? null : state.outline;
  const { act } = session;
  const back = useContext(BackToAllRuns);
  useKeys({ ...keyBindings(page, act), ...(back !== null && !page?.explanation && { Escape: back }) });
  const isLarge = useFullScreen();
  // Tables around a ring need the room of a column, and a demonstration has nothing for a third one.
  const hasTwoColumns = (page?.scene.showsAllTables || page?.isDemonstration) === true && !isLarge && !isEmbedded;
  const isNarrow = useMedia('(max-width: 1199px)') || isLarge;
  const hasOneColumn = isNarrow || hasTwoColumns;
  const play = usePlay(session, isEmbedded ? null : state.playable);
  if (failure !== null) return <pre className="failure">{failure}</pre>;
  if (page === null) return <p className="waiting">{t('Running …')}</p>;
  const { scene, explanation, lesson, notice } = page;
  // Three columns have room to say that nodes can be clicked. Of the other layouts, only a demonstration does.
  const invitesClick = page.isDemonstration && page.lecture === null && !isLarge;
  const layout = explanation !== null ? 'explains' : lesson !== null ? 'teaches' : 'watches';
  return (
    <div
      className={`page ${layout}${isEmbedded ? ' embedded' : ''}${isLarge ? ' large' : ''}${hasTwoColumns ? ' two-columns' : ''}${page.isDemonstration ? ' calm' : ''}`}
      aria-busy={page.seekProgress !== null}
      data-event={page.events}
      data-fingerprint={page.fingerprint}
    >
      {isEmbedded ? <EmbeddedHeader page={page} /> : <Header page={page} session={session} play={play} />}
      <main aria-label={t(page.about.title)}>
        {lesson !== null && explanation === null ? (
          <Lesson
            page={page}
            lesson={lesson}
            act={act}
            isOwn={state.submission === null}
            onLeave={(destination) => openLesson(destination, session)}
            figure={page.figure && <Figure figure={page.figure} state={state} page={page} act={act} />}
          />
        ) : (
          explanation === null && (
            <div className="left">
              <StatusPanel
                page={page}
                act={act}
                hasSteps={!isNarrow && !isEmbedded}
                invitesClick={invitesClick && hasTwoColumns && !isNarrow && page.inspected === null}
                introduces={!state.hasActed && !page.lecture && !isEmbedded && !(isNarrow && play !== null)}
              />
              {!hasOneColumn && !isEmbedded && page.inspected === null && <Inspector page={page} act={act} />}
            </div>
          )
        )}
        {page.figure === null && <Stage state={state} page={page} act={act} onRoom={session.setRoomForPanes} />}
        {explanation !== null && <Why page={page} act={act} />}
        {layout === 'watches' && !isEmbedded && (
          <div className="right">
            <AuthorPanel page={page} />
            {play !== null && !isEdited && <PlayPanel store={play} />}
            {isNarrow && <StepList page={page} />}
            {(page.inspected !== null || (isNarrow && invitesClick)) && <Inspector page={page} act={act} />}
            {!(hasOneColumn && page.inspected !== null) && (
              <SidePanel page={page} outline={outline} act={act} onFilter={session.setFilter} />
            )}
            {isNarrow && (
              <section>
                <Aside scene={scene} peers={page.peers} />
              </section>
            )}
            {(!page.isDemonstration || page.warnings.length > 0) && <Expectations page={page} act={act} />}
            <Legend scene={scene} />
          </div>
        )}
        {hasDiverged && (
          <p className="notice warn" role="status">
            {t('This run differs from the one in the URL: version {made} made the URL, and this is version {now}.', {
              made: run.engine,
              now: version ?? '',
            })}
          </p>
        )}
        {notice !== null && (
          <p className={`notice ${notice.tone}`} role="status">
            {notice.text}
          </p>
        )}
      </main>
      <ResultDialog page={page} act={act} />
      {layout !== 'teaches' && <Timeline page={page} outline={outline} act={act} lookAhead={session.lookAhead} />}
    </div>
  );
}

/** The dashboard's keys that also apply to the web UI, and the letters of a lesson's choices. */
function keyBindings(page: PageState | null, act: Act): Readonly<Record<string, () => void>> {
  const letters = (page?.lesson?.letters ?? []).flatMap(({ letter, step }) => {
    const choose = () => act({ kind: 'lesson', step });
    return [letter, letter.toLowerCase()].map((key) => [key, choose]);
  });
  const scale = (step: 1 | -1) => () => act({ kind: 'setSpeed', speed: nextSpeed(page?.hops ?? HOPS, step) });
  const byEvent = (events: 1 | -1) => () => act({ kind: 'step', events });
  const byStep = (direction: 1 | -1) => () => act({ kind: 'playStep', direction });
  return {
    // At another pace, these keys zoom.
    ...(page?.hops && { '+': scale(1), '=': scale(1), '-': scale(-1) }),
    ' ': () => act({ kind: page?.playing === true ? 'pause' : 'play' }),
    '.': byEvent(1),
    ',': byEvent(-1),
    // A presenter's remote sends arrows, or Page Down and Page Up.
    ...(page !== null && isPresenting(page)
      ? { ArrowRight: byStep(1), PageDown: byStep(1), ArrowLeft: byStep(-1), PageUp: byStep(-1) }
      : { ArrowRight: byEvent(1), ArrowLeft: byEvent(-1) }),
    ...(page?.lecture && { Home: () => act({ kind: 'goTo', timeUs: 0 }) }),
    '!': () => act({ kind: 'goToMarker', direction: 1, which: 'wrong' }),
    y: () => act({ kind: 'why' }),
    h: () => act({ kind: 'setSpeed', speed: page?.hops ? REAL_TIME : HOPS }),
    l: () => act({ kind: 'follow' }),
    ...((page?.scene.hasFiles || page?.scene.files) && {
      F: () => act({ kind: 'showFiles', isShown: page.scene.files === undefined }),
    }),
    ')': byStep(1),
    '(': byStep(-1),
    Escape: () => act(page?.explanation === null ? { kind: 'hold', answer: null } : { kind: 'dismiss' }),
    ...Object.fromEntries(letters),
  };
}

function useMedia(query: string): boolean {
  const subscribe = useCallback(
    (changed: () => void) => {
      const media = matchMedia(query);
      media.addEventListener('change', changed);
      return () => media.removeEventListener('change', changed);
    },
    [query],
  );
  return useSyncExternalStore(subscribe, () => matchMedia(query).matches);
}
