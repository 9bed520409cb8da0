/** The bookmarks of a lecture as the last rows of the screen: title and note, and then the question. */
import { splitLines } from '../../player/lesson/note.ts';
import type { LessonLine } from '../../player/lesson/text-lines.ts';
import type { LectureView } from '../../player/recording/lecture.ts';
import { keyLabel } from '../keys/bindings.ts';
import type { Ui } from '../model/ui.ts';
import { spansWidth } from '../screen/spans.ts';
import { ACCENT, bold, MUTED } from '../screen/style.ts';
import type { Span } from '../screen/surface.ts';
import { wrapLessonLine } from './lesson-line.ts';

type LectureUi = Pick<Ui, 'lecture' | 'size'>;

/** A note of two rows takes those of the footer and the results, so that the picture keeps its size. */
export const coversResults = (ui: LectureUi) => listLectureRows(ui).length > 1;

/** The end of the last row: the key that goes on. */
export function describeNextKey({ boundary }: LectureView): readonly Span[] {
  if (boundary === 'end of lecture') return [['The end ', bold(ACCENT)]];
  return [
    [keyLabel('play or pause'), ACCENT],
    [boundary === 'end of part' ? ' next part ' : ' next ', MUTED],
  ];
}

export function listLectureRows(ui: LectureUi): readonly (readonly Span[])[] {
  const { lecture, size } = ui;
  if (lecture === null) return [];
  const keyColumns = spansWidth(describeNextKey(lecture)) + 1;
  const wrap = (lines: readonly LessonLine[]) =>
    lines.flatMap((line) => wrapLessonLine(line, size.columns - 3 - (line === lines.at(-1) ? keyColumns : 0)));
  const lines = listLines(lecture);
  // The picture keeps half of the screen. Empty lines go first. The question is at the end, so then the middle goes.
  const max = Math.floor(size.rows / 2) - 2;
  const isSpaced = wrap(lines).length <= max;
  const rows = wrap(isSpaced ? lines : lines.filter(({ title = '', text }) => title + text !== ''));
  const shown = rows.length <= max ? rows : [...rows.slice(0, max - 3), [['…', MUTED] as const], ...rows.slice(-2)];
  return shown.map((row, index) => [[index === 0 ? ' ⚑ ' : ' │ ', ACCENT], ...row]);
}

function listLines({ failed = [], bookmarks }: LectureView): readonly LessonLine[] {
  // One expectation is enough to warn, and leaves the rows to the note.
  const warnings = failed
    .slice(0, 1)
    .map((each): LessonLine => ({ text: `**The notes may be wrong:** ${each}`, tone: 'warning' }));
  const notes = bookmarks.flatMap(({ title, note = '', ask }): LessonLine[] => {
    const lines = splitLines(note);
    // After the title, the first line of a table would not stand above the others.
    const [first = '', ...rest] = lines.length > 1 ? ['', ...lines] : lines;
    return [
      { title, text: first.trimStart(), tone: 'plain' },
      ...rest.map((text): LessonLine => ({ text, tone: 'plain' })),
      ...splitLines(ask ?? '').map((text): LessonLine => ({ text, tone: 'warning' })),
    ];
  });
  return [...warnings, ...notes];
}
