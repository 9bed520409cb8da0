/** Paints the layout of a scene with characters and Braille dots. */

import { placeFlights } from '../../session/picture/messages.ts';
import { isRoster } from '../../session/picture/roster.ts';
import {
  along,
  type Curve,
  distance,
  heading,
  type PlacedText,
  type Point,
  type SceneLayout,
} from '../../session/picture/scene-layout.ts';
import type { ShownStep } from '../../session/picture/steps.ts';
import type { Flight, ViewModel } from '../../session/view/view-model.ts';
import { Canvas } from '../screen/canvas.ts';
import { ACCENT, BAD, bold, FAINT, inverted, MESSAGE, MUTED, type Style, WARN } from '../screen/style.ts';
import { Surface } from '../screen/surface.ts';
import { clip, widthOf } from '../screen/width.ts';
import { CELL_GLYPHS, FENCED, groupStyle, nodeGlyph, nodeStyle, TONE_STYLES, toSpans, WALL } from './glyphs.ts';
import { paintGrid } from './grid.ts';
import { joinLabel, styleStep } from './steps.ts';

/** One dot in `every` is drawn. In a cell that lines share, the highest rank gives the colour. */
const STROKES = {
  normal: { style: FAINT, rank: 0, every: 1 },
  known: { style: MUTED, rank: 1, every: 2 },
  wrong: { style: BAD, rank: 4, every: 3 },
  sent: { style: ACCENT, rank: 5, every: 3 },
  arrived: { style: ACCENT, rank: 5, every: 1 },
  lost: { style: BAD, rank: 5, every: 2 },
  misleading: { style: BAD, rank: 6, every: 1 },
  duplicate: { style: WARN, rank: 4, every: 2 },
  series: { style: MUTED, rank: 2, every: 1 },
  set: { style: MUTED, rank: 2, every: 1 },
  response: { style: MUTED, rank: 3, every: 3 },
  leader: { style: MUTED, rank: 2, every: 1 },
  route: { style: FAINT, rank: 1, every: 3 },
  blocked: { style: WARN, rank: 4, every: 2 },
  'one-way': { style: WARN, rank: 4, every: 2 },
};
const [MESSAGE_RANK, NODE_RANK] = [2, 3];
const MAX_MESSAGES = 80;
/** Among more nodes, messages are background traffic, which must not hide the followed request. */
const MAX_NODES_FOR_BRIGHT_MESSAGES = 20;

/** @param message the selected one. */
export function paint(layout: SceneLayout, view: ViewModel, message: number | null): Surface {
  const { losses, held, scene, nowUs } = view;
  // Between the nodes of a roster, other messages would be a smudge.
  const isQuiet = isRoster(scene);
  const isShown = ({ sequence }: Flight) =>
    sequence === message || scene.steps?.some((step) => step.sequence === sequence);
  const flights = placeFlights(isQuiet ? view.flights.filter(isShown) : view.flights, scene, nowUs, layout);
  const surface = new Surface({ columns: layout.viewport.width, rows: layout.viewport.height / 2 });
  const put = ({ x, y }: Point, glyph: string, style: Style) => surface.put(x, Math.floor(y / 2), glyph, style);
  const write = (text: PlacedText, spans = toSpans(text.words)) =>
    surface.spans(Math.round(layout.boxOf(text).left), Math.floor(text.y / 2), spans);
  const drawAlong = ({ from, to }: { from: number; to: number }, share: number, draw: (at: Point) => void) => {
    const route = layout.route(from, to);
    if (route !== null) draw(along(route, share));
  };
  const canvas = drawDots(layout);
  for (const { x, y } of held === null ? flights.slice(0, MAX_MESSAGES) : [])
    if (layout.nodes.length > MAX_NODES_FOR_BRIGHT_MESSAGES) canvas.dot(2 * x, 2 * y, FAINT);
    else canvas.line(2 * x, 2 * y, 2 * x + 1, 2 * y, MESSAGE, MESSAGE_RANK);
  canvas.drawOn(surface);
  for (const { curve, kind } of layout.lines)
    if (kind === 'wall') for (const at of cellsAlong(curve)) put(at, WALL, WARN);
  for (const cell of layout.cells) put(cell, CELL_GLYPHS[cell.kind], TONE_STYLES[cell.tone]);
  paintGrid(layout, surface);
  for (const placed of flights) {
    const { flight, message: labelled, label } = placed;
    const style = flight.isFollowed ? ACCENT : labelled?.group === undefined ? MESSAGE : groupStyle(labelled.group);
    if (labelled !== undefined && (held === null || flight.isFollowed)) {
      put(placed, arrowhead(placed.direction, labelled.isReply), bold(style));
      if (label !== null) write(label, [[labelled.label, style]]);
    } else if (flight.isFollowed || isQuiet) put(placed, '•', bold(style));
  }
  for (const { curve, kind } of layout.strokes) {
    const [, from, to] = curve;
    if (kind === 'lost') put(to, '×', bold(BAD));
    else if (kind !== 'wall' && ['arrived', 'response', 'misleading', 'one-way', 'duplicate'].includes(kind))
      put(to, arrowhead({ x: to.x - from.x, y: to.y - from.y }, kind === 'duplicate'), STROKES[kind].style);
  }
  for (const loss of held === null && !isQuiet ? losses : [])
    drawAlong(loss, loss.isOnTheWay ? 0.5 : 0.85, (at) => put(at, '×', bold(WARN)));
  // Important nodes are painted last, and so on top. Processes cover keys.
  for (const placed of layout.nodes.toSorted(
    (a, b) =>
      a.node.weight - b.node.weight ||
      Number(layout.fenced.has(a)) - Number(layout.fenced.has(b)) ||
      a.node.label.length - b.node.label.length,
  )) {
    const { node, size, x, y } = placed;
    if (layout.fenced.has(placed) && node.state === 'up') put(placed, FENCED, node.tone === 'followed' ? ACCENT : WARN);
    else if (size >= 0.5) surface.text(Math.floor(x), Math.floor(y / 2), nodeGlyph(node), nodeStyle(node));
    if (node.waits !== undefined) put({ x: x - 1, y }, '○◔◑◕◕'[Math.floor(4 * node.waits)], WARN);
  }
  for (const text of layout.texts) write(text);
  for (const step of scene.form === 'ring' || isQuiet
    ? (scene.steps ?? []).filter(({ fate }) => fate === 'sent').slice(-2)
    : []) {
    const at = flights.find(({ flight }) => flight.sequence === step.sequence) ?? layout.findNode(step.from);
    if (at !== undefined) labelStep(step, { x: Math.floor(at.x), y: Math.floor(at.y / 2) }, surface);
  }
  for (const placed of flights) if (placed.flight.sequence === message) put(placed, '◈', bold(ACCENT));
  return surface;
}

/** Writes the longest words of a step that have room near its cell. They cover only dots, as few as possible. */
function labelStep(step: ShownStep, { x, y }: Point, surface: Surface): void {
  for (const words of step.words) {
    const text = ` ${joinLabel(String(step.number), clip(words, 24))} `;
    const width = widthOf(text);
    let best = { left: 0, row: 0, cost: Infinity };
    for (let row = y - 2; row <= y + 2; row++)
      for (let left = x - width; left <= x + 1; left++) {
        let cost = 3 * Math.abs(row - y) + Math.abs(left + width / 2 - x) / 4;
        for (let i = 0; i < width && cost < best.cost; i++) cost += rateCovering(surface.at(left + i, row));
        if (cost < best.cost) best = { left, row, cost };
      }
    if (best.cost < Infinity) return void surface.text(best.left, best.row, text, inverted(bold(styleStep(step))));
  }
}

const rateCovering = (cell: string) => (cell === ' ' ? 0 : cell >= '\u2800' && cell <= '\u28ff' ? 1 : Infinity);

/** Draws the curves, and the nodes that are smaller than a cell. A layout unit is two dots. */
function drawDots({ viewport, ring, lines, nodes: placedNodes }: SceneLayout): Canvas {
  const canvas = new Canvas(viewport.width, viewport.height / 2);
  const trace = (length: number, at: (share: number) => Point, { style, rank, every }: typeof STROKES.normal) => {
    const dots = Math.ceil(2 * length);
    for (let dot = 0; dot <= dots; dot += every) {
      const { x, y } = at(dot / dots);
      canvas.dot(2 * x + 0.01, 2 * y + 0.01, style, rank);
    }
  };
  if (ring !== null) {
    const { x, y, radius } = ring;
    trace(
      2 * Math.PI * radius,
      (turn) => ({ x: x + radius * heading(turn).x, y: y + radius * heading(turn).y }),
      STROKES.normal,
    );
  }
  for (const { curve, kind, tone } of lines)
    if (kind !== 'wall')
      trace(
        distance(curve[0], curve[1]) + distance(curve[1], curve[2]),
        (share) => along(curve, share),
        tone === undefined ? STROKES[kind] : { ...STROKES[kind], style: TONE_STYLES[tone] },
      );
  for (const { x, y, size, node } of placedNodes)
    if (size < 0.5)
      for (const row of [2 * y, 2 * y + 1]) canvas.line(2 * x, row, 2 * x + 1, row, TONE_STYLES[node.tone], NODE_RANK);
  return canvas;
}

/** A point in each row or column that a straight line passes. */
function cellsAlong(curve: Curve): readonly Point[] {
  const [from, , to] = curve;
  const steps = Math.ceil(Math.max(1, Math.abs(to.x - from.x), Math.abs(to.y - from.y) / 2));
  return Array.from({ length: steps }, (_, step) => along(curve, (step + 0.5) / steps));
}

function arrowhead({ x, y }: Point, isHollow = false): string {
  return (isHollow ? '▷◁▽△' : '▶◀▼▲')[Math.abs(x) > Math.abs(y) ? Number(x < 0) : 2 + Number(y <= 0)];
}
