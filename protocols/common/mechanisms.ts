/** The names of the parts of a protocol, for the steps of a repair. */
import type { Kinded } from '../../sim/protocol.ts';

/** For each mechanism, the kinds of its messages, timers and tags. */
export type Mechanisms = Readonly<Record<string, readonly string[]>>;

export function findMechanism(mechanisms: Mechanisms, trigger: unknown): string | undefined {
  const { kind = '' } = (trigger ?? {}) as Partial<Kinded>;
  return Object.keys(mechanisms).find((name) => mechanisms[name].includes(kind));
}
