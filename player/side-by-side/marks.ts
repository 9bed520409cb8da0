/** The cells of a strip. The web page imports this file, so it must import no code of the simulator. */
import type { RequestClass } from '../../sim/report/requests.ts';

/** The requests that began in one period. */
export type Cell = Readonly<Record<RequestClass, number>>;

/** How a cell is drawn. Each wrong result has a mark, however many others the cell has. */
export interface Mark {
  /** `both`: fewer wrong results than missing ones. `open`: nothing has failed, but most requests wait. */
  readonly kind: 'empty' | 'open' | 'correct' | 'wrong' | 'noResult' | 'both';
  /** Of the ended requests: the share that the kind names. */
  readonly share: number;
}

export function markCell({ correct, wrong, noResult, unfinished }: Cell): Mark {
  const ended = correct + wrong + noResult;
  if (wrong > 0 && wrong >= noResult) return { kind: 'wrong', share: wrong / ended };
  if (noResult > 0) return { kind: wrong > 0 ? 'both' : 'noResult', share: (wrong + noResult) / ended };
  return { kind: unfinished > correct ? 'open' : ended > 0 ? 'correct' : 'empty', share: 1 };
}
