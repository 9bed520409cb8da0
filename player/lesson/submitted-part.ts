/** A submission is the recording of one part of its lesson, with the other parts in it. */

import { NO_PROGRESS } from '../../sim/recording/lesson/progress.ts';
import { readRecording } from '../../sim/recording/read.ts';
import type { Recording } from '../../sim/recording/recording.ts';
import { recordingText } from '../../sim/recording/write.ts';
import { partNumber } from './part-order.ts';

/** The same submission, as if it came from the part with this number. @throws RecordingError */
export function turnToPart(submission: Recording, number: number): Recording {
  const { sheet, ...own } = submission;
  if (sheet?.parts === undefined) return submission;
  const numberOf = ({ lesson = {} }: Recording) => partNumber(lesson);
  const others = sheet.parts.map((part) => {
    return { ...part, read: readRecording(new TextEncoder().encode(part.recording), 'another part of this lesson') };
  });
  const wanted = others.find(({ read }) => numberOf(read) === number);
  if (wanted === undefined) return submission;
  const parts = [...others, { work: sheet.work ?? NO_PROGRESS, recording: recordingText(own), read: own }]
    .filter((part) => part !== wanted)
    .sort((a, b) => numberOf(a.read) - numberOf(b.read))
    .map(({ work, recording }) => ({ work, recording }));
  return { ...wanted.read, sheet: { name: sheet.name, notes: sheet.notes, work: wanted.work, parts } };
}
