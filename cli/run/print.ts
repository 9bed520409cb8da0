/** Prints the report of a run, as text or as JSON. */

import packageJson from '../../package.json' with { type: 'json' };
import { escapeDeep } from '../../sim/base/escape.ts';
import type { Report } from '../../sim/report/report.ts';
import type { RunOptions } from '../commands/running.ts';
import { type IncompleteFile, incompleteLines } from '../files/incomplete.ts';
import { printJson, printLines, type Shell } from '../shell/shell.ts';
import { layoutFor } from '../text/layout.ts';

const ONLY_FOR_TEXT: readonly string[] = ['symptoms', 'named', 'unmeasured'] satisfies (keyof Report)[];

/** The report with the version that made it, and the output files that are incomplete. */
export function reportToJson(report: Report, incomplete: readonly IncompleteFile[] = []): unknown {
  const results = Object.entries(report).filter(([key]) => !ONLY_FOR_TEXT.includes(key));
  return { format: report.format, engine: packageJson.version, ...Object.fromEntries(results), incomplete };
}

/**
 * Prints the report as text or JSON, and which output files are incomplete.
 * @param wholeRunCommand if the user has quit early, the command for the whole run. The text is then short.
 */
export async function print(
  report: Report,
  incomplete: readonly IncompleteFile[],
  { json, details, definitions, color }: RunOptions,
  shell: Shell,
  wholeRunCommand: string | null = null,
): Promise<void> {
  if (json === true) return printJson(shell, reportToJson(report, incomplete));
  const { quitText, reportText } = await import('../text/report.ts');
  const layout = {
    ...layoutFor(shell, color),
    details: (details ?? definitions) === true,
    definitions: definitions === true,
  };
  const escaped = escapeDeep(report);
  const isShort = wholeRunCommand !== null && !layout.details;
  shell.out.write(isShort ? quitText(escaped, escapeDeep(wholeRunCommand), layout) : reportText(escaped, layout));
  for (const each of incomplete) printLines(shell, ['', ...incompleteLines(escapeDeep(each)).map(layout.palette.bad)]);
}
