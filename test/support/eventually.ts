import { setTimeout } from 'node:timers/promises';

/** Far more than any machine needs, so that only a condition that never becomes true fails. A test may take longer. */
export const PATIENCE_MS = 120_000;
const BETWEEN_LOOKS_MS = 10;

/** Waits until the condition is true. */
export async function eventually(what: string, condition: () => boolean | Promise<boolean>): Promise<void> {
  const endMs = performance.now() + PATIENCE_MS;
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`It never came to this: ${what}`);
    await setTimeout(BETWEEN_LOOKS_MS);
  }
}
