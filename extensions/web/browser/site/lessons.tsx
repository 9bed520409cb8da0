/** The course on the start page, with the student's progress on this device. */
import { MOVES } from '../../../../sim/migrations/moved-lessons.ts';
import { formatSystem } from '../format.ts';
import { t, tRun } from '../language/t.ts';
import { loadWork } from '../lesson/progress.ts';
import { Card, type Progress } from './card.tsx';
import type { Contents, LessonEntry } from './contents.ts';
import { Thumbnail } from './thumbnail.tsx';

export interface LessonStatus {
  readonly lesson: LessonEntry;
  /** The URL of the first unfinished part, or else of the last. */
  readonly address: string;
  readonly progress: Progress;
}

/** Work on an earlier form of the lesson counts too. */
export function loadProgress(id: string): Progress {
  const work = loadWork();
  const move = work[id] === undefined ? MOVES[id] : undefined;
  const { isDone = false, answers = {} } = work[move?.from ?? id] ?? {};
  if (isDone && (move?.isComplete ?? true)) return 'done';
  return Object.keys(answers).length > 0 ? 'begun' : 'new';
}

export function loadLessonStatuses(lessons: readonly LessonEntry[]): readonly LessonStatus[] {
  return lessons.map((lesson) => {
    const { parts } = lesson;
    const open = parts.find(({ id }) => loadProgress(id) !== 'done');
    const hasBegun = parts.some(({ id }) => loadProgress(id) !== 'new');
    const progress = open === undefined ? 'done' : hasBegun ? 'begun' : 'new';
    return { lesson, address: (open ?? parts[parts.length - 1]).address, progress };
  });
}

export function CourseSection({ course, extras }: Pick<Contents, 'course' | 'extras'>) {
  const statuses = loadLessonStatuses(course);
  const done = statuses.filter(({ progress }) => progress === 'done').length;
  const next = statuses.find(({ progress }) => progress !== 'done');
  const isNew = statuses.every(({ progress }) => progress === 'new');
  return (
    <section id="lessons">
      <h2>{t('The course')}</h2>
      <p className="leads">
        {t('In each lesson you predict what a system does next, watch it, and solve an exercise.')}{' '}
        {next !== undefined && (
          <a href={next.address}>
            {isNew ? t('Begin the course') : t('Continue with lesson {n}', { n: next.lesson.number ?? '' })}
          </a>
        )}
        {!isNew && <small className="done">{t('{n} of {all} lessons done', { n: done, all: course.length })}</small>}
      </p>
      <LessonCards statuses={[...statuses, ...loadLessonStatuses(extras)]} />
    </section>
  );
}

export function LessonCards({ statuses }: { readonly statuses: readonly LessonStatus[] }) {
  return (
    <ol className="cards">
      {statuses.map((status) => (
        <LessonCard key={status.address} {...status} />
      ))}
    </ol>
  );
}

function LessonCard({ lesson, address, progress }: LessonStatus) {
  const { number, title, topic, system, stops, minutes, parts } = lesson;
  return (
    <li>
      <Card
        address={address}
        title={number === null ? t('Extra: {title}', { title: t(title) }) : `${number}. ${t(title)}`}
        picture={<Thumbnail address={parts[parts.length - 1].address} />}
        progress={progress}
      >
        {topic !== undefined && <span className="topic">{t(topic)}</span>}
        {system === null ? t('Several systems') : formatSystem(tRun(system))},{' '}
        {minutes === null ? t('{n} steps', { n: stops }) : t('{n} minutes', { n: minutes })}
      </Card>
    </li>
  );
}
