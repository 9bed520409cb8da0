/** Zoom and pan, by wheel, fingers, mouse and keys. d3-zoom knows how browsers differ. */
import { select } from 'd3-selection';
import { type ZoomBehavior, type ZoomTransform, zoom, zoomIdentity, zoomTransform } from 'd3-zoom';
import { type RefObject, useLayoutEffect, useRef, useState } from 'react';
import type { ZoomState } from '../picture/viewport.ts';
import { useKeys } from './keys.ts';

/** Enough to tell a thousand peers on a ring apart. */
const MAX_ZOOM = 32;

export type Size = Pick<ZoomState, 'width' | 'height'>;

interface Zoom {
  readonly frame: ZoomState;
  readonly zoomBy: (factor: number) => void;
  readonly showAll: () => void;
}

/** @param hasKeys whether `+` and `-` zoom. */
export function useZoom(picture: RefObject<SVGSVGElement | null>, { width, height }: Size, hasKeys: boolean): Zoom {
  const [{ k: scale, x: left, y: top }, setTransform] = useState(zoomIdentity);
  const behaviour = useRef<ZoomBehavior<SVGSVGElement, unknown>>(null);
  const change = (call: (behaviour: ZoomBehavior<SVGSVGElement, unknown>, svg: SVGSVGElement) => void) => {
    if (behaviour.current !== null && picture.current !== null) call(behaviour.current, picture.current);
  };
  const zoomBy = (factor: number) => change((zooms, svg) => zooms.scaleBy(select(svg), factor));
  const showAll = () => change((zooms, svg) => zooms.transform(select(svg), zoomIdentity));
  useLayoutEffect(() => {
    if (picture.current === null) return;
    const all: [[number, number], [number, number]] = [
      [0, 0],
      [width, height],
    ];
    behaviour.current = zoom<SVGSVGElement, unknown>()
      .extent(all)
      .translateExtent(all)
      .scaleExtent([1, MAX_ZOOM])
      .clickDistance(4)
      .filter(isForPicture)
      .on('zoom', ({ transform }: { readonly transform: ZoomTransform }) => setTransform(transform));
    const svg = select(picture.current).call(behaviour.current);
    svg.on('dblclick.zoom', () => behaviour.current?.transform(svg, zoomIdentity));
    // A resize resets the zoom.
    behaviour.current.transform(svg, zoomIdentity);
  }, [picture, width, height]);
  useKeys({
    ...(hasKeys && { '+': () => zoomBy(1.5), '=': () => zoomBy(1.5), '-': () => zoomBy(1 / 1.5) }),
    0: showAll,
  });
  return { frame: { width, height, scale, left, top }, zoomBy, showAll };
}

/** On a page that is longer than the screen, the wheel and one finger scroll. */
function isForPicture(this: SVGSVGElement, event: MouseEvent | TouchEvent): boolean {
  if ('touches' in event) return event.touches.length > 1 || zoomTransform(this).k > 1;
  if (event.type !== 'wheel') return event.button === 0;
  const { scrollHeight, clientHeight } = document.documentElement;
  return event.ctrlKey || scrollHeight <= clientHeight;
}
