/** A lesson fills the left side: what to look at, then a question. The picture has the letters to choose from. */
import { Card } from '../picture/aside.tsx';
import type { Act } from '../remote.ts';
import type { PageState, PlainLesson } from '../state.ts';

interface LessonProps {
  readonly page: PageState;
  readonly act: Act;
}

export function Lesson({ page, act }: LessonProps) {
  const { lesson } = page;
  if (lesson === null) return null;
  const { heading, paragraphs, question, stop, stops, inspects, isOver, isOnTheWay } = lesson;
  return (
    <>
      <section className="lesson">
        {isOver ? (
          <h1>The end. You can go on with this run.</h1>
        ) : (
          <>
            <h1>{heading}</h1>
            {isOnTheWay && <p className="hint">The run goes there …</p>}
            {paragraphs.map((paragraph) => (
              <p key={paragraph}>{paragraph}</p>
            ))}
            {inspects && !isOnTheWay && <Card scene={page.scene} />}
            {question !== null && <h2>{question}</h2>}
            <Answer lesson={lesson} />
          </>
        )}
      </section>
      <nav className="steps">
        <button type="button" disabled={stop === 0} onClick={() => act({ kind: 'lesson', step: { kind: 'back' } })}>
          Back
        </button>
        <span className="dots">
          {Array.from({ length: stops }, (_, index) => (
            <button
              // biome-ignore lint/suspicious/noArrayIndexKey: stops have no other identity
              key={index}
              type="button"
              aria-label={`Stop ${index + 1}`}
              aria-current={index === stop}
              onClick={() => act({ kind: 'lesson', step: { kind: 'goTo', stop: index } })}
            />
          ))}
        </span>
        <small>
          {stop + 1} of {stops}
        </small>
        <button
          type="button"
          className="main"
          disabled={isOver}
          onClick={() => act({ kind: 'lesson', step: { kind: 'next' } })}
        >
          {question === null ? 'Next' : 'Show me'}
        </button>
      </nav>
    </>
  );
}

/** Says whether the reader was right, before the run shows it. */
function Answer({ lesson: { choices } }: { readonly lesson: PlainLesson }) {
  if (choices.length === 0) return null;
  const right = choices.find(({ mark }) => mark === 'right');
  const isWrong = choices.some(({ mark }) => mark === 'wrong');
  return (
    <p role="status" className={isWrong ? 'wrong' : 'good'}>
      {right === undefined ? (
        <span className="hint">Click a letter, or type it.</span>
      ) : (
        <>
          <b>{isWrong ? '✕ No' : '✓ Yes'}</b>, it is {right.peer}.
        </>
      )}
    </p>
  );
}

/** Whether the reader can choose this process now. */
export function isOpenChoice(lesson: PlainLesson | null, peer: string): boolean {
  const choices = lesson?.choices ?? [];
  return choices.some((choice) => choice.peer === peer) && choices.every(({ mark }) => mark === null);
}
