/** What Node's functions do with the option `signal`. */

import type { AbortSignal } from '../web/events.ts';
import { requireSignal, requireType } from './errors.ts';

export interface Abortable {
  readonly signal?: AbortSignal | undefined;
}

export function createAbortError({ reason }: Pick<AbortSignal, 'reason'>): Error {
  const error = new Error('The operation was aborted', { cause: reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** A promise that the signal rejects. @param start returns what undoes it, which is called in any case. */
export function waitAbortably<T>(
  options: Abortable,
  start: (resolve: (value: T) => void, reject: (error: unknown) => void) => () => void,
): Promise<T> {
  return new Promise((resolve, reject) => {
    requireType('options', options, 'object');
    const { signal } = options;
    requireSignal(signal);
    if (signal?.aborted) throw createAbortError(signal);
    const settle =
      <Value>(how: (value: Value) => void) =>
      (value: Value) => {
        undo();
        signal?.removeEventListener('abort', onAbort);
        how(value);
      };
    const onAbort = () => settle(reject)(createAbortError(signal!));
    const undo = start(settle(resolve), settle(reject));
    signal?.addEventListener('abort', onAbort);
  });
}
