/** Durations that depend on each other. The error says which values would resolve the conflict. */
import { formatDuration, SetupError } from '../../sim/protocol.ts';

/** @param reason why it must be shorter, as a clause. @throws SetupError unless `short` is less than `long`. */
export function requireShorter<K extends string>(
  settings: Readonly<Record<NoInfer<K>, number>>,
  short: K,
  long: K,
  reason: string,
): void {
  const [shortUs, longUs] = [settings[short], settings[long]];
  if (shortUs < longUs) return;
  const message = `${short}: ${formatDuration(shortUs)} must be less than ${long} (${formatDuration(longUs)}), because ${reason}`;
  throw createConflict(message, {
    [short]: formatDuration(Math.ceil(longUs / 2)),
    [long]: formatDuration(3 * shortUs),
  });
}

/** @param remedies values by setting. Each of them alone resolves the conflict; the first is preferred. */
export function createConflict(message: string, remedies: Readonly<Record<string, string | number>>): SetupError {
  return Object.assign(new SetupError(message), { remedies });
}
