/** Maps layout coordinates to pixels. Zoom moves nodes apart; shapes and labels keep their size. */
import { arrangeScene } from '../../../../player/coordinates/arrange.ts';
import { crossesBox } from '../../../../player/coordinates/collisions.ts';
import type { Point } from '../../../../player/coordinates/geometry.ts';
import { simplifyIfLow } from '../../../../player/coordinates/grid.ts';
import type { PictureWords } from '../../../../player/coordinates/index-tables.ts';
import type { PlacedText, SceneLayout } from '../../../../player/coordinates/scene-layout.ts';
import { nameActors } from '../../../../player/coordinates/step-labels.ts';
import { addCallouts, keepPointers } from '../../../../player/scene/callouts.ts';
import type { ShownScene } from '../../../../player/scene/shown-scene.ts';
import { CHOSEN } from '../../../../player/scene/weight.ts';
import type { Arrow, RichText } from '../../../../sim/index.ts';
import { t, tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';

export interface ZoomState {
  readonly width: number;
  readonly height: number;
  /** 1 shows the whole picture. */
  readonly scale: number;
  /** The offset of the picture's top left corner, in pixels. */
  readonly left: number;
  readonly top: number;
}

export interface PictureView extends ZoomState {
  readonly layout: SceneLayout;
  /** Pixels for one layout unit, the width of a character. */
  readonly unit: number;
  readonly pixel: (position: Point) => Point;
}

const MARGIN = 12;
/** With a smaller unit, the text of tables around a ring is too small to read. */
const MIN_UNIT_FOR_TABLES = 8.5;
/** In units: a lane or a card of this width has room for a file and its holder. */
const COLUMN_WIDTH = 20;

const WORDS: PictureWords = {
  title: (name) => t('Index of {name}', { name }),
  more: (n) => t('{n} more', { n }),
  translate: tRun,
};

export function layOutView(page: PageState, frame: ZoomState): PictureView {
  const { scene, lesson } = page;
  const { width, height, scale, left, top } = frame;
  const hasTables =
    scene.showsAllTables === true && scene.files === undefined && lesson === null && page.explanation === null;
  const unit = chooseUnit(page, frame, hasTables);
  // Finger tables take most of the room for callouts.
  const callouts = hasTables ? keepPointers(scene) : scene.callouts;
  const marks = addCallouts({ ...scene, callouts, marks: lesson === null ? nameActors(scene) : scene.marks }, tRun).map(
    (node) => (findChoice(page, node.process) === undefined ? node : { ...node, weight: CHOSEN, least: 1.5 }),
  );
  const viewport = {
    width: (width - 2 * MARGIN) / unit,
    height: (height - 2 * MARGIN) / unit,
    isTerminal: false,
    widthOf: ({ length }: string) => length,
  };
  const whole = {
    ...scene,
    marks,
    arrows: lesson === null ? matchSteps(scene) : scene.arrows,
    showsAllTables: hasTables,
  };
  // Outside a lesson the user clicks on nodes, so they always stay. In a lesson, an index may give the answer away.
  const layout =
    lesson === null
      ? arrangeScene(whole, viewport, scale, WORDS)
      : arrangeScene(simplifyIfLow(whole, viewport), viewport, scale);
  if (lesson !== null && scene.grid !== undefined) writeKey(page, layout);
  return {
    ...frame,
    layout,
    unit,
    pixel: ({ x, y }) => ({ x: x * unit + left + MARGIN * scale, y: y * unit + top + MARGIN * scale }),
  };
}

function chooseUnit({ scene, lesson, peers }: PageState, { width, height }: ZoomState, hasTables: boolean): number {
  const { form, marks, grid, axis, boxes = [] } = scene;
  // A lesson and a full screen are read from a distance, and a few nodes can be drawn large.
  const isFar = lesson !== null || document.fullscreenElement != null;
  const abreast = lesson === null && (form === 'lanes' || form === 'matrix') ? boxes.length : 0;
  const hasColumns =
    form === 'lanes' || (form === 'matrix' && abreast === 0) || (form === 'columns' && axis !== undefined);
  const letters = grid === undefined && (form === 'ring' || (marks.length <= 6 && !hasColumns)) ? 48 : 62;
  // Keys and stopped processes come and go, which must not resize the picture.
  const isCrowded = peers.length > (form === 'ring' || form === 'lanes' ? 12 : 48);
  // Tables around a ring need a picture that is 54 units high.
  const limit = hasTables ? Math.min(height / 54, isFar ? 15 : 11.5) : isFar ? 15 : isCrowded ? 9 : 11.5;
  const fitting = Math.min(width / Math.max(letters, COLUMN_WIDTH * abreast), (1.15 * height) / letters);
  return Math.max(hasTables ? MIN_UNIT_FOR_TABLES : 7.6, Math.min(limit, fitting));
}

/**
 * Replies are steps without an arrow, so an arrow takes its number from the list of steps. While its
 * message is in flight, that carries the words.
 */
function matchSteps({ arrows, steps = [] }: ShownScene): readonly Arrow[] {
  return arrows.map((arrow) => {
    const listed = steps.find(
      ({ from, to, message }) => from === arrow.from && to === arrow.to && message === arrow.message,
    );
    if (listed === undefined) return arrow;
    const isMoving = listed.fate === 'sent' && listed.sequence !== undefined;
    return { ...arrow, step: listed.number, words: isMoving ? [] : arrow.words };
  });
}

/** A lesson has no legend, so timers and losses are explained in a corner that is free. */
function writeKey({ losses }: PageState, layout: SceneLayout): void {
  const timer = layout.nodes.find(({ node }) => node.timeLeft !== undefined)?.node.timer;
  const keys: RichText[] = [];
  const hasCross = losses.some(({ from, to }) => layout.route(from, to) !== null);
  if (timer !== undefined) keys.push([[`◔ ${tRun(timer.word)}`, 'quiet']]);
  if (hasCross) keys.push([[`× ${tRun('lost message')}`, 'wrong']]);
  // The facts and the partitions begin on the left, so the key stays in its place on the right.
  const corners = [1, 0].flatMap((align) =>
    [1, 3, 5].map((y) => ({ x: 1 + align * (layout.nodesWidth - 2), y, align })),
  );
  const isClear = (text: PlacedText) => !layout.lines.some(({ curve }) => crossesBox(curve, layout.boxOf(text)));
  for (const words of keys)
    corners.some((corner) => isClear({ words, ...corner }) && layout.write({ words, ...corner }));
}

/** The choice of the lesson's question that names this process, if any. */
export function findChoice({ lesson, peers }: PageState, address = -1) {
  return lesson?.choices.find(({ peer }) => peer === peers[address]?.name);
}
