/**
 * Computes the layout of a scene. Its form places the nodes; links, arrows and labels are then
 * added in the same way for all forms.
 */

import type { Arrow } from '../../sim/index.ts';
import type { ShownScene } from '../scene/shown-scene.ts';
import { INVOLVED, NOTABLE, ORDINARY } from '../scene/weight.ts';
import { type ArrowText, drawArrows, writeArrowText } from './arrows.ts';
import { cards, fitsCards } from './cards.ts';
import { splitAround, widen } from './collisions.ts';
import { writeFacts } from './facts.ts';
import { circle, columns, plot } from './forms.ts';
import type { Box } from './geometry.ts';
import { drawGraphLines, graph, hasLabelInGraph } from './graph.ts';
import { findGridArea, placeGrid } from './grid.ts';
import { type PictureWords, placeIndexes } from './index-tables.ts';
import { LABEL_RANGE, writeLabel } from './labels.ts';
import { hasCrowdedLanes, lanes } from './lanes.ts';
import { drawLink } from './links.ts';
import { matrix } from './matrix.ts';
import { writeNotes } from './notes.ts';
import { drawPartitions, writePartitionCaption } from './partitions.ts';
import { arrangeBySide } from './regions.ts';
import { connectTables, ring } from './ring-tables.ts';
import { type PlacedNode, SceneLayout, type Stroke, type Viewport } from './scene-layout.ts';

/** More would hide everything else. */
const MAX_ARROWS = 40;

const MAX_WITHOUT_CROWD = 32;
/** If more nodes of a crowd than this are not in their normal state, they are not named either. */
const MAX_NAMED_IN_CROWD = 10;

/** A ring with at most this many members names them all, also in a lesson. */
const MAX_ALL_NAMED_ON_RING = 16;

const FORMS = { circle, ring, columns, lanes, matrix, plot, graph };

/** @param words are given by a UI that draws cards, and indexes beside their nodes. */
export function arrangeScene(scene: ShownScene, viewport: Viewport, zoom = 1, words?: PictureWords): SceneLayout {
  const arrange = (part: ShownScene, room: Viewport) => arrangeNodes(part, room, zoom, words);
  // A matrix has its sides in both directions, so it groups its rows and columns itself.
  const isMatrix = scene.form === 'matrix' && !(words !== undefined && fitsCards(scene, viewport));
  const arrangeAll = (room: Viewport) => (isMatrix ? arrange(scene, room) : arrangeBySide(scene, room, arrange, zoom));
  const layout = arrangeBesideGrid(scene, viewport, arrangeAll, zoom);
  layout.lines = leaveGapsForTexts(layout);
  return layout;
}

/** @param arrange places the nodes in the room that the grid leaves. */
export function arrangeBesideGrid(
  scene: ShownScene,
  viewport: Viewport,
  arrange: (room: Viewport) => SceneLayout,
  zoom = 1,
): SceneLayout {
  const { width, height } = viewport;
  const area = findGridArea(scene, viewport);
  const layout = arrange(subtractGrid(viewport, area));
  layout.viewport = { ...viewport, width: width * zoom, height: height * zoom };
  if (area !== null && scene.grid !== undefined) {
    const zoomed = { left: area.left * zoom, right: width * zoom, top: area.top * zoom, bottom: height * zoom };
    placeGrid(scene.grid, zoomed, layout);
  }
  return layout;
}

function subtractGrid(viewport: Viewport, grid: Box | null): Viewport {
  if (grid === null) return viewport;
  const isBeside = grid.left > 0;
  return isBeside ? { ...viewport, width: grid.left } : { ...viewport, height: grid.top };
}

function leaveGapsForTexts(layout: SceneLayout): SceneLayout['lines'] {
  const boxes = layout.texts.filter((text) => layout.measure(text) > 0).map((text) => layout.boxOf(text));
  // In a terminal, a faint line leaves a whole cell free. An arrow may be too short for that.
  const [tight, wide] = [0.35, layout.viewport.isTerminal ? 1 : 0.35].map((gap) =>
    boxes.map((box) => widen(box, gap, 0)),
  );
  const listGaps = ({ kind }: Stroke) => {
    if (kind === 'set' && !layout.viewport.isTerminal) return [];
    const isFaint = kind === 'normal' || kind === 'route';
    return isFaint ? wide : tight;
  };
  return layout.strokes.flatMap((stroke) =>
    splitAround(stroke.curve, listGaps(stroke)).map((part) => ({
      isEnd: part.isEnd && stroke.isContinued !== true,
      ...stroke,
      curve: part.curve,
    })),
  );
}

function arrangeNodes(scene: ShownScene, viewport: Viewport, zoom: number, words?: PictureWords): SceneLayout {
  const whole = new SceneLayout(viewport);
  const arrows = placeNodes(scene, whole, words).slice(-MAX_ARROWS);
  if (words !== undefined) placeIndexes(scene, whole, words);
  const layout = zoom === 1 ? whole : whole.zoom(zoom);
  // The facts of a matrix explain its axes, which cards do not have.
  if (layout.cards.length === 0) writeFacts(scene, layout);
  connectTables(scene, layout);
  // The links and names of a crowd would hide what is important.
  const isCrowd = viewport.isTerminal
    ? !namesWholeRing(scene) &&
      scene.marks.length > Math.min(MAX_WITHOUT_CROWD, viewport.height) &&
      !['matrix', 'graph'].includes(scene.form)
    : hasCrowdedLanes(scene) && zoom === 1;
  if (scene.form === 'graph') drawGraphLines(scene, layout);
  else for (const link of scene.links ?? []) drawLink(link, layout, isCrowd);
  drawRoutes(scene, layout);
  drawPartitions(scene, layout);

  writeTexts(scene, layout, drawArrows(arrows, scene, layout), isCrowd && scene.form !== 'columns');
  const band = layout.ring;
  // On the small ring of a region, the zero would be read as a member.
  if (band !== null && scene.region === undefined)
    layout.write({ words: [['0 →', 'quiet']], x: band.x - 0.5, y: band.y - band.radius - 2.4, align: 0 });
  // A terminal has the caption below the picture.
  if (!viewport.isTerminal) writePartitionCaption(scene, layout);
  return layout;
}

/** Each member of a small ring has its name, however many keys there are, and however far its label must move. */
function namesWholeRing({ form, marks }: ShownScene): boolean {
  if (form !== 'ring') return false;
  const live = marks.filter(({ process, state }) => process !== undefined && state !== 'stopped' && state !== 'gone');
  return live.length <= MAX_ALL_NAMED_ON_RING;
}

/** @returns the arrows that the form has not drawn itself. */
function placeNodes(scene: ShownScene, layout: SceneLayout, words?: PictureWords): readonly Arrow[] {
  if (scene.marks.length === 0 && (scene.grid ?? scene.region) !== undefined) return [];
  // Only a matrix that is drawn as cards has regions.
  const isCards = scene.form === 'matrix' && scene.region !== undefined;
  if (words !== undefined && (isCards || fitsCards(scene, layout.viewport))) return cards(scene, layout, words);
  return FORMS[scene.form](scene, layout);
}

/** A still picture must tell where each labelled message comes from, and where it goes. */
function drawRoutes({ messages: own = [], steps = [] }: ShownScene, layout: SceneLayout): void {
  // A step without a message has no arrow.
  const messages = [
    ...own,
    ...steps.filter(({ fate, message }) => fate === 'sent' && message === undefined && !layout.viewport.isTerminal),
  ];
  const pairs = new Map(messages.map(({ from, to }) => [`${Math.min(from, to)} ${Math.max(from, to)}`, { from, to }]));
  for (const { from, to } of pairs.size > MAX_ARROWS ? [] : pairs.values()) {
    const curve = layout.routeBetweenEdges(from, to);
    if (curve !== null) layout.strokes.push({ curve, kind: 'route' });
  }
}

/** Writes labels, notes and the numbers of arrows: the most important first, while there is room. */
function writeTexts(scene: ShownScene, layout: SceneLayout, numbers: readonly ArrowText[], isCrowd: boolean): void {
  const { width, isTerminal } = layout.viewport;
  const named = layout.nodes
    .filter(({ node, size }) => node.label !== '' && size >= 0.4)
    .filter((placed) => scene.form !== 'graph' || hasLabelInGraph(placed, layout))
    .sort((a, b) => b.node.weight - a.node.weight);
  const namesAll = layout.isTight || namesWholeRing(scene) || (isTerminal && layout.ring !== null && named.length <= 8);
  const isFew = named.length <= 24;
  const isRound = ['ring', 'circle', 'graph'].includes(scene.form);
  const optionalRange = (isFew || isCrowd) && isRound ? LABEL_RANGE.near : LABEL_RANGE.fixed;
  const rangeOf = ({ node }: PlacedNode) => (namesAll || node.weight >= NOTABLE ? LABEL_RANGE.anywhere : optionalRange);
  const write = (some: readonly PlacedNode[]) =>
    some.map((placed) => [placed, writeLabel(placed, layout, rangeOf(placed))] as const);
  const writeNumbers = () => {
    for (const text of numbers) writeArrowText(text, layout);
  };
  const hasRoom = isFew && (width > 50 || layout.isTight || namesWholeRing(scene) || scene.form === 'matrix');
  const optional = named.filter(({ node }) => node.weight < INVOLVED && (hasRoom || node.tone !== 'faded'));
  // In a row of a terminal, a label has only one place.
  const numbersWait = isTerminal && scene.form === 'columns';
  // From the top down, so that labels of close neighbours keep their order.
  const first = write(named.filter(({ node }) => node.weight >= INVOLVED).sort((a, b) => a.y - b.y));
  if (!numbersWait) writeNumbers();
  for (const [placed, label] of first) writeNotes(placed, label, layout);
  const others = write(isCrowd ? chooseFromCrowd(optional, scene) : optional);
  if (numbersWait) writeNumbers();
  for (const [placed, label] of isCrowd ? [] : others)
    if (isFew || placed.node.weight > ORDINARY || placed.node.shape !== 'dot') writeNotes(placed, label, layout);
}

/** Servers, the nodes that the selected one knows, and a few that are not in their normal state. */
function chooseFromCrowd(nodes: readonly PlacedNode[], { links = [] }: ShownScene): readonly PlacedNode[] {
  const known = new Set(links.flatMap(({ kind, to }) => (kind === 'known' ? to : [])));
  const namesUnusual = nodes.filter(({ node }) => node.weight > ORDINARY).length <= MAX_NAMED_IN_CROWD;
  return nodes.filter(
    ({ node: { shape, process = -1, weight } }) =>
      shape === 'hub' ||
      shape === 'square' ||
      (known.size <= 16 && known.has(process)) ||
      (weight > ORDINARY && namesUnusual),
  );
}
