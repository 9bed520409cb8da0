/** From the places of a sheet to pixels. Zoom moves places apart; signs and words keep their size. */
import { arrangeScene } from '../../session/picture/arrange.ts';
import type { Point, SceneLayout } from '../../session/picture/scene-layout.ts';
import type { PageState } from '../worker/page-state.ts';

export interface ZoomState {
  readonly width: number;
  readonly height: number;
  /** 1 shows the whole picture. */
  readonly scale: number;
  /** Where the corner of the whole picture is. */
  readonly left: number;
  readonly top: number;
}

export interface PictureView extends ZoomState {
  readonly layout: SceneLayout;
  /** Pixels for the width of a letter. */
  readonly unit: number;
  readonly pixel: (position: Point) => Point;
}

const MARGIN = 12;

export function layOutView(page: PageState, frame: ZoomState): PictureView {
  const { scene, lesson } = page;
  const { width, height, scale, left, top } = frame;
  // A lesson and a full screen are read from afar, and a few marks can be large.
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

/** What the reader of a lesson can choose this process as. */
export function findChoice({ lesson, peers }: PageState, address = -1) {
  return lesson?.choices.find(({ peer }) => peer === peers[address]?.name);
}
