/** What a lecture says at this moment. Its bookmarks take the place of the tabs and the footer. */
import type { LectureView } from '../../player/recording/lecture.ts';
import { keyLabel } from '../keys/bindings.ts';
import { listLectureRows } from '../screen/lecture-rows.ts';
import { ACCENT, bold, MUTED } from '../screen/style.ts';
import type { Size, Span } from '../screen/surface.ts';
import { keySpans } from './panel.tsx';
import { SplitRow } from './text.tsx';

export function LectureNote({ lecture, size }: { readonly lecture: LectureView; readonly size: Size }) {
  const rows = listLectureRows(lecture, size);
  const does = lecture.boundary === 'end of part' ? 'next part' : 'next';
  const key: readonly Span[] =
    lecture.boundary === 'end of lecture' ? [['The end', bold(ACCENT)]] : keySpans([[keyLabel('next step'), does]]);
  return rows.map((row, index) => (
    <SplitRow
      key={String(index)}
      columns={size.columns}
      left={row}
      right={index === rows.length - 1 ? [...key, [' ', MUTED]] : []}
    />
  ));
}

/** For the footer. Null in the middle of a part. */
export function describeLecture({ part, parts, boundary }: LectureView): string | null {
  if (part === null) return `${keyLabel('to the trunk')} returns to the lecture.`;
  const texts = {
    'start of lecture': 'A recorded lecture.',
    'start of part': `Part ${part} of ${parts} branches off here.`,
    'end of part': `End of part ${part} of ${parts}.`,
    'end of lecture': 'End of the lecture.',
  };
  return boundary && texts[boundary];
}
