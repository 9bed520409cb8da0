/** The results of a study for a terminal. */

import type { Palette } from '../../../cli/shell/terminal.ts';
import { hangingIndent, paragraph } from '../../../cli/text/layout.ts';
import { escapeLine, shellQuote } from '../../../sim/base/escape.ts';
import { counted, formatNumber } from '../../../sim/base/format.ts';
import { listSome } from '../../../sim/files/reading.ts';
import { formatDuration } from '../../../sim/index.ts';
import { setOptions } from '../../../sim/report/code.ts';
import { buildCurves } from '../curves.ts';
import type { CellResult, Results } from '../results.ts';
import type { Study } from '../study.ts';
import { listWarnings } from '../warnings.ts';
import { stateAdvice, stateAnswer } from './answer.ts';
import { comparisonLines } from './comparison.ts';
import type { LoadedStudy } from './load.ts';
import { curveLines } from './panel.ts';
import { playCommand } from './seeds.ts';
import { countRuns, type Summary, summarize } from './summary.ts';
import { fitTable, tableLines } from './table-layout.ts';

/** The height of a small terminal, less the line that names the page, and that of the next prompt. */
const SCREEN_LINES = 24 - 2;
const MAX_WARNINGS = 2;
const MAX_FAULTS = 3;

/**
 * All lines of the result. The table and the answer come last, so that they stay on the screen.
 * @param loaded is needed for the command that plays a run.
 */
export function resultLines(
  results: Results,
  palette: Palette,
  width: number,
  loaded?: LoadedStudy,
): readonly string[] {
  const { study } = results;
  const summary = summarize(results);
  const textLines = (text: string, indent = 0) => paragraph(escapeLine(text), indent, width);
  const ending = joinSections([
    comparisonLines(results, palette, width),
    [
      ...textLines(stateAnswer(summary, results)).map(palette.heading),
      ...textLines(stateAdvice(summary, results)).map(palette.warning),
      ...(loaded === undefined ? [] : seedLines(summary, loaded, width)),
    ],
  ]);
  const table = fitTable(summary, study.asked !== undefined, { palette, width }, SCREEN_LINES - ending.length);
  const omitted = table.isWhole ? '' : ' To fit the screen, the table leaves some numbers to report.html.';
  return [
    ...paragraph(study.question, 0, width).map(palette.heading),
    ...paragraph(methodText(results) + omitted, 2, width).map(palette.dim),
    ...joinSections([
      ...buildCurves(results).map((curve) => curveLines(curve, palette, width)),
      brokenLines(results.cells(), palette, width),
      [
        ...[...(study.derivedDefaults ?? []), ...describeSharedFaults(study)].flatMap((text) => textLines(text, 2)),
        ...warningLines(results, width).map(palette.warning),
      ],
      ...summary.distributions.map((column) => tableLines([column], palette, width)),
      table.lines,
    ]),
    ...ending,
  ];
}

const joinSections = (sections: readonly (readonly string[])[]) =>
  sections.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));

function warningLines(results: Results, width: number): readonly string[] {
  const warnings = listWarnings(results);
  const shown = warnings.slice(0, MAX_WARNINGS).flatMap((text) => hangingIndent('! ', escapeLine(text), 2, width));
  const more = warnings.length - MAX_WARNINGS;
  return more > 0 ? [...shown, `  report.html has ${counted(more, 'more warning')}.`] : shown;
}

/** Two sentences, or none if the cells have no fault in common. */
export function describeSharedFaults({ sharedFaults }: Study): readonly string[] {
  if (sharedFaults === undefined) return [];
  const options = setOptions(sharedFaults.removal).map(shellQuote).join(' ');
  return [`Faults in all cells: ${listSome(sharedFaults.entries, MAX_FAULTS)}.`, `To remove them: ${options}`];
}

/** For the first measure whose runs differ. The command is not wrapped, so that it can be copied. */
function seedLines({ all }: Summary, loaded: LoadedStudy, width: number): readonly string[] {
  const column = all.find(({ extremes }) => extremes.length > 0);
  if (column === undefined) return [];
  const [lowest, highest] = column.extremes.map(({ seed }) => seed);
  const text = `${column.name} is lowest with seed ${lowest}, and highest with seed ${highest}. To play the highest:`;
  return [...paragraph(text, 0, width), `  ${playCommand(loaded, highest)}`].map(escapeLine);
}

/** `12 cells with 5 to 20 runs each, …`. */
export function methodText(results: Results): string {
  const { study } = results;
  const runs = countRuns(results.cells().map(({ needed }) => needed));
  const [{ measuredFromUs, measuredUntilUs }] = study.cells;
  const warmUp = measuredFromUs === 0 ? '' : ` The warm-up of ${formatDuration(measuredFromUs)} does not count.`;
  const hasOneEnd = measuredUntilUs < Infinity && study.cells.every((cell) => cell.measuredUntilUs === measuredUntilUs);
  const end = hasOneEnd ? ` The measured time ends at ${formatDuration(measuredUntilUs)}.` : '';
  const what =
    study.factors.length === 0
      ? runs
      : `${counted(study.cells.length, 'cell')} with ${runs} each, and the same seeds in each cell`;
  const means = study.repeat.atMost === 1 ? '' : ' Means over the runs, with 95 % confidence intervals.';
  const missing = results.missing().length;
  const verb = missing === 1 ? 'is' : 'are';
  const soFar = missing === 0 ? '' : ` The study is incomplete: ${formatNumber(missing)} ${verb} missing.`;
  return `${what}.${means}${warmUp}${end}${soFar}`;
}

/** A heading and the first runs that ended early; empty if there are none. */
function describeBroken(cells: readonly CellResult[]): readonly string[] {
  const broken = cells.flatMap(({ cell, runs }) =>
    runs.flatMap(({ broke, seed }) => (broke === undefined ? [] : [`${cell.name}, seed ${seed}: ${broke}`])),
  );
  if (broken.length === 0) return [];
  const more = broken.length > 5 ? [`and ${counted(broken.length - 5, 'more run')}`] : [];
  const heading = `${counted(broken.length, 'run')} violated the contract and ${broken.length === 1 ? 'does' : 'do'} not count:`;
  return [heading, ...broken.slice(0, 5), ...more];
}

/** The warnings for an output that has no section for contract violations. */
export function listCaveats(results: Results): readonly string[] {
  const [heading, ...runs] = describeBroken(results.cells());
  return [...(heading === undefined ? [] : [`${heading} ${runs.join('; ')}`]), ...listWarnings(results)];
}

function brokenLines(cells: readonly CellResult[], palette: Palette, width: number): readonly string[] {
  const [heading, ...runs] = describeBroken(cells);
  if (heading === undefined) return [];
  return [`  ${palette.bad(heading)}`, ...runs.flatMap((line) => paragraph(line, 4, width))];
}
