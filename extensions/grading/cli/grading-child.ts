/** The entry of the process in `grading-process.ts`. It gets the setup, and then one file at a time. */

import { processShell } from '../../../cli/shell/shell.ts';
import * as extensions from '../../library.ts';
import type { FoundRecording } from '../homework/files.ts';
import type { GradeFile } from '../homework/grade-file.ts';
import { createGrader, type GradingSetup } from './grading-process.ts';

let grade: GradeFile | null = null;

process.on('message', async (message) => {
  if (grade !== null) return void process.send?.(await grade(message as FoundRecording));
  const setup = message as GradingSetup;
  grade = createGrader(setup, { ...processShell(extensions), givenCode: () => setup.code });
});
