/** The text that Page Down and Page Up turn, by the same layout that draws it. */
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { measurePanel } from '../layout/layout.ts';
import type { Reading } from '../model/environment.ts';
import { scrollOf, type Ui } from '../model/ui.ts';
import { listCardLines, turnsCard } from './node.tsx';
import { listExplanationLines } from './why.tsx';

/** An open explanation, or else what the selected node knows. */
export function findReading(ui: Ui, view: ViewModel): Reading | null {
  if (ui.explanation === null && !turnsCard(ui, view)) return null;
  const [panel, listLines] = ui.explanation === null ? ['node', listCardLines] : ['why', listExplanationLines];
  const size = measurePanel(panel, ui, view);
  if (size === null) return null;
  const below = listLines({ ui, view, size }).length - scrollOf(ui, panel) - size.rows;
  return { panel, rows: size.rows, below: Math.max(0, below) };
}
