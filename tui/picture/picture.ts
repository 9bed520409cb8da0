/** The picture of any system: its scene, a sidebar, the route of the request, and the legend. */

import { arrangeScene } from '../../session/picture/arrange.ts';
import { buildLegend } from '../../session/picture/legend.ts';
import type { ViewModel } from '../../session/view/view-model.ts';
import { formatDuration, type RichText, type SceneCurve } from '../../sim/index.ts';
import type { Ui } from '../model/ui.ts';
import { ACCENT, MUTED, type Span } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { pad, widthOf } from '../screen/width.ts';
import { legendSpan, toSpans } from './glyphs.ts';
import { paint } from './paint.ts';

export function drawPicture(view: ViewModel, { selected, marked, message, large }: Ui, size: Size): Surface {
  const { scene } = view;
  const { curve, list = [], card = [] } = scene;
  const { columns } = size;
  const rows = Math.max(0, size.rows - 2);
  const beside = sidebarWidth(view, columns, large);
  const below = beside === 0 && curve === undefined && list.length > 0 && rows >= 12 ? Math.floor(rows / 4) : 0;
  const nodes = scene.marks.map((node) => {
    const prefix = node.process === selected ? '▸' : marked.includes(node.process ?? -1) ? '◆' : '';
    return prefix === '' ? node : { ...node, label: prefix + node.label, weight: 4 };
  });
  const layout = arrangeScene(
    { ...scene, marks: nodes },
    { width: columns - beside, height: 2 * (rows - below), isGrid: true, widthOf },
  );
  const surface = new Surface(size);
  surface.blit(paint(layout, view, message), 0, 0);
  const names = Math.min(14, Math.max(0, ...card.map(([name]) => widthOf(name))));
  const lines = [...list, ...card.map(([name, words]): RichText => [[`${pad(name, names)} `, 'quiet'], ...words])];
  const chart = curve === undefined ? 0 : Math.max(0, Math.min(12, rows - list.length));
  if (curve !== undefined)
    surface.blit(drawChart(curve, { columns: beside - 1, rows: chart }), columns - beside + 1, 0);
  surface.blit(drawList(lines, { columns: beside - 1, rows: rows - chart }), columns - beside + 1, chart);
  surface.blit(drawList(lines, { columns: columns - 1, rows: below }), 1, rows - below);
  surface.spans(1, rows, toSpans(scene.detail));
  surface.spans(
    1,
    rows + 1,
    buildLegend(scene).flatMap((entry): Span[] => [legendSpan(entry), [` ${entry.word}  `, MUTED]]),
  );
  return surface;
}

/** The sidebar shows the scene's curve, list or card. 0 if there is no space for it. */
function sidebarWidth({ scene: { form, curve, list, card } }: ViewModel, columns: number, isLarge: boolean): number {
  if (curve !== undefined) return columns < 44 ? 0 : Math.max(16, columns >> 2);
  if (list !== undefined) return columns < 104 ? 0 : 42;
  return card === undefined || isLarge || columns < (form === 'lanes' ? 104 : 64) ? 0 : 30;
}

function drawList(lines: readonly RichText[], size: Size): Surface {
  const surface = new Surface(size);
  const hidden = lines.length - size.rows + 1;
  const shown: readonly RichText[] =
    hidden > 1 && size.rows > 4 ? [...lines.slice(0, -hidden), [[`+${hidden} more`, 'quiet']]] : lines;
  for (const [row, words] of shown.entries()) surface.spans(0, row, toSpans(words));
  return surface;
}

function drawChart({ steps, most: limit, nowUs, endUs }: SceneCurve, size: Size): Surface {
  const surface = new Surface(size);
  const left = String(limit).length + 1;
  const [columns, rows] = [size.columns - left, size.rows - 1];
  for (let column = 0; column < columns && (endUs * column) / columns <= nowUs; column++) {
    const count = steps.findLast(({ us }) => us <= (endUs * column) / columns)?.count ?? 0;
    const eighths = Math.round((8 * rows * count) / Math.max(1, limit));
    for (let row = 0; 8 * row < eighths; row++)
      surface.put(left + column, rows - 1 - row, ' ▁▂▃▄▅▆▇█'[Math.min(8, eighths - 8 * row)], ACCENT);
  }
  surface.text(0, 0, String(limit), MUTED);
  surface.text(left - 2, rows - 1, '0', MUTED);
  surface.text(left, rows, '0s', MUTED);
  surface.textEndingAt(size.columns, rows, formatDuration(endUs), MUTED);
  return surface;
}
