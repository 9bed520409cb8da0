/** The rows of several runs. The view model is that of the dashboard. */
import type { CSSProperties } from 'react';
import type { Board } from '../../../../player/side-by-side/board.ts';
import { formatLatency, formatMessages, formatPercent, formatTime } from '../../../../player/side-by-side/format.ts';
import { type Cell, markCell } from '../../../../player/side-by-side/marks.ts';
import type { BoardRow, Strip } from '../../../../player/side-by-side/rows.ts';
import { formatDuration } from '../../../../sim/base/time.ts';
import { t, tRun } from '../language/t.ts';

const CLASSES = ['correct', 'wrong', 'noResult'] as const;
/** One failure among many requests must still be visible. */
const LEAST_PERCENT = { wrong: 20, noResult: 35 };

const joinSentences = (sentences: readonly string[]) => sentences.map(tRun).join(' ');

export function BoardView({ board, onOpen }: { readonly board: Board; readonly onOpen: (run: number) => void }) {
  const { phases, rows, meanings } = board;
  const names = { correct: board.isJudged ? t('correct') : t('done'), wrong: t('wrong'), noResult: t('no result') };
  const cells = rows.flatMap(({ strips }) => strips.flatMap((strip) => strip.cells.flat()));
  const isAnyWaiting = cells.some((cell) => markCell(cell).kind === 'open');
  return (
    <section
      className="board"
      style={{ '--phases': phases.map(({ cells }) => `minmax(0, ${cells}fr)`).join(' ') } as CSSProperties}
    >
      <h1>{joinSentences(board.faults)}</h1>
      <p className="conditions">{joinSentences(board.terms)}</p>
      <p className={board.isFair ? 'conditions' : 'conditions unfair'}>{joinSentences(board.conditions)}</p>
      <div className="line heads">
        <div className="phases">
          {phases.map(({ fromUs, name }) => (
            <span key={fromUs}>
              {formatTime(fromUs)} <b>{tRun(name)}</b>
            </span>
          ))}
        </div>
        <div className="shares">
          <span className="period">{tRun(board.period)}</span>
          <span>{t('latency if correct')}</span>
          <span>{t('messages per peer/s')}</span>
          {CLASSES.map((name) => (
            <b key={name} className={name}>
              {names[name]}
            </b>
          ))}
          <span>{t('total')}</span>
        </div>
      </div>
      {rows.map((row, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two levels may have one label, and rows never move
        <Row key={index} row={row} onOpen={() => onOpen(index)} />
      ))}
      {board.traits.map(({ heading, traits }) => (
        <div key={heading} className="traits">
          <b>{tRun(heading)}</b>
          <ul>
            {traits.map(({ name, text }) => (
              <li key={name}>
                {text !== null && tRun(text)} <code>{name}</code>
              </li>
            ))}
          </ul>
        </div>
      ))}
      <ul className="meanings">
        <li>
          <i className="wrong" /> <b className="wrong">{names.wrong}</b> {tRun(meanings.wrong)}
        </li>
        <li>
          <i className="noResult" /> <b className="noResult">{names.noResult}</b> {tRun(meanings.noResult)}
        </li>
        <li>
          <i className="correct" /> <b className="correct">{names.correct}</b>
        </li>
        {isAnyWaiting && (
          <li>
            <i className="open" /> {t('waiting, not counted')}
          </li>
        )}
        <li>
          {t('Each bar is {time} of requests, and its height is their share.', {
            time: formatDuration(phases[0].cellUs),
          })}
        </li>
      </ul>
    </section>
  );
}

function Row({ row, onOpen }: { readonly row: BoardRow; readonly onOpen: () => void }) {
  const [shown, more] = [[...row.own, ...row.cause], row.facts];
  const price = [formatLatency(row.latencyUs), formatMessages(row.messages)];
  return (
    <article>
      <h2>
        <button type="button" title={t('Open this run')} onClick={onOpen}>
          {row.label}
        </button>
      </h2>
      {row.strips.map((strip, index) => (
        <StripView key={strip.side} strip={strip} price={index === 0 ? price : []} />
      ))}
      <div className="facts">
        {joinSentences(shown)}{' '}
        {more.length > 0 && (
          <details>
            <summary>{t('More')}</summary> {joinSentences(more)}
          </details>
        )}
      </div>
    </article>
  );
}

function StripView({ strip: { side, cells, counts }, price }: { readonly strip: Strip; readonly price: string[] }) {
  return (
    <div className="line">
      <span className="side-name">{tRun(side)}</span>
      <div className="phases" aria-hidden="true">
        {cells.map((phase, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a phase is its place in time
          <div key={index}>{phase.map(drawCell)}</div>
        ))}
      </div>
      <div className="shares">
        <small>{price[0]}</small>
        <small>{price[1]}</small>
        {CLASSES.map((name) => (
          <b key={name} className={counts[name] > 0 ? name : 'none'}>
            {formatPercent(counts[name], counts.total)}
          </b>
        ))}
        <span>{counts.total}</span>
      </div>
    </div>
  );
}

/** Solid bars for wrong results, and hollow ones above them for none. */
function drawCell(cell: Cell, index: number) {
  const { kind } = markCell(cell);
  const ended = cell.correct + cell.wrong + cell.noResult;
  const failures = (['noResult', 'wrong'] as const).filter((name) => cell[name] > 0);
  return (
    <span key={index}>
      {(kind === 'correct' || kind === 'open') && <i className={kind} />}
      {failures.map((name) => (
        <i
          key={name}
          className={name}
          style={{ height: `${Math.max(LEAST_PERCENT[name], (100 * cell[name]) / ended)}%` }}
        />
      ))}
    </span>
  );
}
