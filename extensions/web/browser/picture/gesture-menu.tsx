/** The menu that a click on the picture opens: at an identifier of the ring, or at a process. */
import { type CSSProperties, useEffect, useEffectEvent, useRef } from 'react';
import type { Point } from '../../../../player/coordinates/geometry.ts';
import type { SessionAction } from '../../../../player/session/action.ts';
import { crash, HEAL, isolate, leave, needsHealing, restart } from '../../../../player/view-model/what-if-menu.ts';
import { capitalize } from '../../../../sim/base/format.ts';
import type { Action } from '../../../../sim/index.ts';
import { t, tRun } from '../language/t.ts';
import type { PageState } from '../worker/page-state.ts';
import type { GestureProps, MenuTarget } from './gestures.ts';
import type { PictureView } from './viewport.ts';

type MenuItem = readonly [label: string, action: SessionAction];

const PROCESS_MENU_WIDTH = 230;

interface GestureMenuProps extends GestureProps {
  readonly target: MenuTarget;
  readonly close: () => void;
}

export function GestureMenu({ page, view, act, target, close }: GestureMenuProps) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => box.current?.querySelector('button')?.focus({ preventScroll: true }), []);
  // A zoom moves the target, so the menu closes.
  const frame = `${view.scale} ${view.left} ${view.top} ${view.width}`;
  const onNewFrame = useEffectEvent(close);
  const first = useRef(frame);
  useEffect(() => {
    if (frame !== first.current) onNewFrame();
  }, [frame]);
  const items = target.kind === 'process' ? processItems(page, target.address) : ringItems(page, target.identifier);
  if (items.length === 0) return null;
  return (
    <div
      ref={box}
      className={target.kind === 'process' ? 'offer process' : 'offer'}
      role="toolbar"
      style={target.kind === 'process' ? aboveOrBelow(target.at, view) : beside(target.at, view)}
      onClick={close}
      onKeyDown={({ key }) => key === 'Escape' && close()}
    >
      {items.map(([label, action]) => (
        <button key={label} type="button" onClick={() => act(action)}>
          {label}
        </button>
      ))}
    </div>
  );
}

/** The operations of the scenario's `play.menu`, and the faults. */
function processItems(page: PageState, address: number): readonly MenuItem[] {
  const { peers, processMenu } = page;
  const peer = peers.at(address);
  if (peer === undefined) return [];
  const { name } = peer;
  if (peer.status === 'down' || peer.status === 'gone')
    return [[t('Restart {peer}', { peer: name }), { kind: 'whatIf', action: restart([peer]) }]];
  return [
    ...processMenu.map(
      ({ label, operation }): MenuItem => [t(label), { kind: 'operate', peer: name, operation, arguments: {} }],
    ),
    [t('Crash {peer}', { peer: name }), { kind: 'whatIf', action: crash([peer]) }],
    [t('Isolate {peer}', { peer: name }), { kind: 'whatIf', action: isolate([peer]) }],
    toItem(`let ${name} leave`, leave([peer])),
    ...(needsHealing(page) ? [toItem(HEAL.text, HEAL.does)] : []),
  ];
}

const toItem = (text: string, action: Action): MenuItem => [capitalize(tRun(text)), { kind: 'whatIf', action }];

/** The selected peer is the client of the lookup, or else the first live one. */
function ringItems({ scene: { places, marks }, peers, selected }: PageState, identifier: number): readonly MenuItem[] {
  if (places === undefined) return [];
  const members = marks.flatMap(({ process, state }) => (state === 'up' ? (peers[process ?? -1] ?? []) : []));
  const client = members.find(({ address }) => address === selected) ?? members.at(0);
  const [operation, argument] = places.ask;
  const join: MenuItem = [
    t('Add a peer with identifier {place}', { place: identifier }),
    { kind: 'whatIf', action: { kind: 'join', arguments: { [places.join]: identifier }, count: 1 } },
  ];
  if (client === undefined) return [join];
  const lookUp: MenuItem = [
    t('Look up key {key} from {peer}', { peer: client.name, key: identifier }),
    { kind: 'operate', peer: client.name, operation, arguments: { [argument]: identifier } },
  ];
  return [join, lookUp];
}

/** A process's menu has two columns and is centred on it, so that it fits a phone's picture. */
function aboveOrBelow({ x, y }: Point, { width, height }: PictureView): CSSProperties {
  return {
    width: PROCESS_MENU_WIDTH,
    left: Math.max(0, Math.min(x - PROCESS_MENU_WIDTH / 2, width - PROCESS_MENU_WIDTH)),
    ...(y < height / 2 ? { top: y + 16 } : { bottom: height - y + 16 }),
  };
}

/** A position beside a point, on the side that has more space. */
export function beside({ x, y }: Point, { width, height }: PictureView): CSSProperties {
  return {
    ...(x < width / 2 ? { left: x + 16 } : { right: width - x + 16 }),
    ...(y < height / 2 ? { top: y + 16 } : { bottom: height - y + 16 }),
  };
}
