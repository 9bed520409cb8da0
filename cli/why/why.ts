/** `why`: the bug behind a wrong result or a violated property, a counterexample, and its conditions. */

import { resolveLesson } from '../../loader/find.ts';
import { explanationToJson } from '../../player/why/explain.ts';
import type { WhyOptions } from '../commands/failures.ts';
import { showExplanation } from '../findings/explain.ts';
import { EXIT, type ExitCode } from '../shell/exit-code.ts';
import { printResult, type Shell } from '../shell/shell.ts';

export async function why(
  file: string,
  what: string | undefined,
  options: WhyOptions,
  shell: Shell,
): Promise<ExitCode> {
  const found = explanationToJson(await showExplanation(resolveLesson(file, shell.env), what, options, shell));
  if (options.json === true) printResult(shell, found);
  return found.invalid ? EXIT.expectationFailed : EXIT.ok;
}
