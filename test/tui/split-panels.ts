import type { ViewModel } from '../../player/view-model/view-model.ts';
import { sumOf } from '../../sim/base/collections.ts';
import { arrangePanels } from '../../tui/layout/layout.ts';
import type { Column } from '../../tui/layout/lists.ts';
import type { Ui } from '../../tui/model/ui.ts';
import type { DashboardHarness } from '../support/ui/dashboard.ts';

/** The rows of each panel on the screen, with its heading apart. */
export function splitPanels(screen: readonly string[], ui: Ui, view: ViewModel) {
  const { headerRows, columns, bottom = [] } = arrangePanels(ui.size, ui, view);
  const below = headerRows + sumOf(columns[0].panels, ({ rows }) => rows);
  return [...splitColumns(screen, columns, headerRows), ...splitColumns(screen, bottom, below)];
}

/** The same for the screen of a dashboard. */
export function listPanels({ screen, dashboard, session }: DashboardHarness) {
  return splitPanels(screen().split('\n'), dashboard.ui, session.getSnapshot().view);
}

function splitColumns(screen: readonly string[], columns: readonly Column[], firstRow: number) {
  return columns.flatMap(({ width, panels }, index) => {
    const left = index === 0 ? 0 : columns[0].width + 1;
    let top = firstRow;
    return panels.map(({ name, rows, sceneRows, hasHeading, isPane }) => {
      top += rows;
      const own = screen.slice(top - rows, top).map((row) => row.slice(left, left + width));
      const [heading, ...lines] = hasHeading === false ? ['', ...own] : own;
      return { name, heading, lines, size: { columns: width, rows: lines.length, sceneRows, hasHeading, isPane } };
    });
  });
}
