/** Compares a study's results with published values. */

import type { Palette } from '../../../cli/shell/terminal.ts';
import { hangingIndent, paragraph } from '../../../cli/text/layout.ts';
import { type Comparison, compareWithPublished, lacksInterval } from '../comparison.ts';
import { bandText, chooseScales, intervalText, numberText, type Scale } from '../format.ts';
import type { Results } from '../results.ts';

/** The source, and each result outside its band. Empty for a study without published values. */
export function comparisonLines(results: Results, palette: Palette, width: number): readonly string[] {
  const { source } = results.study;
  const comparisons = compareWithPublished(results);
  if (comparisons.length === 0) return [];
  const scales = chooseScales(results);
  const outside = comparisons.filter(({ agreement }) => agreement === 'outside');
  const inconclusive = comparisons.filter(({ agreement }) => agreement === 'inconclusive');
  const isGood = inconclusive.length === 0 && comparisons.some(({ agreement }) => agreement !== null);
  return [
    ...paragraph(`○ published${source === null ? '' : `: ${source}`}`, 2, width).map(palette.dim),
    ...paragraph(verdictText(comparisons), 2, width).map(
      outside.length > 0 ? palette.bad : isGood ? palette.good : palette.warning,
    ),
    ...[...outside, ...inconclusive].flatMap((each) =>
      hangingIndent('- ', outsideText(each, results, scales[each.measure]), 4, width),
    ),
  ];
}

/** `17 of 18 figures are as published.` */
export function verdictText(comparisons: readonly Comparison[]): string {
  const judged = comparisons.filter(({ agreement }) => agreement !== null);
  const same = judged.filter(({ agreement }) => agreement === 'within');
  const open = judged.filter(({ agreement }) => agreement === 'inconclusive').length;
  if (judged.length === 0) return 'The study gives no tolerance bands for the published values.';
  if (open > 0) {
    const counts = `${same.length} within, ${open} inconclusive, ${judged.length - same.length - open} outside`;
    const censoring = judged.some(isCensored) ? ', or if some runs ended before the event' : '';
    const rareFault = judged.some(hasRareFault) ? ', or if a fault was too rare for an interval' : '';
    return `Tolerance bands: ${counts}. A result is inconclusive if its mean is outside the band, but its confidence interval overlaps it${censoring}${rareFault}:`;
  }
  if (judged.length === 1)
    return same.length === 1 ? 'The result is within its tolerance band.' : 'The result is outside its tolerance band:';
  if (same.length === judged.length) return `All ${same.length} results are within their tolerance bands.`;
  return `${same.length} of ${judged.length} results are within their tolerance bands. Outside:`;
}

const isCensored = ({ result, measure }: Comparison) => (result.estimates[measure]?.unended ?? 0) > 0;

function hasRareFault({ result, measure }: Comparison): boolean {
  const estimate = result.estimates[measure];
  return estimate !== null && lacksInterval(estimate);
}

function outsideText({ result, measure, published, agreement }: Comparison, { study }: Results, scale: Scale): string {
  const ours = intervalText(result.estimates[measure], scale);
  return `${study.measures[measure].name}, ${result.cell.name}: ${ours}, published ${numberText(published.value, scale)}, band ${bandText(published, scale)}${agreement === 'inconclusive' ? ' (inconclusive)' : ''}`;
}
