/** The sequence diagram of a step. It is a list, so that long labels wrap and screen readers read it. */
import { useLayoutEffect, useRef } from 'react';
import { formatRowTimes } from '../../../../player/lesson/row-times.ts';
import type { SequenceDiagram, SequenceRow } from '../../../../player/lesson/sequence.ts';
import { t, tRun } from '../language/t.ts';

interface SequenceProps {
  readonly diagram: SequenceDiagram;
  /** Of its run, if there are two. */
  readonly label?: string | undefined;
}

/** The height is shared among at least this many rows, so that a few do not drift apart. */
const MIN_ROWS = 8;

export function Sequence({ diagram: { lanes, rows, isCut }, label }: SequenceProps) {
  const times = formatRowTimes(rows);
  const box = useRef<HTMLElement>(null);
  const latest = `${rows.length} ${rows.at(-1)?.us}`;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new row scrolls to the present
  useLayoutEffect(() => void box.current?.scrollTo(0, box.current.scrollHeight), [latest]);
  return (
    <section
      className="sequence"
      ref={box}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
      tabIndex={0}
      aria-label={label === undefined ? t('Sequence diagram') : t(label)}
    >
      <div className="lane-names" aria-hidden="true">
        {lanes.map((name) => (
          <b key={name}>{name}</b>
        ))}
      </div>
      <ol
        style={{
          backgroundSize: `${100 / lanes.length}% 100%`,
          gridTemplateRows: `repeat(${Math.max(MIN_ROWS, rows.length)}, auto)`,
        }}
      >
        {isCut && (
          <li>
            <time>…</time>
          </li>
        )}
        {rows.map((row, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: rows have no other identity
          <li key={index} data-kind={row.kind} data-rating={row.rating}>
            <time>{times[index]}</time>
            <Row row={row} lanes={lanes} />
          </li>
        ))}
      </ol>
    </section>
  );
}

function Row({ row, lanes }: { readonly row: SequenceRow; readonly lanes: readonly string[] }) {
  const { kind, from, to } = row;
  const percent = (lane: number) => `${(100 * lane) / lanes.length}%`;
  const spacer = (width: number) => ({ flex: `0 ${1000 / width} ${percent(width)}` });
  const middle = kind === 'banner' ? lanes.length / 2 : (from + to + 1) / 2;
  const isArrow = kind !== 'event' && kind !== 'banner';
  return (
    <div>
      {/* Both spacers shrink alike, so the label is centred between them until it meets an edge. */}
      <p>
        <i style={spacer(middle)} />
        <span>
          {kind !== 'banner' && <span className="unseen">{`${isArrow ? `${lanes[from]} → ` : ''}${lanes[to]}: `}</span>}
          {kind === 'event' && row.rating !== null && (row.rating === 'right' ? '✓ ' : '✕ ')}
          {tRun(row.text)}
          <Remark row={row} />
        </span>
        <i style={spacer(lanes.length - middle)} />
      </p>
      {isArrow && (
        <i
          className={to > from ? 'shaft' : 'shaft back'}
          style={{ marginLeft: percent(Math.min(from, to) + 0.5), width: percent(Math.abs(to - from)) }}
        />
      )}
    </div>
  );
}

function Remark({ row: { kind, sentAt } }: { readonly row: SequenceRow }) {
  if (kind === 'lost') return <small> ({t('lost')})</small>;
  if (kind === 'in flight') return <small> ({t('in flight')})</small>;
  return sentAt === null ? null : <small> ({t('sent at {time}', { time: sentAt })})</small>;
}
