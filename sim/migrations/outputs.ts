/** Outputs of format 1 have no `isLimit`. Only the texts of those versions tell it. */
import type { Exit, Output } from '../contract/hosting.ts';

const MISSING_FEATURE =
  /is not available in a simulation|not implemented on js|\b(Deno|Bun) is not defined|^fatal error: out of memory|^the system refuses another thread/m;

function wasLimit({ kind, message }: Exit, log: readonly string[]): boolean {
  if (kind === 'hang') return !message.startsWith('a deadlock');
  return kind === 'crash' && MISSING_FEATURE.test([message, ...log].join('\n'));
}

export function markLimits(steps: ReadonlyMap<string, Output>): ReadonlyMap<string, Output> {
  const marked = new Map(steps);
  for (const [id, output] of steps) {
    const { exit, log } = output;
    if (exit !== null && wasLimit(exit, log)) marked.set(id, { ...output, exit: { ...exit, isLimit: true } });
  }
  return marked;
}
