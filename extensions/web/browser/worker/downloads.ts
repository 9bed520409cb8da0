/** The files that the user can download from the open run. */
import { describeOmitted } from '../../../../player/recording/actions.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { csvText } from '../../../../sim/report/csv.ts';
import { fileName } from '../format.ts';
import { toOperationView } from './page-state.ts';
import { requireSession, type WorkerState } from './state.ts';

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export function exportRecording(_: object, state: WorkerState): TextFile {
  const { session, recordings } = requireSession(state);
  const { view } = session.getSnapshot();
  const text = recordingText(recordings.lectureSoFar());
  if (recordings.omitted.length > 0) session.warn({ why: describeOmitted(recordings.omitted) });
  state.savedWork?.update(recordings.keepsBranches ? 'all branches' : 'this branch');
  return { name: `${fileName(view)}.recording`, text };
}

const COLUMNS = ['asked at (s)', 'answered at (s)', 'asked', 'question', 'answer', 'verdict', 'why'];

/** The operations that have ended so far as CSV, oldest first. */
export function exportAnswers(_: object, state: WorkerState): TextFile {
  const { session } = requireSession(state);
  const { view } = session.getSnapshot();
  const rows = session.player.log.markers.latestResults(view.events, Infinity).map((record) => {
    const { at, question, answer, verdict, why, startUs, endUs } = toOperationView(record, view);
    return [startUs / 1e6, endUs / 1e6, at, question, answer, verdict ?? '', why ?? ''];
  });
  return { name: `${fileName(view)}.csv`, text: csvText([COLUMNS, ...rows.reverse()]) };
}
