import { formatNumber } from '../base/format.ts';
import { formatInstant } from './incident-text.ts';

/** What a line says about those of its kind that follow it and are left out. */
export interface Followers {
  readonly similar?: number;
  /** The time of the last of them, and the name of its process. Both are missing if they are not known. */
  readonly untilUs?: number;
  readonly lastAt?: string;
}

/** `(5 more, the last by n7 at 21.828s)`; empty for none. */
export function formatFollowers({ similar = 0, untilUs, lastAt = '', at }: Followers & { at: string }): string {
  if (similar === 0) return '';
  if (untilUs === undefined) return `(${formatNumber(similar)} more)`;
  const who = lastAt === at || lastAt === '' ? '' : `by ${lastAt} `;
  const last = `${similar === 1 ? '' : ', the last'} ${who}at ${formatInstant(untilUs)}`;
  return `(${formatNumber(similar)} more${last})`;
}
