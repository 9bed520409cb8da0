/** What a lecture says at this moment. Its bookmarks take the place of the tabs and the footer. */
import type { LectureView } from '../../player/recording/lecture.ts';
import { keyLabel } from '../keys/bindings.ts';
import { describeNextKey, listLectureRows } from '../layout/lecture-rows.ts';
import type { Ui } from '../model/ui.ts';
import { SplitRow } from './text.tsx';

export function LectureNote({ ui, lecture }: { readonly ui: Ui; readonly lecture: LectureView }) {
  const rows = listLectureRows(ui);
  return rows.map((row, index) => (
    <SplitRow
      key={String(index)}
      columns={ui.size.columns}
      left={row}
      right={index === rows.length - 1 ? describeNextKey(lecture) : []}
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
