/** The row of buttons below a lesson. */
import { useEffect, useRef, useState } from 'react';
import { createPortal } from 'react-dom';
import type { LessonAction } from '../../../../player/lesson/lesson.ts';
import { Confirm } from '../components/confirm.tsx';
import { rootElement } from '../components/copy-link.tsx';
import { t } from '../language/t.ts';
import type { Act } from '../remote.ts';
import type { LessonView } from '../worker/lesson-view.ts';
import { nextLessonUrl } from './next.tsx';

export function Steps({ lesson, act }: { readonly lesson: LessonView; readonly act: Act }) {
  const { stop, stops, hasExercise, isOver, question, answered, tries } = lesson;
  const go = (step: LessonAction) => () => act({ kind: 'lesson', step });
  const here = isOver && hasExercise ? stops : stop;
  const main = useRef<HTMLButtonElement>(null);
  const isAnswered = question?.feedback != null && !question.isOpen;
  // After an answer, Enter continues.
  useEffect(() => {
    if (isAnswered) main.current?.focus({ preventScroll: true });
  }, [isAnswered]);
  const isPossible = canContinue(lesson);
  return (
    <nav className="steps" aria-label={t('Steps of the lesson')}>
      <button
        type="button"
        disabled={stop === 0 && !isOver && (lesson.part?.n ?? 1) === 1}
        onClick={go({ kind: 'back' })}
      >
        {t('Back')}
      </button>
      <span className="dots">
        {Array.from({ length: stops + Number(hasExercise) }, (_, index) => (
          <button
            // biome-ignore lint/suspicious/noArrayIndexKey: stops have no other identity
            key={index}
            type="button"
            aria-label={index === stops ? t('Exercise') : t('Step {n}', { n: index + 1 })}
            aria-current={index === here}
            onClick={go({ kind: 'goTo', stop: index })}
          />
        ))}
      </span>
      <small>{positionText(lesson, here)}</small>
      {answered + (tries ?? 0) > 0 && (isOver || stop === 0) && <StartAgainButton onConfirm={go({ kind: 'again' })} />}
      <button
        ref={main}
        type="button"
        className="main"
        aria-disabled={!isPossible}
        onClick={isPossible ? go({ kind: 'next' }) : undefined}
      >
        {nextActionText(lesson)}
      </button>
    </nav>
  );
}

function StartAgainButton({ onConfirm }: { readonly onConfirm: () => void }) {
  const [asks, setAsks] = useState(false);
  return (
    <>
      <button type="button" className="link" onClick={() => setAsks(true)}>
        {t('Start again')}
      </button>
      {asks &&
        createPortal(
          <Confirm
            title={t('Start this lesson again?')}
            action={t('Start again')}
            onConfirm={onConfirm}
            onClose={() => setAsks(false)}
          >
            <p>{t('Your answers and attempts in this lesson will be lost.')}</p>
          </Confirm>,
          rootElement(),
        )}
    </>
  );
}

/** @param here the index of the step; the exercise follows the last. */
function positionText({ part, stops }: LessonView, here: number): string {
  const step = here === stops ? t('Exercise') : t('{n} of {all}', { n: here + 1, all: stops });
  if (part === null) return step;
  const position = t('Part {n} of {all}', part);
  if (here === stops) return `${position} · ${step}`;
  return stops === 1 ? position : `${position} · ${t('Step {n}', { n: here + 1 })}`;
}

function canContinue({ nextAction, isOnTheWay, isOver, exercise, next, otherIds }: LessonView): boolean {
  if (isOnTheWay) return true;
  if (nextAction === 'an attempt') return exercise?.trying === null && exercise.exceeds === null;
  if (isOver) return (nextAction === 'next part' && otherIds.length > 0) || nextLessonUrl(next) !== null;
  return nextAction !== 'a guess';
}

function nextActionText({ nextAction, isOnTheWay, explains, question }: LessonView): string {
  if (isOnTheWay) return t('Skip');
  if (explains && nextAction !== 'a guess') return t('Why?');
  switch (nextAction) {
    case 'a guess':
      return question?.typed ? t('Answer first') : t('Guess first');
    case 'next step':
      return question === null ? t('Next') : t('Show me');
    case 'the exercise':
      return t('Exercise');
    case 'an attempt':
      return t('Run it');
    case 'next part':
      return t('Next part');
    case 'next lesson':
      return t('Next lesson');
    case 'the end':
      return t('Next');
    case null:
      return t('The end');
  }
}
