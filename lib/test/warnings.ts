import { memoize } from '../../sim/base/collections.ts';

const shownFor = memoize((_system: object) => new Set<string>());

/** Prints each warning once for a system, because a test may run it thousands of times. */
export function warnOnce(warnings: readonly string[], system: object): void {
  const shown = shownFor(system);
  for (const warning of warnings) {
    if (!shown.has(warning)) process.emitWarning(warning, 'PeerscopeWarning');
    shown.add(warning);
  }
}
