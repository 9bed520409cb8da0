/**
 * `replay --submit`: writes a submission, which is a recording with the user's progress. It does
 * not run the recording.
 */

import type { ReplayOptions } from '../../../cli/commands/running.ts';
import { Outputs } from '../../../cli/files/outputs.ts';
import { writeOutput } from '../../../cli/files/write.ts';
import { loadWholeLesson } from '../../../cli/lesson/parts.ts';
import { loadProgress } from '../../../cli/lesson/progress.ts';
import { warnOfUnusedParts } from '../../../cli/replay/unused-parts.ts';
import { EXIT, type ExitCode } from '../../../cli/shell/exit-code.ts';
import type { Shell } from '../../../cli/shell/shell.ts';
import { InputError, invalidOption } from '../../../loader/process/errors.ts';
import { loadRecording } from '../../../loader/read-recording.ts';
import type { LoadedRecording } from '../../../loader/recording.ts';
import { escapeLine } from '../../../sim/base/escape.ts';
import { counted } from '../../../sim/base/format.ts';
import { hasTasks, openingProgress, withSubmission } from '../../../sim/recording/lesson/submission.ts';
import { injectionsOf, MAX_NAME_LENGTH, MAX_NOTES_LENGTH, type Recording } from '../../../sim/recording/recording.ts';
import { recordingText } from '../../../sim/recording/write.ts';
import { scoreAnswers, summarizeWork } from '../grade-answers.ts';
import { scenarioContent } from '../scenario-content.ts';

export async function submit(recorded: LoadedRecording, options: ReplayOptions, shell: Shell): Promise<ExitCode> {
  const { file, recording, scenario } = recorded;
  const { submit: path = '', notes = '', challenge } = options;
  const name = options.name?.trim() ?? '';
  if (name === '' || name.length > MAX_NAME_LENGTH)
    throw new InputError(`--submit: expected --name with your name, of at most ${MAX_NAME_LENGTH} characters`);
  if (notes.length > MAX_NOTES_LENGTH) throw new InputError(`--notes: expected at most ${MAX_NOTES_LENGTH} characters`);
  if (!path.endsWith('.recording')) throw invalidOption('--submit', path, 'a name that ends in .recording');
  const titles = hasTasks(recording) ? [] : (scenario.play?.challenges.map(({ title }) => title) ?? []);
  if (challenge !== undefined && !titles.includes(challenge))
    throw invalidOption('--challenge', challenge, escapeLine(titles.join(', ')) || 'none: this run has no challenges');
  const changed = options.branch === undefined ? null : loadBranch(options.branch, recording, shell);
  const lesson = await loadWholeLesson(recorded, shell);
  const outputs = new Outputs(options, shell);
  const place = await outputs.reserve('--submit', path, 'submission');
  const progress = openingProgress(recording, loadProgress(lesson, shell.env));
  const submission = withSubmission(recording, changed, { name, notes, challenge }, progress, lesson.otherParts);
  if (place !== null) writeOutput(place, recordingText(submission));
  warnOfUnusedParts(options.branch ?? file, changed ?? recording, 'a submission', shell);
  const { answers, answered, tries } = summarizeWork([{ lesson, work: progress }, ...lesson.otherParts]);
  const parts = [
    `the submission of ${name}`,
    ...(answers.length === 0 ? [] : [`${answered} of ${counted(answers.length, 'question')} answered`]),
    ...(answered === 0 ? [] : [`${scoreAnswers(answers).first} right at the first try`]),
    ...(tries === null ? [] : [counted(tries, 'attempt')]),
  ];
  shell.out.write(`${escapeLine(`${path}: ${parts.join(', ')}`)}\n`);
  return EXIT.ok;
}

function loadBranch(file: string, lesson: Recording, { env }: Shell): Recording {
  const changed = loadRecording(file, env);
  const runOf = ({ scenario, seed, overrides }: Recording) =>
    JSON.stringify([scenarioContent(scenario.text), seed, [...new Set(overrides)]]);
  if (runOf(changed) !== runOf(lesson))
    throw new InputError(`--branch: ${file} is another run; expected a file that --record wrote in this lesson`);
  if (injectionsOf(changed).length === 0)
    throw new InputError(`--branch: ${file} has no change; quit while your branch is on the screen`);
  return changed;
}
