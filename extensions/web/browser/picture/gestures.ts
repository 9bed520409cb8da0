/**
 * Recognizes gestures on the picture. Selecting, zooming and panning take precedence: a short move
 * is a click, and in a zoomed picture every drag pans.
 */
import { type RefObject, useEffect, useEffectEvent, useRef, useState } from 'react';
import { distance, type Point } from '../../../../player/coordinates/geometry.ts';
import type { Peer } from '../../../../player/view-model/peers.ts';
import { crash, cutLink } from '../../../../player/view-model/what-if-menu.ts';
import type { Act } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { type Target, targetAt } from './targets.ts';
import type { PictureView } from './viewport.ts';

export interface GestureProps {
  readonly picture: RefObject<SVGSVGElement | null>;
  readonly page: PageState;
  readonly view: PictureView;
  readonly act: Act;
  /** The pointer is on a message, which a click would drop. */
  readonly isOnMessage: boolean;
}

export interface Drag {
  readonly peer: Peer;
  readonly from: Point;
  readonly to: Point;
}

/** What was clicked to open a menu: a point of the ring, or a process. `at` is in pixels. */
export type MenuTarget =
  | (Target & { readonly kind: 'identifier' })
  | { readonly kind: 'process'; readonly address: number; readonly at: Point };

/** In pixels: a peer that is dragged this far crashes. */
const CRASH_DISTANCE = 56;
export const isCrashDrag = ({ from, to }: Drag) => distance(from, to) >= CRASH_DISTANCE;

/** A double click resets the zoom, so cutting a link waits this long for a second click. */
const DOUBLE_CLICK_MS = 300;
const MOUSE_TOLERANCE = 6;
const TOUCH_TOLERANCE = 14;
/** In pixels: a shorter move is still a click. */
const CLICK_DISTANCE = 8;

/** `at` is in pixels of the picture, and `peer` is the one under the pointer. */
type Handler = (input: { readonly event: PointerEvent; readonly at: Point; readonly peer: Peer | null }) => void;

export function useGestures({ picture, page, view, act, isOnMessage }: GestureProps) {
  const [drag, setDrag] = useState<Drag | null>(null);
  /** Where the mouse is, unless it is on a peer. */
  const [mouse, setMouse] = useState<Point | null>(null);
  const [chosen, setChosen] = useState<MenuTarget | null>(null);
  const cutting = useRef<ReturnType<typeof setTimeout>>(undefined);
  // No faults can be injected during a lesson or an explanation.
  const isOn = page.lesson === null && page.explanation === null;

  const press: Handler = ({ event, at, peer }) => {
    const isLive = peer?.status === 'up' || peer?.status === 'paused';
    setChosen(null);
    setDrag(isLive && event.isPrimary && event.button === 0 && view.scale === 1 ? { peer, from: at, to: at } : null);
  };
  const move: Handler = ({ event, at, peer }) => {
    // The capture waits for a real drag, because a captured pointer would not click the peer.
    if (drag !== null && distance(drag.from, at) > CLICK_DISTANCE) picture.current?.setPointerCapture(event.pointerId);
    setDrag(drag && { ...drag, to: at });
    setMouse(event.pointerType === 'mouse' && event.buttons === 0 && peer === null ? at : null);
  };
  const reset = () => {
    setDrag(null);
    setMouse(null);
  };
  const release: Handler = ({ at }) => {
    if (drag !== null && isCrashDrag({ ...drag, to: at })) act({ kind: 'whatIf', action: crash([drag.peer]) });
    reset();
  };
  const click: Handler = ({ event, at, peer }) => {
    if (peer !== null && page.processMenu.length > 0) setChosen({ kind: 'process', address: peer.address, at });
    if (peer !== null || isOnMessage) return;
    const target = targetAt(at, page, view, event.pointerType === 'touch' ? TOUCH_TOLERANCE : MOUSE_TOLERANCE);
    if (target?.kind === 'identifier') setChosen(target);
    if (target?.kind !== 'link') return;
    clearTimeout(cutting.current);
    cutting.current = setTimeout(act, DOUBLE_CLICK_MS, { kind: 'whatIf', action: cutLink(...target.ends) });
  };
  const cancelClick = () => {
    clearTimeout(cutting.current);
    setChosen(null);
    reset();
  };

  const handlers: Readonly<Record<string, Handler>> = {
    pointerdown: press,
    pointermove: move,
    pointerup: release,
    pointercancel: reset,
    pointerleave: reset,
    click,
    dblclick: cancelClick,
  };
  const onEvent = useEffectEvent((event: Event) => {
    if (isOn) handlers[event.type](locate(event as PointerEvent, page));
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: the types of events never change
  useEffect(() => {
    const listening = new AbortController();
    for (const type of Object.keys(handlers)) picture.current?.addEventListener(type, onEvent, listening);
    return () => listening.abort();
  }, [picture]);

  const isPointing = isOn && mouse !== null && !isOnMessage && chosen === null;
  const pointed = isPointing ? targetAt(mouse, page, view, MOUSE_TOLERANCE) : null;
  return { drag, mouse, pointed, chosen: isOn ? chosen : null, close: () => setChosen(null) };
}

function locate(event: PointerEvent, { peers }: PageState) {
  const { left, top } = (event.currentTarget as Element).getBoundingClientRect();
  const address = (event.target as Element).closest('.peer')?.getAttribute('data-address');
  const peer = address == null ? null : peers[Number(address)];
  return { event, at: { x: event.clientX - left, y: event.clientY - top }, peer };
}
