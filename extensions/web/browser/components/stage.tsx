/** The picture, with its overlays and zoom buttons. */

import {
  type FocusEvent,
  type KeyboardEvent,
  type PointerEvent,
  type RefObject,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { listCaptions } from '../../../../player/coordinates/partitions.ts';
import { plainText } from '../../../../player/wording/rich-text.ts';
import type { SceneGrid, SceneGridRow } from '../../../../sim/index.ts';
import { t, tRun } from '../language/t.ts';
import { isOpenChoice } from '../lesson/question.tsx';
import { CLOSE_UP_HEIGHT, CloseUpPane, fitCloseUp, hasRoomForPanes } from '../picture/close-up.tsx';
import { FileTable, measureFileTable } from '../picture/file-table.tsx';
import { GestureOverlay } from '../picture/gesture-overlay.tsx';
import { Picture } from '../picture/picture.tsx';
import { layOutView } from '../picture/viewport.ts';
import type { Act, RemoteState } from '../remote.ts';
import type { PageState } from '../worker/page-state.ts';
import { extrapolateTime, Messages, messageAt, type PlacedMessage } from './messages.tsx';
import { type Size, useZoom } from './zoom.ts';

export interface StageProps {
  readonly state: RemoteState;
  readonly page: PageState;
  readonly act: Act;
}

/** @param onRoom tells the session whether a large ring can have a close-up. */
export function Stage({ state, page, act, onRoom }: StageProps & { readonly onRoom?: (hasRoom: boolean) => void }) {
  const box = useRef<HTMLDivElement>(null);
  const picture = useRef<SVGSVGElement>(null);
  const whole = useElementSize(box);
  const hasRoom = hasRoomForPanes(whole);
  useEffect(() => onRoom?.(hasRoom), [onRoom, hasRoom]);
  const closeUp =
    hasRoom && page.closeUp !== null && page.scene.files === undefined ? fitCloseUp(page.closeUp, whole.width) : null;
  const forFiles = measureFileTable(page, whole);
  const below = closeUp === null ? forFiles.height : CLOSE_UP_HEIGHT;
  const size = { width: whole.width - forFiles.width, height: whole.height - below };
  const { frame, zoomBy, showAll } = useZoom(picture, size, !page.hops);
  const { width, height } = size;
  const view = layOutView(page, frame);
  const [near, setNear] = useState<PlacedMessage | null>(null);
  const onMove = ({ currentTarget, clientX, clientY, pointerType }: PointerEvent) => {
    const { left, top } = currentTarget.getBoundingClientRect();
    const pointer = { x: clientX - left, y: clientY - top };
    const found = messageAt(page, pointer, view, extrapolateTime(state, page), pointerType === 'touch' ? 18 : 10);
    // A small dot that passes by must not be dropped by accident.
    setNear(page.playing && found?.message === undefined ? null : found);
  };
  const dropMessage = () => {
    if (near !== null) act({ kind: 'whatIf', action: { kind: 'lose', sequence: near.flight.sequence } });
    setNear(null);
  };
  const onSelect = (address: number | null) => {
    const peer = address === null ? '' : page.peers[address].name;
    act(
      isOpenChoice(page.lesson, peer)
        ? { kind: 'lesson', step: { kind: 'choose', text: peer } }
        : { kind: 'select', peer: address },
    );
  };
  const { tables, cards } = view.layout;
  const isWhole = frame.scale === 1;
  return (
    <div className="stage" ref={box}>
      {width > 0 && (
        <>
          <svg
            id="picture"
            ref={picture}
            className={isWhole ? '' : 'closer'}
            viewBox={`0 0 ${width} ${height}`}
            width={width}
            height={height}
            role="application"
            aria-label={t('Picture of the run: {title}', { title: page.about.title })}
            // biome-ignore lint/a11y/noNoninteractiveTabindex: arrow keys go from peer to peer
            tabIndex={0}
            onKeyDown={moveFocus}
            onFocus={leaveKeysToRun}
            onPointerMove={onMove}
            onPointerDown={onMove}
            // A finger leaves before its click.
            onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setNear(null)}
            onClick={dropMessage}
          >
            <ArrowMarkers />
            <Picture page={page} view={view} closeUp={closeUp} onSelect={onSelect} />
          </svg>
          {near !== null && !page.playing && (
            <p className="tip" style={{ left: near.position.x + 14, top: near.position.y - 14 }}>
              {tRun(near.flight.text)}
              <small>{t('Click to drop this message')}</small>
            </p>
          )}
          <GestureOverlay picture={picture} page={page} view={view} act={act} isOnMessage={near !== null} />
          {!page.playing && <ScreenReaderTable page={page} />}
          <Messages state={state} page={page} view={view} />
          {closeUp !== null && <CloseUpPane closeUp={closeUp} width={width} onSelect={onSelect} />}
          <FileTable page={page} room={forFiles} act={act} />
          {/* The buttons would cover the last cells of a grid, a table or a card. */}
          <div
            className="zoom"
            style={forFiles.width + below === 0 ? undefined : { right: forFiles.width, bottom: below }}
            hidden={isWhole && (page.scene.grid !== undefined || tables.length + cards.length > 0)}
          >
            {!isWhole && (
              <button type="button" onClick={showAll}>
                {t('Show all')}
              </button>
            )}
            <button type="button" aria-label={t('Zoom in')} onClick={() => zoomBy(1.5)}>
              +
            </button>
            <button type="button" aria-label={t('Zoom out')} disabled={isWhole} onClick={() => zoomBy(1 / 1.5)}>
              −
            </button>
          </div>
        </>
      )}
    </div>
  );
}

/** The picture as a table, for screen readers. */
export function ScreenReaderTable({ page }: { readonly page: PageState }) {
  const { marks, links = [], axis = [], grid } = page.scene;
  const words = new Map(
    marks.map(({ process, word, note, lines = [], cells = [], queue }) => {
      const newest = cells.flatMap(({ kind }, column) =>
        kind === 'newest' ? t('knows {name}', { name: axis[column].label }) : [],
      );
      return [
        process,
        [
          tRun(word),
          note,
          queue && t('{n} queued request|{n} queued requests', { n: queue }),
          ...lines.map(plainText),
          ...newest,
        ].filter(Boolean),
      ];
    }),
  );
  for (const { from, to, word } of links) {
    const link = word === undefined ? t('link') : tRun(word);
    words.get(from)?.push(t('{link} to {name}', { link, name: page.peers[to]?.name }));
  }
  for (const row of grid?.rows ?? []) words.get(row.process)?.push(...describeCells(row, grid));
  for (const { process, title, columns, rows } of page.scene.tables ?? [])
    words
      .get(process)
      ?.push(
        `${title} (${columns.join(', ')}): ${rows.map(({ cells, note = [] }) => `${cells.join(', ')} ${plainText(note)}`.trim()).join('; ')}`,
      );
  for (const { process, rows } of page.scene.form === 'lanes' ? [] : (page.scene.indexes ?? []))
    words.get(process)?.push(...rows.map(({ file, node }) => `${file} → ${node}`));
  const listed = page.scene.isSample ? page.peers.filter(({ address }) => words.has(address)) : page.peers;
  const { regions = [] } = page.scene.split ?? {};
  for (const { name, members } of regions) for (const process of members) words.get(process)?.push(tRun(name));
  const partitions = [...regions.map(({ titles }) => plainText(titles[0])), ...listCaptions(page.scene).slice(0, 1)];
  return (
    <table className="unseen">
      <caption>{[page.sentence, ...partitions].join('. ')}</caption>
      <thead>
        <tr>
          <th>{t('Name')}</th>
          <th>{t('Role')}</th>
          <th>{t('State')}</th>
          <th>{t('In the picture')}</th>
        </tr>
      </thead>
      <tbody>
        {listed.map(({ address, name, role, status }) => (
          <tr key={address}>
            <th>{name}</th>
            <td>{tRun(role)}</td>
            <td>{tRun(status)}</td>
            <td>{words.get(address)?.join(', ')}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function describeCells({ cells, committed = 0 }: SceneGridRow, grid: SceneGrid | undefined): readonly string[] {
  return cells.flatMap((cell, index) => {
    if (cell === null) return [];
    const { text, group, state } = cell;
    const details = [
      group !== undefined && `${grid?.groupWord ?? ''} ${group}`,
      index < committed && t('committed'),
      state,
    ];
    return `${grid?.columns?.[index] ?? index + 1}: ${[text, ...details].filter(Boolean).join(' ')}`;
  });
}

export function useElementSize(box: RefObject<HTMLElement | null>): Size {
  const [size, setSize] = useState({ width: 0, height: 0 });
  useLayoutEffect(() => {
    if (box.current === null) return;
    const observer = new ResizeObserver(([{ contentRect }]) => {
      setSize({ width: contentRect.width, height: contentRect.height });
    });
    observer.observe(box.current);
    return () => observer.disconnect();
  }, [box]);
  return size;
}

const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** Arrow keys go from peer to peer, and Escape leaves the picture. */
function moveFocus(event: KeyboardEvent<SVGSVGElement>): void {
  const { currentTarget: picture, key } = event;
  const peers = [...picture.querySelectorAll<SVGElement>('.peer')];
  const here = peers.indexOf(document.activeElement as SVGElement);
  const step = STEPS[key];
  if (step !== undefined && peers.length > 0) {
    const first = peers.findIndex((peer) => peer.matches('.chosen'));
    const next = here < 0 ? Math.max(0, first) : here + step;
    peers[(next + peers.length) % peers.length].focus();
  } else if (key === 'Escape' && here >= 0) {
    picture.focus();
  } else return;
  event.preventDefault();
  event.stopPropagation();
}

/** After a click, arrow keys still step through the run. */
function leaveKeysToRun({ target }: FocusEvent<SVGSVGElement, Element>): void {
  if (target instanceof SVGElement && !target.matches(':focus-visible')) target.blur();
}

/** SVG markers for arrowheads, which paths refer to by id. */
export function ArrowMarkers() {
  return (
    <defs>
      {['way', 'wrong', 'finger', 'blocked'].map((name) => (
        <marker
          key={name}
          id={name}
          className={`head ${name}`}
          viewBox="0 0 10 10"
          refX="8"
          refY="5"
          markerWidth={name === 'finger' ? 7 : 3.6}
          markerHeight={name === 'finger' ? 7 : 3.6}
          orient="auto-start-reverse"
        >
          <path d="M0,0L10,5L0,10z" />
        </marker>
      ))}
    </defs>
  );
}
