import { join } from 'node:path';
import { systemsWith } from '../../lib/test/scenario.ts';
import { loadVariations } from '../../lib/test/variations.ts';
import { fuzz } from '../../lib/test.ts';
import { runVariation } from '../../sim/tools/hunt/seed.ts';
import { captureWarnings } from './sim/tools.ts';

/** Runs a `fuzz` test as a runner would. `failure` is null for a pass; the files of a failure go into the folder. */
export async function runFuzz(system: object, options: object, folder: string) {
  const warnings = captureWarnings();
  const bodies: ((context: unknown) => Promise<void>)[] = [];
  // A copy, because each warning is printed only once for a system.
  fuzz('test', { ...system }, { ...options, test: (_name, _options, body) => bodies.push(body) });
  const failure = await bodies[0]({ filePath: join(folder, 'some.test.ts') }).then(
    () => null,
    (error: Error) => error.message,
  );
  return { failure, warnings };
}

/** The failures that `fuzz` finds with the first seed that has any. They are not shrunk, which takes most of its time. */
export function findFirstFailures(system: object, options: object, runs: number) {
  const { base } = loadVariations(system, { strict: false, ...options }, (text) => new Error(text));
  for (let seed = 1; seed <= runs; seed++) {
    const { failures } = runVariation(base, seed, { systems: systemsWith(system) });
    if (failures.length > 0) return failures;
  }
  return [];
}
