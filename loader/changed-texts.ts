/** Warns of the texts that YAML does not read as they were written. */
import { formatProblems, type Problem } from '../sim/scenario/errors/problem.ts';
import { findChangedTexts } from '../sim/scenario/syntax/prose.ts';
import type { FileContext } from './context.ts';

/** @param text that of the file in which the problems are located. */
export function warnOfProblems(problems: readonly Problem[], text: string, { warn }: FileContext): void {
  // Each text has its own quoted form, so similar problems are not summarized.
  for (const problem of problems.slice(0, MAX_WARNINGS)) warn?.(`warning: ${formatProblems([problem], text)}\n`);
  if (problems.length > MAX_WARNINGS) warn?.(`and ${problems.length - MAX_WARNINGS} more warnings\n`);
}

const MAX_WARNINGS = 50;

/** In a scenario or a study, and in the values of `--set`, which are YAML too. */
export function warnOfChangedTexts(
  text: string,
  file: string,
  overrides: readonly string[],
  context: FileContext,
): void {
  const inOverrides = overrides.flatMap((override) => {
    const [, path = '', key, value] = /^((?:[^=]*\.)?([^=]*))=(.*)$/s.exec(override) ?? [];
    const found = findChangedTexts(`${key}: ${value}`, `--set ${path}`);
    return found.map((each) => ({ ...each, path, line: null, column: null }));
  });
  warnOfProblems([...findChangedTexts(text, file), ...inOverrides], text, context);
}
