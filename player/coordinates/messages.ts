/** Where the messages in flight are at a moment, and where their labels have room. */
import { stallText } from '../../sim/steps/text.ts';
import type { ShownMessage } from '../scene/scene-parts.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import type { Flight } from '../view-model/view-model.ts';
import { distanceToBox, overlaps, widen } from './collisions.ts';
import { along, type Box, distance, type Point } from './geometry.ts';
import type { PlacedText, SceneLayout } from './scene-layout.ts';

export interface PlacedFlight extends Point {
  readonly flight: Flight;
  /** Of length 1. */
  readonly direction: Point;
  /** Undefined if the scene has no label for it. */
  readonly message: ShownMessage | undefined;
  readonly label: PlacedText | null;
}

/** The radius of a labelled message. */
export const MESSAGE_RADIUS = 0.8;
const MAX_LABELS = 16;

/** @param nowUs may lie between two frames. */
export function placeFlights(
  flights: readonly Flight[],
  { messages = [] }: ShownScene,
  nowUs: number,
  layout: SceneLayout,
): readonly PlacedFlight[] {
  const bySequence = new Map(messages.map((message) => [message.sequence, message]));
  for (const { sequence, from, to, transfer } of flights)
    if (transfer?.isStalled) bySequence.set(sequence, { sequence, from, to, label: stallText(transfer) });
  const placed = flights.flatMap((flight) => placeFlight(flight, bySequence.get(flight.sequence), nowUs, layout) ?? []);
  const labelled = placed.filter(({ message }) => message !== undefined);
  if (labelled.length === 0 || labelled.length > MAX_LABELS) return placed;
  const taken = layout.texts.map((text) => widen(layout.boxOf(text), 0.5, 0));
  const written = new Set<string>();
  return placed.map((each) => {
    if (each.message === undefined) return each;
    // In a terminal, one label stands for all copies of a broadcast.
    const name = `${each.message.isReply ? each.flight.to : each.flight.from} ${each.message.label}`;
    const label = written.has(name) ? null : findLabel(each, each.message.label, labelled, taken, layout);
    if (label !== null) taken.push(widen(layout.boxOf(label), 1, 0));
    if (label !== null && layout.viewport.isTerminal) written.add(name);
    return { ...each, label };
  });
}

function placeFlight(
  flight: Flight,
  message: ShownMessage | undefined,
  nowUs: number,
  layout: SceneLayout,
): PlacedFlight | null {
  const { from, to, sentAtUs, arrivesAtUs, isFollowed } = flight;
  const isItsArrow = ({ kind, ends }: SceneLayout['strokes'][number]) =>
    kind === 'sent' && ends?.[0] === from && ends[1] === to;
  const arrow = isFollowed ? layout.strokes.findLast(isItsArrow)?.curve : undefined;
  // A labelled message is large, and would hide a part of its node.
  const route = arrow ?? (message === undefined ? layout.route(from, to) : layout.routeBetweenEdges(from, to));
  if (route === null) return null;
  const elapsed = Math.min(1, Math.max(0, (nowUs - sentAtUs) / Math.max(1, arrivesAtUs - sentAtUs)));
  const share = flight.transfer === undefined ? elapsed : flight.progress;
  const [at, ahead] = [along(route, share), along(route, share + 0.01)];
  const length = distance(at, ahead) || 1;
  const direction = { x: (ahead.x - at.x) / length, y: (ahead.y - at.y) / length };
  return { ...at, flight, message, direction, label: null };
}

function findLabel(
  own: PlacedFlight,
  text: string,
  all: readonly Point[],
  taken: readonly Box[],
  layout: SceneLayout,
): PlacedText | null {
  const { x, y } = layout.snap(own);
  const [above, below] = [-2, 2].map((by) => ({ x, y: y + by, align: 0.5 }));
  const [right, left] = [0, 1].map((align) => ({ x: x + 1.5 - 3 * align, y, align }));
  // First the positions that are not on its route.
  const isFlat = Math.abs(own.direction.x) > 0.7;
  const outward = x < layout.nodesWidth / 2 ? [left, right] : [right, left];
  const isFree = (label: PlacedText) => {
    const box = layout.boxOf(label);
    return (
      box.left >= 0 &&
      box.right <= layout.nodesWidth &&
      box.top >= 0 &&
      box.bottom <= layout.viewport.height &&
      !taken.some((other) => overlaps(box, other)) &&
      !layout.nodes.some((placed) => distanceToBox(box, placed) < layout.outerRadius(placed) + 0.2) &&
      !all.some((other) => other !== own && distanceToBox(box, other) < MESSAGE_RADIUS)
    );
  };
  const positions = isFlat ? [above, below, ...outward] : [...outward, above, below];
  return positions.map((at): PlacedText => ({ words: [text], ...at })).find(isFree) ?? null;
}
