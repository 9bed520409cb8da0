/** For the web UI: the words of the steps in flight, and the names that a reader of the steps looks for. */

import type { ShownNode, ShownScene } from '../scene/shown-scene.ts';
import type { ShownStep } from '../scene/steps.ts';
import { INVOLVED } from '../scene/weight.ts';
import { clipText } from '../wording/rich-text.ts';
import { distanceToBox, overlaps, widen } from './collisions.ts';
import { along, type Box, type Curve, distance, type Point, straight } from './geometry.ts';
import type { PlacedFlight } from './messages.ts';
import type { PlacedText, SceneLayout } from './scene-layout.ts';

const MAX_LABELS = 2;
const MAX_LENGTH = 30;
/** How far a label stands above or below its message. */
const OFFSET = 2.6;
/** The shares of a route at which a label may wait. */
const STOPS = [0, 0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875, 1];
/** A text within this distance of the sender is taken for its label, and outweighs other texts. */
const [NEAR, SENDER_WEIGHT] = [4, 10];
/** How far a label goes from its message to uncover one text or node. */
const DETOUR = 6;
/** More names would hide each other. */
const MAX_NAMED = 10;

/** The nodes, with a label for both ends of the current steps, and for the holders of the sought file. */
export function nameActors({ marks, steps = [], indexes = [] }: ShownScene): readonly ShownNode[] {
  const messages = steps.filter(({ from, to }) => from !== to);
  const current = [...steps.slice(-1), ...messages.slice(-1), ...messages.filter(({ fate }) => fate === 'sent')];
  const indexed = new Set(
    indexes.flatMap(({ rows }) => rows.flatMap((row) => (row.state === 'sought' ? row.node : []))),
  );
  const holders = [
    ...marks.filter(({ label }) => indexed.has(label)),
    ...marks.filter(({ shape }) => shape === 'diamond'),
  ];
  const all = new Set([
    ...current.flatMap(({ from, to }) => [from, to]),
    ...holders.flatMap(({ process }) => process ?? []),
  ]);
  const named = new Set<number | undefined>([...all].slice(0, MAX_NAMED));
  return marks.map((node) =>
    named.has(node.process) ? { ...node, isNamed: true, weight: Math.max(INVOLVED, node.weight) } : node,
  );
}

/**
 * The copies of a multicast share a label. A message that its scene has labelled gets no second one.
 * @param steps in flight.
 */
export function placeStepLabels(
  steps: readonly ShownStep[],
  flights: readonly PlacedFlight[],
  layout: SceneLayout,
  translate: (text: string) => string,
): readonly PlacedText[] {
  const labels: PlacedText[] = [];
  for (const step of new Map(steps.map((each) => [each.number, each])).values()) {
    const placed = flights.find(({ flight }) => flight.sequence === step.sequence);
    if (placed === undefined || placed.message !== undefined || labels.length === MAX_LABELS) continue;
    // The last of several words is often only the kind of the message.
    const choices = step.words.slice(0, Math.max(1, step.words.length - 1)).map(translate);
    const text = choices.find(({ length }) => length <= MAX_LENGTH) ?? choices.at(-1) ?? '';
    const words = [`${step.number}. `, ...clipText([text], MAX_LENGTH)];
    const half = layout.measure({ words }) / 2;
    const place = ({ x, y }: Point, by: number): PlacedText => ({
      words,
      x: Math.max(half, Math.min(layout.viewport.width - half, x)),
      y: Math.max(1, Math.min(layout.viewport.height - 1, y + by)),
      align: 0.5,
    });
    const route = layout.route(step.from, step.to) ?? straight(placed, placed);
    const label = choosePlace(place, placed, route, layout);
    if (!labels.some((other) => overlaps(widen(layout.boxOf(other), 0.5), layout.boxOf(label)))) labels.push(label);
  }
  return labels;
}

/**
 * A label travels beside its message. Where it would hide a text, such as its sender's name,
 * it waits at the nearest free place along the route.
 */
function choosePlace(place: (at: Point, by: number) => PlacedText, message: Point, route: Curve, layout: SceneLayout) {
  const texts = layout.texts.map((text) => layout.boxOf(text));
  const nodes = layout.nodes.filter(({ size }) => size >= 0.5);
  const atSender = texts.filter((text) => distanceToBox(text, route[0]) < NEAR);
  const weighHidden = (label: PlacedText) => {
    const box = widen(layout.boxOf(label), 0.6, 0.1);
    const hides = (text: Box) => overlaps(box, text);
    const hiddenNodes = nodes.filter((node) => distanceToBox(box, node) < node.size);
    return SENDER_WEIGHT * atSender.filter(hides).length + texts.filter(hides).length + hiddenNodes.length;
  };
  // The middle of the route decides, so that the label does not change sides on its way.
  const [above, below] = [-OFFSET, OFFSET].map((by) => weighHidden(place(along(route, 0.5), by)));
  const side = below < above ? OFFSET : -OFFSET;
  let best = place(message, side);
  let least = weighHidden(best);
  const others = STOPS.flatMap((share) => [1, -1, 2, -2].map((rows) => place(along(route, share), rows * side)));
  for (const label of others.toSorted((a, b) => distance(a, message) - distance(b, message))) {
    const detour = distance(label, message) / DETOUR;
    if (detour >= least) break;
    const cost = detour + weighHidden(label);
    if (cost < least) [best, least] = [label, cost];
  }
  return best;
}
