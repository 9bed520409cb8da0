/** All lines of a transcript in order of time. */
import type { FaultLine } from './fault-lines.ts';
import type { ReactionLine } from './reactions.ts';
import type { TranscriptLine, TranscriptReport } from './transcript.ts';

export interface TimelineEntry {
  readonly us: number;
  readonly line: TranscriptLine | ReactionLine | FaultLine;
}

/**
 * A result stands where its client got it. Lines of the same time have their causes first.
 * @param nowUs the time of the requests that are still pending.
 */
export function listTimeline(transcript: TranscriptReport, nowUs: number): readonly TimelineEntry[] {
  const { lines, reactions = [], faultLines = [] } = transcript;
  const isRepair = ({ kind }: FaultLine) => kind === 'repaired' || kind === 'unrepaired';
  const ordered = [
    ...faultLines.filter((line) => !isRepair(line)),
    ...lines.filter((line) => !('question' in line)),
    ...reactions,
    ...lines.filter((line) => 'question' in line),
    ...faultLines.filter(isRepair),
  ];
  const findUs = (line: TimelineEntry['line']) =>
    'question' in line ? (line.endUs ?? line.overdueUs ?? nowUs) : line.startUs;
  return ordered.map((line) => ({ us: findUs(line), line })).sort((a, b) => a.us - b.us);
}
