import { formatNumber } from '../base/format.ts';
import { formatInstant } from './incident-text.ts';

/** What a line says about those of its kind that follow it and are left out. */
export interface Followers {
  readonly similar?: number;
  /** The time of the last of them, and the name of its process. */
  readonly untilUs?: number;
  readonly lastAt?: string;
}

/** `(5 more, the last by n7 at 21.828s)`; empty for none. */
export function formatFollowers({ similar = 0, untilUs = 0, lastAt = '', at }: Followers & { at: string }): string {
  const who = lastAt === at || lastAt === '' ? '' : `by ${lastAt} `;
  const last = `${similar === 1 ? '' : ', the last'} ${who}at ${formatInstant(untilUs)}`;
  return similar === 0 ? '' : `(${formatNumber(similar)} more${last})`;
}
