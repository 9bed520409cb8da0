/** Two measures against each other, such as correct lookups against traffic: what each setting gains, and what it costs. */
import type { Panel } from './panels.ts';
import type { Study } from './study.ts';

/** As a panel, it is its vertical measure under another name. Both measures have a row for each cell. */
export interface TradeOff extends Panel {
  readonly vertical: Panel;
  readonly horizontal: Panel;
}

/** The number of pairs grows with the square of this. */
const MAX_MEASURES = 3;

export const isTradeOff = (panel: Panel): panel is TradeOff => 'horizontal' in panel;

/** Each pair of the first measures, with the earlier one on the vertical axis. A single cell has nothing to compare. */
export function buildTradeOffs(panels: readonly Panel[], { cells, measures }: Study): readonly TradeOff[] {
  if (cells.length < 2) return [];
  // The panel of a distribution has several values for each cell.
  const paired = panels
    .filter((panel) => measures.some(({ name }) => name === panel.name))
    .slice(0, MAX_MEASURES)
    .map(withoutPublished);
  return paired.flatMap((vertical, index) =>
    paired.slice(index + 1).map((horizontal) => ({
      ...vertical,
      name: `${vertical.name} against ${horizontal.name}`,
      vertical,
      horizontal,
    })),
  );
}

/** The plot of each measure has its published values. */
function withoutPublished(panel: Panel): Panel {
  return { ...panel, rows: panel.rows.map((row) => ({ ...row, published: null })) };
}
