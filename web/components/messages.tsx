/** The messages in flight. They move in every frame, so they are drawn on a canvas. */
import { useEffect, useRef } from 'react';
import { along, distance, type Point } from '../../session/picture/scene-layout.ts';
import type { Flight } from '../../session/view/view-model.ts';
import { cross } from '../picture/shapes.tsx';
import type { PictureView } from '../picture/viewport.ts';
import type { RemoteState } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';

export interface PlacedMessage {
  readonly flight: Flight;
  readonly position: Point;
}

/** The message near the pointer. A process near the pointer takes precedence. */
export function messageAt(page: PageState, pointer: Point, view: PictureView): PlacedMessage | null {
  if (view.layout.nodes.some((placed) => distance(view.pixel(placed), pointer) < 12)) return null;
  return positionMessages(page, page.nowUs, view).find(({ position }) => distance(position, pointer) < 10) ?? null;
}

/** While a request is followed or explained, other messages are hidden. */
function positionMessages(
  { flights, held, explanation }: PageState,
  nowUs: number,
  { layout, pixel }: PictureView,
): readonly PlacedMessage[] {
  return flights.flatMap((flight) => {
    const { from, to, sentAtUs, arrivesAtUs, isFollowed } = flight;
    const route = isFollowed || (held ?? explanation) === null ? layout.route(from, to) : null;
    const share = Math.min(1, Math.max(0, (nowUs - sentAtUs) / Math.max(1, arrivesAtUs - sentAtUs)));
    return route === null ? [] : { flight, position: pixel(along(route, share)) };
  });
}

interface MessagesProps {
  readonly state: RemoteState;
  readonly page: PageState;
  readonly view: PictureView;
}

/**
 * During playback, positions are extrapolated from the wall clock between two frames of the worker.
 */
export function Messages({ state, page, view }: MessagesProps) {
  const { width, height } = view;
  const canvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    const context = canvas.current?.getContext('2d');
    if (canvas.current === null || context == null) return;
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const style = getComputedStyle(canvas.current);
    let next = 0;
    const draw = () => {
      const passedUs = page.playing && page.factor !== null ? (performance.now() - state.atMs) * 1000 * page.factor : 0;
      const scale = devicePixelRatio;
      context.setTransform(scale, 0, 0, scale, 0, 0);
      context.clearRect(0, 0, width, height);
      if (!isStill) drawMessages(context, page, page.nowUs + passedUs, view, style);
      if (page.playing && !isStill) next = requestAnimationFrame(draw);
    };
    draw();
    return () => cancelAnimationFrame(next);
  }, [state, page, view, width, height]);
  const scale = devicePixelRatio;
  return <canvas ref={canvas} width={width * scale} height={height * scale} style={{ width, height }} />;
}

function drawMessages(
  context: CanvasRenderingContext2D,
  page: PageState,
  nowUs: number,
  view: PictureView,
  style: CSSStyleDeclaration,
): void {
  const [followed, other, lost] = ['--accent', '--message', '--bad'].map((name) => style.getPropertyValue(name));
  for (const { flight, position } of positionMessages(page, nowUs, view)) {
    context.fillStyle = flight.isFollowed ? followed : other;
    context.beginPath();
    context.arc(position.x, position.y, flight.isFollowed ? 7 : 3, 0, 2 * Math.PI);
    context.fill();
  }
  context.strokeStyle = lost;
  context.lineWidth = 2;
  for (const { from, to, isOnTheWay } of page.losses) {
    const route = view.layout.route(from, to);
    if (route !== null) context.stroke(new Path2D(cross(view.pixel(along(route, isOnTheWay ? 0.5 : 0.85)), 5)));
  }
}
