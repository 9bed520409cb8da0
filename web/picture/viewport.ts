/** Maps layout coordinates to pixels. Zoom moves nodes apart; shapes and labels keep their size. */
import { arrangeScene } from '../../session/picture/arrange.ts';
import type { Point, SceneLayout } from '../../session/picture/scene-layout.ts';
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

export function layOutView(page: PageState, frame: ZoomState): PictureView {
  const { scene, lesson } = page;
  const { width, height, scale, left, top } = frame;
  // A lesson and a full screen are read from a distance, and a few nodes can be drawn large.
  const isFar = lesson !== null || document.fullscreenElement !== null;
  const letters = scene.form === 'ring' || scene.marks.length <= 6 ? 48 : 62;
  const unit = Math.max(
    7.6,
    Math.min(isFar ? 15 : scene.marks.length <= 48 ? 11.5 : 9, Math.min(width, 1.15 * height) / letters),
  );
  const marks = scene.marks.map((node) =>
    findChoice(page, node.process) === undefined ? node : { ...node, weight: 3, least: 1.5 },
  );
  const viewport = { width: (width - 2 * MARGIN) / unit, height: (height - 2 * MARGIN) / unit };
  const layout = arrangeScene(
    { ...scene, marks },
    { ...viewport, isGrid: false, widthOf: ({ length }) => length },
    scale,
  );
  return {
    ...frame,
    layout,
    unit,
    pixel: ({ x, y }) => ({ x: x * unit + left + MARGIN * scale, y: y * unit + top + MARGIN * scale }),
  };
}

/** The choice of the lesson's question that names this process, if any. */
export function findChoice({ lesson, peers }: PageState, address = -1) {
  return lesson?.choices.find(({ peer }) => peer === peers[address]?.name);
}
