/** What stands below a drawing: the indexes, a list, or the tree and the curve of a spreading update. */
import { isRoster } from '../../player/coordinates/roster.ts';
import type { ViewModel } from '../../player/view-model/view-model.ts';
import { formatDuration, type RichText, type SceneCurve } from '../../sim/index.ts';
import { fitGroups, ruleSpans } from '../screen/spans.ts';
import { ACCENT, MUTED, PLAIN, type Span } from '../screen/style.ts';
import { type Size, Surface } from '../screen/surface.ts';
import { toSpans } from './glyphs.ts';
import { drawIndexes } from './indexes.ts';
import { drawTree } from './spread-tree.ts';

const CHART_COLUMNS = 22;
/** What stands below the scene must not hide a part of so small a system. */
const MAX_NODES_SHOWN_WHOLE = 12;

/** The height does not depend on the content, so that the scene stays in its place. */
export function supplementRows(scene: ViewModel['scene'], rows: number): number {
  const { marks, indexes, tree, curve, list, stepsBack } = scene;
  const isSmall = marks.length <= MAX_NODES_SHOWN_WHOLE;
  if (rows < 12 || (isRoster(scene) && tree !== undefined)) return 0;
  if (indexes !== undefined) return Math.floor(rows * (stepsBack && rows < 24 ? 0.3 : 0.4));
  if (tree === undefined && curve === undefined)
    return list === undefined ? 0 : Math.floor(rows * (rows < 24 ? 0.18 : 0.25));
  // A matrix needs three rows besides those of its nodes, and two for each side of a partition.
  const needed = marks.length + 3 + 2 * (scene.split?.regions.length ?? 0);
  const left = Math.min(11, Math.floor(rows * 0.45), isSmall ? rows - needed : Infinity);
  return left < 4 ? 0 : left;
}

export function drawSupplement(view: ViewModel, size: Size): Surface {
  const { indexes, tree, curve, list = [] } = view.scene;
  if (indexes !== undefined) return drawIndexes(indexes, view.texts, size);
  return tree === undefined && curve === undefined ? drawList(list, size) : drawSpread(view, size);
}

/** The first line is the heading. */
function drawList([heading = [], ...lines]: readonly RichText[], size: Size): Surface {
  const surface = new Surface(size);
  const omitted = lines.length - size.rows + 1;
  surface.spans(0, 0, ruleSpans([...toSpans(heading), [omitted > 0 ? ` (${omitted} more)` : '', MUTED]], size.columns));
  for (const [row, words] of lines.slice(0, size.rows - 1).entries()) surface.spans(1, row + 1, toSpans(words));
  return surface;
}

/** The tree of an update, its curve beside it, and its times below them. */
function drawSpread({ scene: { tree, curve, list = [] }, texts }: ViewModel, size: Size): Surface {
  const surface = new Surface(size);
  const hasChart = curve !== undefined && (size.columns >= 70 || tree === undefined);
  const columns = size.columns - (hasChart ? CHART_COLUMNS + 1 : 0);
  const rows = size.rows - (size.rows >= 10 ? 2 : 1);
  if (tree !== undefined) {
    const heading: Span[] = [
      ['Spread tree', PLAIN],
      [' who got it from whom', MUTED],
    ];
    surface.spans(0, 0, ruleSpans(heading, columns));
    surface.blit(drawTree(tree, texts, { columns: columns - 2, rows }), 1, 1);
  }
  if (hasChart) {
    surface.spans(columns, 0, ruleSpans([['Nodes reached', PLAIN]], CHART_COLUMNS + 1));
    surface.blit(drawChart(curve, { columns: CHART_COLUMNS - 1, rows }), columns + 1, 1);
  }
  surface.spans(1, rows + 1, fitGroups(list.map(toSpans), size.columns - 1));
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
