/** Settings multiply each other, so each may be within its limit while the start fits into no memory. */
import { formatNumber, SetupError } from '../../sim/protocol.ts';

const LIMITS = { files: 50_000_000, subscriptions: 50_000_000, 'virtual nodes': 10_000_000, replicas: 1_000_000 };

/** Call it before anything is made for them. @param each the value of `setting`, for each of the `holders`. */
export function checkStartSize(setting: string, things: keyof typeof LIMITS, holders: number, each: number): void {
  if (holders * each <= LIMITS[things]) return;
  const [found, most] = [holders * each, LIMITS[things]].map((count) => formatNumber(count));
  const product = `${formatNumber(holders)} × ${formatNumber(each)}`;
  throw new SetupError(`${setting}: that makes ${found} ${things} in all (${product}), expected at most ${most}`);
}
