/** A lesson fills the left side: a note and a question, and at the end an exercise. Its rules are in the session. */
import { type KeyboardEvent, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { Destination } from '../../../../player/lesson/parts.ts';
import { Confirm } from '../components/confirm.tsx';
import { useUnloadWarning } from '../components/unload.ts';
import { formatClock } from '../format.ts';
import { t } from '../language/t.ts';
import { Card } from '../picture/aside.tsx';
import { StyledText } from '../picture/shapes.tsx';
import type { Act } from '../remote.ts';
import type { LessonView } from '../worker/lesson-view.ts';
import type { PageState } from '../worker/page-state.ts';
import { CodeDiff } from './code.tsx';
import { Exercise } from './exercise.tsx';
import { NextLessonLink, type Unconfirmed } from './next.tsx';
import { NoteParagraph } from './note.tsx';
import { clearWork, saveWork } from './progress.ts';
import { Question, scoreText } from './question.tsx';
import { Results } from './results.tsx';
import { Steps } from './steps.tsx';

interface LessonProps {
  readonly page: PageState;
  readonly lesson: LessonView;
  readonly act: Act;
}

interface TeachingProps extends LessonProps {
  /** False for a student's submission, which must not overwrite the stored progress. */
  readonly isOwn: boolean;
  /** Opens another lesson, or another part of this one, unless that needs a confirmation. */
  readonly onLeave: (destination: Destination) => Unconfirmed | null;
  /** What takes the place of the picture, if anything. */
  readonly figure: ReactNode;
}

export function Lesson({ page, lesson, act, isOwn, onLeave, figure }: TeachingProps) {
  const { stop, isOver, exercise, next } = lesson;
  useProgress(lesson, isOwn);
  useOtherParts(lesson, isOwn);
  const [unconfirmed, setUnconfirmed] = useState<Unconfirmed | null>(null);
  // Effects run in order, so the progress is stored by then.
  useGrowth(lesson.leaves, () => lesson.destination !== null && setUnconfirmed(onLeave(lesson.destination)));
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only keeps a key from the page
    <div className="teaching" onKeyDown={leaveSpaceToButtons}>
      {/* Each stop begins at its top. */}
      <section className="lesson" key={isOver ? 'end' : stop}>
        {!isOver && <Stop page={page} lesson={lesson} act={act} />}
        {isOver && (exercise === null ? <End score={lesson.score} /> : <Exercise exercise={exercise} act={act} />)}
        {isOver && <NextLessonLink next={next} />}
      </section>
      {exercise === null ? (
        (figure ?? <Caption page={page} />)
      ) : (
        <div className="attempt">
          {figure}
          <Results exercise={exercise} />
        </div>
      )}
      <Steps lesson={lesson} act={act} />
      {unconfirmed && (
        <Confirm
          title={t('Open another part?')}
          action={t('Open it')}
          onConfirm={unconfirmed.open}
          onClose={() => setUnconfirmed(null)}
        >
          <p>{t('You have changed this run. Your changes will be lost.')}</p>
        </Confirm>
      )}
    </div>
  );
}

function Stop({ page, lesson: { heading, paragraphs, code, question, inspects }, act }: LessonProps) {
  return (
    <>
      <h1>{t(heading)}</h1>
      {paragraphs.map((paragraph) => (
        <NoteParagraph key={paragraph} text={paragraph} />
      ))}
      {code !== null && <CodeDiff code={code} />}
      {question !== null && <Question question={question} act={act} />}
      {inspects && <Card scene={page.scene} selected={page.selected} />}
    </>
  );
}

function End({ score }: Pick<LessonView, 'score'>) {
  return (
    <>
      <h1>{t('The end. You can continue this run.')}</h1>
      {score.all > 1 && <p>{scoreText(score)}</p>}
    </>
  );
}

/** What the picture shows, and when. */
function Caption({ page: { nowUs, scene } }: Pick<LessonProps, 'page'>) {
  return (
    <p className="caption">
      <time>{formatClock(nowUs)}</time>
      <span>
        <StyledText words={scene.now} />
      </span>
    </p>
  );
}

/** Stores the student's progress. */
function useProgress({ id, work, answered, tries }: LessonView, isOwn: boolean): void {
  // Each frame has a new object, so its JSON is compared instead.
  const text = JSON.stringify(work);
  const [isRefused, setRefused] = useState(false);
  useEffect(() => setRefused(isOwn && !saveWork(id, JSON.parse(text))), [id, text, isOwn]);
  useUnloadWarning(isRefused && answered + (tries ?? 0) > 0);
}

/** Clears the other parts of the lesson when the student starts again. */
function useOtherParts({ otherIds, restarts }: LessonView, isOwn: boolean): void {
  useGrowth(restarts, () => {
    if (isOwn) for (const id of otherIds) clearWork(id);
  });
}

/** Reacts each time that a counter of the session grows. */
function useGrowth(count: number, react: () => void): void {
  const last = useRef(count);
  const onGrowth = useEffectEvent(react);
  useEffect(() => {
    if (count > last.current) onGrowth();
    last.current = count;
  }, [count]);
}

/** Elsewhere on the page, the space bar plays the run. */
function leaveSpaceToButtons(event: KeyboardEvent): void {
  if (event.key === ' ') event.stopPropagation();
}
