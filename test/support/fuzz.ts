import { join } from 'node:path';
import { fuzz } from '../../lib/test.ts';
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
