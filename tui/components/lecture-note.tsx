/** What a lecture says at this moment. It lies over the last rows, so that the picture does not move. */
import { Box } from 'ink';
import type { LectureView } from '../../session/recording/lecture.ts';
import type { LessonLine } from '../../sim/lesson/text-lines.ts';
import { ACCENT } from '../screen/style.ts';
import type { Size } from '../screen/surface.ts';
import { wrapLessonLine } from './lesson-line.ts';
import { keySpans } from './panel.tsx';
import { SplitRow } from './text.tsx';

const EDGE = ['│', ACCENT] as const;
const KEYS = [...keySpans([[')', 'next']]), EDGE];

function listLines({ part, parts, bookmarks, boundary }: LectureView): readonly LessonLine[] {
  const lines = bookmarks.flatMap(({ title, note, ask }): LessonLine[] => [
    { prefix: '⚑ ', text: note ? `**${title}**  ${note}` : `**${title}**`, tone: 'plain' },
    ...(ask ? [{ prefix: '  ', text: ask, tone: 'warning' } as const] : []),
  ]);
  const texts = {
    'start of part': `Part ${part} of ${parts} branches off here.`,
    'end of part': `End of part ${part} of ${parts}.`,
    'end of lecture': 'End of the lecture.',
  };
  return boundary === null ? lines : [...lines, { text: texts[boundary], tone: 'heading' }];
}

export function LectureNote({
  lecture,
  size: { columns, rows },
}: {
  readonly lecture: LectureView;
  readonly size: Size;
}) {
  const lines = listLines(lecture)
    .flatMap((line) => wrapLessonLine(line, columns - 11))
    .slice(0, Math.floor(rows / 3));
  return (
    <Box position="absolute" width={columns} height={rows} flexDirection="column" justifyContent="flex-end">
      {lines.map((line, row) => (
        <SplitRow
          key={String(row)}
          columns={columns}
          left={[EDGE, ...line]}
          right={row === lines.length - 1 ? KEYS : [EDGE]}
        />
      ))}
    </Box>
  );
}
