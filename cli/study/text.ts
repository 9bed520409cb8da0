/** The results of a study for a terminal. */

import { groupBy } from '../../sim/base/collections.ts';
import { escapeLine } from '../../sim/base/escape.ts';
import { counted, formatNumber } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import { buildCurves } from '../../sim/tools/study/curves.ts';
import type { CellResult, Results } from '../../sim/tools/study/results.ts';
import { listWarnings } from '../../sim/tools/study/warnings.ts';
import type { Palette } from '../shell/terminal.ts';
import { hangingIndent, paragraph } from '../text/layout.ts';
import { comparisonLines } from './comparison.ts';
import { curveLines, tableLines, unchangedLines } from './panel.ts';
import { countRuns, summarize, UNCHANGED } from './summary.ts';

/** All lines of the result. */
export function resultLines(results: Results, palette: Palette, width: number): readonly string[] {
  const { question, cells, factors } = results.study;
  const { columns, unchanged, distributions, advice, legend, definitions } = summarize(results);
  // Without a table, nothing else names the levels.
  const levels = factors.map(({ name, levels }) => `${name} ${levels.map(({ label }) => label).join(', ')}`.trim());
  const curves = buildCurves(results);
  // Curves may differ although their means do not.
  const scope = curves.length + distributions.length > 0 ? ' in these means' : '';
  const where = scope || (columns.length === 0 ? ` with ${levels.join('; ')}` : '');
  const title = cells.length > 1 && unchanged.length > 0 ? paragraph(UNCHANGED + where, 0, width) : [];
  const sections = [
    tableLines(columns, palette, width),
    paragraph(advice, 2, width).map(palette.warning),
    [...title.map(palette.heading), ...unchangedLines(unchanged, palette, width)],
    ...distributions.map((column) => tableLines([column], palette, width)),
    ...curves.map((curve) => curveLines(curve, palette, width)),
    mergeWarnings(listWarnings(results)).flatMap((text) =>
      hangingIndent('! ', escapeLine(text), 2, width).map(palette.warning),
    ),
    [legend, ...definitions]
      .filter(Boolean)
      .flatMap((text) => hangingIndent('- ', escapeLine(text), 2, width).map(palette.dim)),
  ];
  return [
    ...paragraph(question, 0, width).map(palette.heading),
    ...paragraph(methodText(results), 2, width).map(palette.dim),
    ...sections.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])),
    ...comparisonLines(results, palette, width),
    ...brokenLines(results.cells(), palette, width),
  ];
}

/** A warning that begins with a measure, or quotes such a warning of a run. */
const ABOUT_MEASURE = /^(?:(.+?)( in [\d,]+ of .+?)\. With .*?seed \d+: )?("[^"]+")(.*)$/;

/** Warnings that say the same of several measures become one. */
export function mergeWarnings(texts: readonly string[]): readonly string[] {
  const parsed = texts.map((text) => {
    const [, kind, where, name, rest = text] = ABOUT_MEASURE.exec(text) ?? [];
    return { text, where, name, key: kind ? kind + rest.replace(/"[^"]*"|\d[\d.,]*/g, '') : rest };
  });
  return Array.from(groupBy(parsed, ({ key }) => key).values(), ([first, ...others]) => {
    const names = others.flatMap(({ name, where }) => (where === first.where ? (name ?? []) : name + where));
    return names.length === 0 ? first.text : `${first.text} Likewise ${names.join(', ')}.`;
  });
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
  return ['', `  ${palette.bad(heading)}`, ...runs.flatMap((line) => paragraph(line, 4, width))];
}
