/** The lesson cards on the home page, with the student's progress on this device. */
import { MOVES } from '../../sim/lesson/moved-lessons.ts';
import { t, tRun } from '../language/t.ts';
import { loadWork } from '../lesson/progress.ts';
import type { LessonEntry } from './contents.ts';
import { NamedSketch } from './sketches.tsx';

export interface LessonStatus {
  readonly lesson: LessonEntry;
  /** The URL of the first unfinished part. */
  readonly address: string;
  readonly progress: 'new' | 'begun' | 'done';
}

export function loadLessonStatuses(lessons: readonly LessonEntry[]): readonly LessonStatus[] {
  const work = loadWork();
  const progressIn = (id: string) => {
    const move = MOVES[id];
    if (work[id] !== undefined || move === undefined) return work[id];
    return { ...work[move.from], isDone: move.isComplete && work[move.from]?.isDone === true };
  };
  return lessons.map((lesson) => {
    const { parts } = lesson;
    const open = parts.find(({ id }) => progressIn(id)?.isDone !== true);
    const hasBegun = parts.some(({ id }) => Object.keys(progressIn(id)?.answers ?? {}).length > 0);
    const progress = open === undefined ? 'done' : hasBegun ? 'begun' : 'new';
    return { lesson, address: (open ?? parts[0]).address, progress };
  });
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
  const { number, title, sketches, system, stops, minutes } = lesson;
  return (
    <li>
      <a className="card" href={address} data-progress={progress}>
        <NamedSketch names={sketches} />
        <h3>{number === null ? t(title) : `${number}. ${t(title)}`}</h3>
        <small>
          {system === null ? t('Several systems') : <span className="system">{tRun(system)}</span>},{' '}
          {minutes === null ? t('{n} steps', { n: stops }) : t('{n} minutes', { n: minutes })}
          {progress !== 'new' && <b className="progress">{progress === 'done' ? t('✓ done') : t('begun')}</b>}
        </small>
      </a>
    </li>
  );
}
