/** A chart of several curves inside the picture, so that an exported picture has it too. */
import { formatDuration } from '../../sim/base/time.ts';
import type { SceneCurves } from '../../sim/index.ts';
import { type Box, straight } from './geometry.ts';
import type { SceneLayout } from './scene-layout.ts';

/** In a narrower area, the axis and the zoom buttons would leave no room for the curves. */
const MIN_WEB_WIDTH_FOR_BOTH = 60;

/** The areas of the nodes and of the chart: one above the other, or side by side if it is flat. */
export function splitForCurves(
  whole: Box,
  isTerminal: boolean,
  hasTitle: boolean,
): readonly [nodes: Box, chart: Box | null] {
  const [width, height] = [whole.right - whole.left, whole.bottom - whole.top];
  if (height < 20) return [whole, null];
  if (width > 2 * height || (!isTerminal && width > 1.4 * height)) {
    if (!isTerminal && width < MIN_WEB_WIDTH_FOR_BOTH) return [whole, null];
    const x = Math.round(whole.left + 0.6 * width);
    return [
      { ...whole, right: x - 1 },
      { ...whole, left: x + 1, top: whole.top + (hasTitle ? 0 : 2) },
    ];
  }
  const y = 2 * Math.round((whole.bottom - 0.34 * height) / 2);
  return [
    { ...whole, bottom: y - Number(!isTerminal) },
    { ...whole, top: y },
  ];
}

export function drawCurves(curves: SceneCurves, area: Box, layout: SceneLayout): void {
  const { title, series, most, nowUs, endUs } = curves;
  const left = area.left + String(most).length + 1;
  // The web UI has its zoom buttons in this corner.
  const right = area.right - (layout.viewport.isTerminal ? 2 : 10);
  const [top, bottom] = [area.top + (title === undefined ? 1 : 3), area.bottom - 2.5];
  if (title !== undefined) layout.write({ words: [[title, 'plain']], x: area.left, y: area.top + 1, align: 0 });
  const place = (us: number, count: number) => ({
    x: left + ((right - left) * us) / endUs,
    y: bottom - ((bottom - top) * count) / Math.max(1, most),
  });
  for (const count of [0, most]) {
    layout.strokes.push({ curve: straight(place(0, count), place(endUs, count)), kind: 'route' });
    layout.write({ words: [[String(count), 'quiet']], x: left - 1, y: place(0, count).y, align: 1 });
  }
  layout.write({ words: [['0s', 'quiet']], x: left, y: area.bottom - 1, align: 0 });
  layout.write({ words: [[formatDuration(endUs), 'quiet']], x: right, y: area.bottom - 1, align: 1 });
  for (const { symbol, tone, counts } of series) {
    const points = counts.map((count, index) => place((nowUs * index) / Math.max(1, counts.length - 1), count));
    for (const [index, point] of points.slice(1).entries())
      layout.strokes.push({ curve: straight(points[index], point), kind: 'series', tone });
    const { x, y } = place(nowUs, counts.at(-1) ?? 0);
    layout.write({ words: [[symbol, tone]], x: x + 1, y, align: 0 });
  }
}
