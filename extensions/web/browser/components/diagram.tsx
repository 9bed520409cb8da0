/**
 * A space-time diagram: a lane for each process, time downwards, and messages as arrows from where
 * they were sent to where they arrived. Lost ones end in a cross.
 */

import { findLossEnd } from '../../../../player/view-model/space-time.ts';
import type { Flight } from '../../../../player/view-model/view-model.ts';
import { formatClock } from '../format.ts';
import { t } from '../language/t.ts';
import type { DiagramRow, DiagramView } from '../worker/page-state.ts';

interface DiagramProps extends DiagramView {
  readonly id?: string;
  readonly rowHeight: number;
  /** Space below each row, for a text beside the diagram that needs more than `rowHeight`. */
  readonly extraHeights?: readonly number[];
  readonly selected: number | null;
  /** Messages in flight. If given, the diagram has a time axis and ends at the current time. */
  readonly flights?: readonly Flight[];
  readonly onPoint?: (row: DiagramRow | null) => void;
  readonly onClick?: (row: DiagramRow) => void;
}

/** The height of the lane names. They alternate between two rows, because they can be long. */
const TOP = 46;

/** Where a lane is, in percent of the width. Times have a column of their own. */
function lanePosition(lane: number, lanes: number, hasTimes: boolean): number {
  const first = hasTimes ? 1 : 0;
  return (100 * (lane + first + 0.5)) / (lanes + first);
}

export function Diagram({
  lanes,
  rows,
  rowHeight,
  extraHeights = [],
  selected,
  flights,
  onPoint,
  onClick,
  id,
}: DiagramProps) {
  const hasTimes = flights !== undefined;
  const laneOf = new Map(lanes.map(({ address }, index) => [address, lanePosition(index, lanes.length, hasTimes)]));
  const spacing = lanePosition(1, lanes.length, hasTimes) - lanePosition(0, lanes.length, hasTimes);
  const extraAbove = (row: number) =>
    extraHeights.reduce((sum, extra, index) => sum + extra * Math.min(1, Math.max(0, row - index)), 0);
  const yOf = (row: number) => TOP + (Math.max(row, -0.5) + 0.5) * rowHeight + extraAbove(row);
  const bottom = TOP + rows.length * rowHeight + extraAbove(rows.length);
  return (
    <svg id={id} className="diagram" width="100%" height={bottom + (hasTimes ? 28 : 0)} role="img">
      <title>{t('The latest events, as a space-time diagram')}</title>
      <ArrowHeads />
      {[...laneOf].map(([address, x]) => (
        <line key={address} className="lane" x1={`${x}%`} x2={`${x}%`} y1={TOP - 6} y2={bottom} />
      ))}
      <LaneNames lanes={lanes} selected={selected} hasTimes={hasTimes} />
      {rows.map((row, index) => (
        <Message
          key={rowKey(row, index)}
          row={row}
          y={yOf(index)}
          sentY={yOf(row.sentAt ?? 0)}
          laneOf={laneOf}
          spacing={spacing}
        />
      ))}
      {flights?.map((flight) => {
        const [from, to] = [laneOf.get(flight.from), laneOf.get(flight.to)];
        if (from === undefined || to === undefined || from === to) return null;
        const sentY = yOf(rows.findLastIndex(({ us }) => us <= flight.sentAtUs));
        const reached = from + (to - from) * flight.progress;
        return (
          <line key={flight.sequence} className="sent" x1={`${from}%`} y1={sentY} x2={`${reached}%`} y2={bottom} />
        );
      })}
      {rows.map((row, index) => (
        // biome-ignore lint/a11y/noStaticElementInteractions: the log has the same events as buttons
        <g
          key={rowKey(row, index)}
          className={onClick === undefined ? '' : 'event'}
          onPointerEnter={() => onPoint?.(row)}
          onPointerLeave={() => onPoint?.(null)}
          onClick={() => onClick?.(row)}
        >
          <rect className="row" y={yOf(index) - rowHeight / 2} width="100%" height={rowHeight} />
          {hasTimes && row.us !== rows[index - 1]?.us && (
            <text className="axis" y={yOf(index) + 5}>
              {formatClock(row.us, 2)}
            </text>
          )}
          {row.kind !== 'loss' && (
            <circle
              className={row.rating === 'wrong' ? 'moment wrong' : `moment ${row.kind}`}
              cx={`${laneOf.get(row.process) ?? -100}%`}
              cy={yOf(index)}
              r={row.kind === 'timer' ? 3 : 4.5}
            />
          )}
        </g>
      ))}
      {hasTimes && (
        <>
          <line className="present" x1="0" x2="100%" y1={bottom} y2={bottom} />
          <text className="now-followed" y={bottom + 20}>
            {t('now')}
          </text>
        </>
      )}
    </svg>
  );
}

interface LaneNamesProps extends Pick<DiagramProps, 'lanes' | 'selected'> {
  readonly hasTimes: boolean;
}

export function LaneNames({ lanes, selected, hasTimes }: LaneNamesProps) {
  return lanes.map(({ address, name }, index) => (
    <text
      key={address}
      className={address === selected ? 'name chosen' : 'name'}
      x={`${lanePosition(index, lanes.length, hasTimes)}%`}
      y={index % 2 === 0 ? 16 : 34}
      textAnchor="middle"
    >
      {name}
    </text>
  ));
}

/** One event can have several rows. */
const rowKey = ({ event }: DiagramRow, index: number) => `${event} ${index}`;

interface MessageProps {
  readonly row: DiagramRow;
  readonly y: number;
  readonly sentY: number;
  readonly laneOf: ReadonlyMap<number, number>;
  readonly spacing: number;
}

function Message({ row: { kind, process, peer, sentAt, isOnTheWay }, y, sentY, laneOf, spacing }: MessageProps) {
  const [from, to] = [laneOf.get(peer), laneOf.get(process)];
  if (sentAt === null || from === undefined || to === undefined || from === to) return null;
  const isLost = kind === 'loss';
  const end = isOnTheWay ? findLossEnd(from, to, spacing) : to;
  return (
    <>
      <line
        className={isLost ? 'sent dashed' : 'sent'}
        x1={`${from}%`}
        y1={sentY}
        x2={`${end}%`}
        y2={y}
        markerEnd={isLost ? undefined : 'url(#arrives)'}
      />
      {isLost && (
        <text className="lost" x={`${end}%`} y={y + 5} textAnchor="middle">
          ×
        </text>
      )}
    </>
  );
}

/** The head of an arrow ends where the dot of the event begins. */
function ArrowHeads() {
  return (
    <defs>
      <marker
        id="arrives"
        className="head sent"
        viewBox="0 0 10 10"
        refX="16"
        refY="5"
        markerWidth="9"
        markerHeight="9"
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0,0L10,5L0,10z" />
      </marker>
    </defs>
  );
}
