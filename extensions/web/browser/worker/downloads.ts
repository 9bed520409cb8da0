/** The files that the user can download from the open run. */
import { branchScenario } from '../../../../player/recording/branch-scenario.ts';
import { describeOmitted } from '../../../../player/session/actions/files.ts';
import { recordingText } from '../../../../sim/recording/write.ts';
import { csvText } from '../../../../sim/report/csv.ts';
import { requestRows, SAMPLE_WARNING } from '../../../../sim/report/tables.ts';
import { fileName } from '../format.ts';
import { requireSession, type WorkerState } from './state.ts';

export interface TextFile {
  readonly name: string;
  readonly text: string;
}

export function exportRecording(_: object, state: WorkerState): TextFile {
  const { view } = requireSession(state).session.getSnapshot();
  return { name: `${fileName(view)}.recording`, text: saveAllBranches(state) };
}

/** The scenario that gives the run on the screen. */
export function exportBranch(_: object, state: WorkerState): TextFile {
  const { session, recordings } = requireSession(state);
  const { scenario, overrides, seed } = recordings.files.origin;
  const text = branchScenario(scenario.text, session.player.timeline, { overrides, seed: seed ?? undefined });
  return { name: `${fileName(session.getSnapshot().view)}.yaml`, text };
}

/** The text of a recording for a file. The user is told of branches that it cannot hold. */
export function saveAllBranches(state: WorkerState): string {
  const { session, recordings } = requireSession(state);
  const text = recordingText(recordings.lectureSoFar());
  if (recordings.omitted.length > 0) session.warn({ why: describeOmitted(recordings.omitted) });
  state.savedWork?.update(recordings.keepsBranches ? 'all branches' : 'this branch');
  return text;
}

/** The requests so far, as `--requests` writes them. */
export function exportAnswers(_: object, state: WorkerState): TextFile {
  const { session } = requireSession(state);
  const { simulation } = session.player;
  if (simulation.ended.forgotten > 0) session.warn({ why: SAMPLE_WARNING });
  return { name: `${fileName(session.getSnapshot().view)}.csv`, text: csvText(requestRows(simulation)) };
}
