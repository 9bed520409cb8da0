/** Grades the recordings of a class, one request for each, so that the UI can stop a file that hangs. */

import { readEmbeddedParts } from '../../../../player/lesson/embedded-parts.ts';
import type { RunData } from '../../../../player/recording/run-data.ts';
import { decodeText, decodeTextLossy } from '../../../../sim/files/text.ts';
import { extractEmbeddedRun } from '../../../../sim/recording/html-file.ts';
import { readRecording } from '../../../../sim/recording/read.ts';
import {
  type AssignedScenario,
  type Assignments,
  createAssignments,
  withEarlierForms,
} from '../../../grading/assignments.ts';
import type { FileRow, FoundRecording } from '../../../grading/homework/files.ts';
import { createFileGrader } from '../../../grading/homework/grade-file.ts';
import type { WorkerState } from './state.ts';

export function startGrading({ assignments }: { readonly assignments: Assignments }, state: WorkerState): void {
  state.gradeFile = createFileGrader({ systemsFor: async () => state.systems, assignments: () => assignments });
}

export function gradeFile({ found }: { readonly found: FoundRecording }, state: WorkerState): Promise<FileRow> {
  if (state.gradeFile === null) throw new Error('Grading has not started.');
  return state.gradeFile(found);
}

interface ChosenAssignments {
  readonly files: readonly FoundRecording[];
  /** Those of the site, with the earlier forms of shipped tasks. */
  readonly site: Assignments;
}

/** The teacher's own lessons and scenarios, as with `--against`. @throws RecordingError */
export function readAssignments({ files, site }: ChosenAssignments): Assignments {
  return withEarlierForms(createAssignments(files.flatMap(readAssignment), true), [...site.lessons, ...site.scenarios]);
}

function readAssignment({ file, bytes }: FoundRecording): AssignedScenario | readonly AssignedScenario[] {
  if (/\.ya?ml$/i.test(file)) return { scenario: { file, text: decodeText(bytes) }, seed: null, overrides: [] };
  const run = extractEmbeddedRun(decodeTextLossy(bytes)) as RunData | null;
  if (run?.recording === null) return { scenario: run.scenario, seed: run.seed, overrides: run.overrides };
  const parts = readEmbeddedParts(run, file).map(({ recording }) => recording);
  return parts.length > 0 ? parts : readRecording(run === null ? bytes : new TextEncoder().encode(run.recording), file);
}
