/**
 * A plot as a standalone SVG file for a paper, with its own colours, a legend, and common fonts.
 * Its series also differ in shape, for colour-blind readers.
 */
import * as Plot from '@observablehq/plot';
import { escapeHtml, escapeLine } from '../../../sim/base/escape.ts';
import { buildCurves, isCurve } from '../curves.ts';
import { heading } from '../format.ts';
import { buildPanels, type Panel } from '../panels.ts';
import type { Results } from '../results.ts';
import { buildTradeOffs, isTradeOff } from '../trade-offs.ts';
import { CHARACTER, LEGEND_LINE, type PlotStyle, renderFigure, type Series, seriesName } from './figure.ts';
import { hasPoints, renderTradeOff } from './trade-off-figure.ts';

/** The colours of Okabe and Ito, which almost everybody can tell apart. */
const COLOURS = ['#0072b2', '#d55e00', '#009e73', '#cc79a7', '#e69f00', '#56b4e9'];
const SYMBOLS = ['circle', 'square', 'triangle', 'star', 'cross', 'wye'] as const;
const INK = '#222222';
const ATTRIBUTES = {
  xmlns: 'http://www.w3.org/2000/svg',
  'font-family': 'Helvetica, Arial, sans-serif',
  'font-size': '13',
};

/** All plots that a study may draw. */
export function listPossiblePlots(results: Results): readonly Panel[] {
  const panels = buildPanels(results);
  return [...buildCurves(results), ...panels, ...buildTradeOffs(panels, results.study)];
}

/** The plots of a study. A measure without any value has none, and a warning says why. */
export function listPlots(results: Results): readonly Panel[] {
  return listPossiblePlots(results).filter((plot) =>
    isTradeOff(plot) ? hasPoints(plot) : plot.rows.some(({ estimate }) => estimate),
  );
}

/** @param links the URL of a run for each cell. */
export function renderPlot(panel: Panel, style: PlotStyle, links: readonly string[] = []): string {
  return isTradeOff(panel) ? renderTradeOff(panel, style, links) : renderFigure(panel, style, links);
}

/** `plot-lookups-latency-p99.svg`. */
export function plotName({ name }: Panel): string {
  return `plot-${name.replace(/[^\p{L}\p{N}]+/gu, '-')}.svg`;
}

export function plotFile(panel: Panel): string {
  const title = `<title>${escapeHtml(escapeLine(panel.name))}</title>`;
  const paper = '<rect width="100%" height="100%" fill="white" />';
  return `${renderPlot(panel, paperStyle(panel))
    .replace('>', () => `>${title}${paper}`)
    .replaceAll('currentColor', INK)}\n`;
}

/** It is small, so that its text is still legible in one column of a paper. */
export function paperStyle(panel: Panel): PlotStyle {
  const legendWidth = panel.rows.reduce((most, row) => Math.max(most, seriesName(row, panel).length), 0) * CHARACTER;
  const title = { labelAnchor: 'center', labelArrow: 'none' } as const;
  const levels = panel.factors[panel.x]?.levels ?? [];
  const names = levels.some(({ number }) => number === null) ? levels : [];
  const namesWidth = names.length * Math.max(0, ...names.map(({ label }) => label.length + 1)) * CHARACTER;
  const measureTitle = ({ name, scale }: Panel) => heading(name, scale).length * CHARACTER + 60;
  // The labels of a trade-off's points need room.
  const [plotWidth, height] = isTradeOff(panel)
    ? [Math.max(560, measureTitle(panel.horizontal)), Math.max(380, measureTitle(panel.vertical))]
    : [Math.max(isCurve(panel) ? 640 : 500, namesWidth + 140), Math.max(310, measureTitle(panel))];
  return {
    attributes: ATTRIBUTES,
    options: {
      ...{ width: plotWidth + legendWidth, height, inset: 12 },
      ...{ marginTop: 24, marginLeft: 70, marginRight: 45 + legendWidth, marginBottom: 50 },
    },
    x: { ...title, labelOffset: 42 },
    y: { ...title, labelOffset: 60 },
    colours: COLOURS,
    symbols: SYMBOLS,
    legend: (series) => series.filter(({ name }) => name !== '').flatMap(legendEntry),
  };
}

function legendEntry({ name, colour, symbol }: Series, index: number): readonly Plot.Markish[] {
  const position = { frameAnchor: 'top-right', dy: index * LEGEND_LINE + 8 } as const;
  return [
    Plot.dot([name], { ...position, dx: 24, r: 5, symbol, fill: colour }),
    Plot.text([name], { ...position, dx: 36, textAnchor: 'start', lineAnchor: 'middle' }),
  ];
}
