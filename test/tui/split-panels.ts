import type { ViewModel } from '../../session/view/view-model.ts';
import type { Ui } from '../../tui/model/ui.ts';
import { arrangePanels } from '../../tui/screen/layout.ts';

/** The rows of each panel on the screen, with its heading apart. */
export function splitPanels(screen: readonly string[], ui: Ui, view: ViewModel) {
  const { headerRows, columns } = arrangePanels(ui.size, ui, view);
  return columns.flatMap(({ width, panels }, index) => {
    const left = index === 0 ? 0 : columns[0].width + 1;
    let top = headerRows;
    return panels.map(({ name, rows, sceneRows }) => {
      top += rows;
      const [heading, ...lines] = screen.slice(top - rows, top).map((row) => row.slice(left, left + width));
      return { name, heading, lines, size: { columns: width, rows: rows - 1, sceneRows } };
    });
  });
}
