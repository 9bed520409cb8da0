/** The times beside the rows of a sequence diagram. The web UI imports this, and not the simulator. */
import type { SequenceRow } from './sequence.ts';

/** With as few digits as tell the rows apart. Empty for a row in flight, or one at the time of the row above. */
export function formatRowTimes(rows: readonly SequenceRow[]): readonly string[] {
  const times = rows.filter(({ kind }) => kind !== 'in flight').map(({ us }) => us);
  const format = (us: number, digits: number) => `${(us / 1e6).toFixed(digits)}s`;
  const isEnough = (digits: number) => new Set(times.map((us) => format(us, digits))).size === new Set(times).size;
  const digits = [1, 2].find(isEnough) ?? 3;
  const texts = times.map((us) => format(us, digits));
  return rows.map((_, index) => (texts[index] === texts[index - 1] ? '' : (texts[index] ?? '')));
}
