/** V8 flags that make the command faster. They do not affect any run. */
import { setFlagsFromString } from 'node:v8';
import { SECOND } from '../../sim/base/time.ts';
import type { Plan } from '../../sim/index.ts';

/** Early in a run all operations are still pending, so V8 would pretenure such objects forever. */
export function tuneCollector(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
  // By default the heap may grow to four times what is in use, and most of it is garbage.
  setFlagsFromString('--heap-growing-percent=60');
}

/** Nodes times virtual duration. A run below this takes a second or two. */
const SHORT_US = 100_000 * SECOND;

/** A short run ends before aggressive optimization pays off. */
export function tuneCompiler({ nodes, participants, durationUs }: Plan): void {
  if ((nodes ?? participants.length) * durationUs > SHORT_US) return;
  setFlagsFromString('--max-inlined-bytecode-size-cumulative=150');
  // Later versions have no such flag.
  if (process.versions.node.startsWith('20.')) setFlagsFromString('--interrupt-budget=300000');
}
