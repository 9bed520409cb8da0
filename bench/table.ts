/** Prints the results of a row: a line for each metric, and a column for each contender. */
import { compareMetric, medianMetric, type Series } from './compare.ts';

const NAME_WIDTH = 24;
const VALUE_WIDTH = 13;
const RATIO_WIDTH = 24;

/** The first series is that of this tree. Each other one is followed by the ratio to it. */
export function formatTable([own, ...others]: readonly Series[]): readonly string[] {
  const head = [own.name, ...others.flatMap(({ name }) => [name, 'ratio (min to max)'])];
  const lines = Object.keys(own.samples[0].metrics).map((metric) => {
    const format = (series: Series) => formatValue(medianMetric(series, metric));
    const cells = others.flatMap((other) =>
      metric in other.samples[0].metrics ? [format(other), formatRatio(own, other, metric)] : ['', ''],
    );
    return formatLine(metric, [format(own), ...cells]);
  });
  return [formatLine('', head), ...lines];
}

function formatLine(name: string, cells: readonly string[]): string {
  const padded = cells.map((cell, i) => cell.padStart(i > 0 && i % 2 === 0 ? RATIO_WIDTH : VALUE_WIDTH));
  return `  ${name.padEnd(NAME_WIDTH)}${padded.join('')}`.trimEnd();
}

function formatValue(value: number): string {
  return value >= 100 ? Math.round(value).toLocaleString('en') : value.toFixed(value >= 10 ? 1 : 2);
}

function formatRatio(own: Series, other: Series, metric: string): string {
  const { median, min, max } = compareMetric(own, other, metric);
  return `${median.toFixed(2)} (${min.toFixed(2)} to ${max.toFixed(2)})`;
}
