/** The results of a study for a terminal. */

import { escapeLine } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import { buildCurves } from '../../sim/tools/study/curves.ts';
import { buildPanels } from '../../sim/tools/study/panels.ts';
import type { CellResult, Results } from '../../sim/tools/study/results.ts';
import { listWarnings } from '../../sim/tools/study/warnings.ts';
import type { Palette } from '../shell/terminal.ts';
import { hangingIndent, paragraph } from '../text/layout.ts';
import { comparisonLines } from './comparison.ts';
import { curveLines, panelLines } from './panel.ts';

/** All lines of the result. */
export function resultLines(results: Results, palette: Palette, width: number): readonly string[] {
  const { question } = results.study;
  return [
    ...paragraph(question, 0, width).map(palette.heading),
    ...paragraph(methodText(results), 2, width).map(palette.dim),
    ...buildPanels(results).flatMap((panel) => ['', ...panelLines(panel, palette, width)]),
    ...buildCurves(results).flatMap((curve) => ['', ...curveLines(curve, palette, width)]),
    ...listWarnings(results).flatMap((text) => [
      '',
      ...hangingIndent('! ', escapeLine(text), 2, width).map(palette.warning),
    ]),
    ...comparisonLines(results, palette, width),
    ...brokenLines(results.cells(), palette, width),
  ];
}

/** `12 cells with 5 to 20 runs each, …`. */
export function methodText(results: Results): string {
  const { study } = results;
  const { atLeast, atMost } = study.repeat;
  const runs = atLeast === atMost ? counted(atLeast, 'run') : `${atLeast} to ${counted(atMost, 'run')}`;
  const [{ measuredFromUs, measuredUntilUs }] = study.cells;
  const warmUp = measuredFromUs === 0 ? '' : ` The warm-up of ${formatDuration(measuredFromUs)} does not count.`;
  const hasOneEnd = measuredUntilUs < Infinity && study.cells.every((cell) => cell.measuredUntilUs === measuredUntilUs);
  const end = hasOneEnd ? ` The measured time ends at ${formatDuration(measuredUntilUs)}.` : '';
  const what =
    study.factors.length === 0
      ? runs
      : `${counted(study.cells.length, 'cell')} with ${runs} each, and the same seeds in each cell`;
  const means = atMost === 1 ? '' : ' Means over the runs, with 95 % confidence intervals.';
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
  return ['', `  ${palette.bad(heading)}`, ...runs.flatMap((line) => paragraph(line, 4, width))];
}
