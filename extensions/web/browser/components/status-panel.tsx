/** The story or the current event in a sentence, the followed request, and the scenario's description. */
import { useRef } from 'react';
import { TRUNK } from '../../../../player/timeline/timeline.ts';
import { HEAL, isRecovery, needsHealing, type WhatIfChoice } from '../../../../player/view-model/what-if-menu.ts';
import { plainText } from '../../../../player/wording/rich-text.ts';
import { capitalize } from '../../../../sim/base/format.ts';
import { attachPunctuation } from '../format.ts';
import { isEmbedded } from '../hosting.ts';
import { t, tRun } from '../language/t.ts';
import { Markup } from '../lesson/markup.tsx';
import { Aside } from '../picture/aside.tsx';
import { StyledText } from '../picture/shapes.tsx';
import { hasCauseInHeading, StepList } from '../picture/step-list.tsx';
import { PlayButtons } from '../play/buttons.tsx';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { Fingerprint } from './fingerprint.tsx';
import { useFittedText } from './fit-text.ts';
import { LectureNote } from './lecture-note.tsx';
import { isPresenting } from './presenting.ts';
import { listHiddenStopped, StoppedProcesses } from './stopped-processes.tsx';

interface StatusPanelProps {
  readonly page: PageState;
  readonly act: Act;
  /** The user has done nothing yet. */
  readonly introduces: boolean;
  /** A narrow window has the steps in its other panel. */
  readonly hasSteps: boolean;
  readonly invitesClick: boolean;
}

/** A sentence with more characters gets a smaller font. */
const LONG_SENTENCE = 52;

export function StatusPanel({ page, act, introduces, hasSteps, invitesClick }: StatusPanelProps) {
  const { scene, story, about, isOwn, nowUs } = page;
  const words =
    story?.sentences.flatMap((sentence, index) => (index === 0 ? sentence : [' ', ...sentence])) ?? scene.now;
  const isNew = words.length === 0 || (nowUs === 0 && !isOwn && !scene.showsChanges);
  const text = isNew ? about.title : plainText(words);
  const heading = useRef<HTMLHeadingElement>(null);
  useFittedText(heading, text);
  // A demonstration does not repeat its list of steps.
  const hasDetail = !isNew && !(page.isDemonstration && scene.hasRoute) && !hasCauseInHeading(page);
  return (
    <section>
      <h1
        ref={heading}
        className={text.length > LONG_SENTENCE ? 'sentence long' : 'sentence'}
        aria-live={page.playing ? 'off' : 'polite'}
      >
        {isNew ? about.title : <StyledText words={attachPunctuation(words)} />}
      </h1>
      <Edits page={page} act={act} />
      {page.lecture && <LectureNote lecture={page.lecture} />}
      <PlayButtons page={page} act={act} />
      <StepButtons page={page} act={act} />
      {hasDetail && (
        <p className="hint detail">
          <StyledText words={scene.detail} />
        </p>
      )}
      {page.finished && <Fingerprint value={page.fingerprint} />}
      {hasSteps && <StepList page={page} />}
      {about.parts.length > 0 && (
        <details className="about" open={introduces}>
          <summary>{t('About this scenario')}</summary>
          {about.parts.map(([name, text]) => (
            <p key={name}>
              <b>{tRun(name)}:</b> <Markup text={capitalize(t(text))} hasLinks={false} />
            </p>
          ))}
        </details>
      )}
      {invitesClick && <p className="invitation">{t('Click a process to inspect its state, or to inject a fault.')}</p>}
      {!isNew && !page.isDemonstration && <Aside scene={scene} peers={page.peers} />}
    </section>
  );
}

/** The title and the description are about the trunk, so a branch with another scenario says how it differs. */
function Edits({ page: { about, branches }, act }: Pick<StatusPanelProps, 'page' | 'act'>) {
  const current = branches.find(({ isCurrent }) => isCurrent);
  if (about.edits.length === 0 || current === undefined) return null;
  return (
    <p className="edits">
      <b>{`${tRun(current.name)}: ${about.edits.map(tRun).join(', ')}`}</b>{' '}
      <button type="button" className="link" onClick={() => act({ kind: 'compare', timeline: current.id })}>
        {t('Compare')}
      </button>
    </p>
  );
}

/** The choices that end faults. A selected process has them among its own, and an embedded run has little room. */
function listRecoveries(page: PageState): readonly WhatIfChoice[] {
  if (page.inspected !== null) return [];
  const heal = needsHealing(page) ? [HEAL] : [];
  if (isEmbedded) return isPresenting(page) ? heal : [];
  return [...page.whatIf.filter(isRecovery), ...heal];
}

function StepButtons({ page, act }: Pick<StatusPanelProps, 'page' | 'act'>) {
  const { held, isOwn } = page;
  const isSelected = held !== null || isOwn;
  // A presenter has the buttons for steps beside Play.
  const hasArrows = !isPresenting(page) && (isSelected || page.hops !== null || page.hasStep);
  const recoveries = listRecoveries(page);
  const stopped = isEmbedded ? [] : listHiddenStopped(page);
  // The parts of a lecture are branches too, but not the user's own.
  const hasFault = page.injections.some(({ action }) => action.kind !== 'operation');
  const offersComparison = hasFault && page.lecture === null && page.about.edits.length === 0 && !isEmbedded;
  if (!hasArrows && !isSelected && !offersComparison && recoveries.length + stopped.length === 0) return null;
  return (
    <nav className="held" aria-label={t('Steps')}>
      {hasArrows && (
        <>
          <button
            type="button"
            aria-label={t('Previous step')}
            onClick={() => act({ kind: 'playStep', direction: -1 })}
          >
            ‹
          </button>
          <button type="button" aria-label={t('Next step')} onClick={() => act({ kind: 'playStep', direction: 1 })}>
            ›
          </button>
        </>
      )}
      {isOwn && (
        <button type="button" onClick={() => act({ kind: 'why' })}>
          {t('Why?')}
        </button>
      )}
      {isSelected && (
        <button type="button" onClick={() => act({ kind: 'hold', answer: null })}>
          {t('Deselect')}
        </button>
      )}
      {recoveries.map(({ key, text, does }) => (
        <button
          key={key}
          type="button"
          onClick={() => typeof does === 'object' && act({ kind: 'whatIf', action: does })}
        >
          {tRun(text)}
        </button>
      ))}
      {offersComparison && (
        <button type="button" onClick={() => act({ kind: 'compare', timeline: TRUNK.id })}>
          {t('Compare with the original run')}
        </button>
      )}
      {stopped.length > 0 && <StoppedProcesses stopped={stopped} act={act} />}
      <p role="status">{held}</p>
    </nav>
  );
}
