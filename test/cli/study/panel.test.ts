import { expect, test } from 'vitest';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { panelLines, runsText } from '../../../cli/study/panel.ts';
import { buildPanels, type Panel } from '../../../sim/study/panels.ts';
import type { Estimate } from '../../../sim/study/statistics.ts';
import { resultsOf } from '../../support/sim/study-results.ts';

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});
const [USUAL] = buildPanels(
  resultsOf('vary: { nodes: [8] }\nrepeat: 1\nmeasure: time-outs', () => ({ values: { 'time-outs': 1 } })),
);

type Figure = readonly [low: number, mean: number, high: number] | null;

function panelOf(figures: readonly Figure[], parts: Partial<Panel> = {}): Panel {
  const [row] = USUAL.rows;
  const rows = figures.map((figure, cell) => ({
    ...row,
    cell,
    levels: [{ label: `${cell}`, number: cell, edits: [] }],
    estimate:
      figure &&
      ({
        ...row.estimate,
        low: figure[0],
        mean: figure[1],
        high: figure[2],
        p50: figure[1],
        p50Interval: [figure[0], figure[2]],
      } as Estimate),
  }));
  return { ...USUAL, rows, ...parts };
}

test('a table draws each interval on the axis of all, and what has no end beyond it', () => {
  const panel = panelOf([[10, 14, 18], [16, 19, Infinity], null], { scale: { ...USUAL.scale, isMedian: true } });
  expect(panelLines(panel, palette, 55).join('\n')).toMatchInlineSnapshot(`
    "time-outs (contacts), median
      nodes  runs
      0         1   14.0 [10.0, 18.0]  ├───────●────────┤
      1         1  19.0 [16.0, never]               ├─────●
      2         0                   –"
  `);
});

test('runs are counted without those that did not end', () => {
  const estimates = [null, { all: 5, unended: 0 }, { all: 5, unended: 1 }] as (Estimate | null)[];
  expect(estimates.map(runsText)).toEqual(['0', '5', '4 of 5']);
});
