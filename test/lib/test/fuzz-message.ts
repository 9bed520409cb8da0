import { join } from 'node:path';
import { fuzz } from '../../../lib/test.ts';

/** The message of the failure; null if the test passes. */
export function findFuzzFailure(system, options, folder: string) {
  const context = { task: { file: { filepath: join(folder, 'a.test.ts') } } };
  const ended = new Promise((end) =>
    fuzz('a', system, { ...options, test: (_name, _options, body) => end(body(context)) }),
  );
  return ended.then(
    () => null,
    ({ message }) => message,
  );
}
