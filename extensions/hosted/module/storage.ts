/**
 * The disk of a module. Calls wait in a queue, and are then carried out together with one
 * `ctx.save`, as a group commit. So other inputs, and a crash, can come before a write.
 */
import type { CallResult, StorageCall } from './lines.ts';
import { getIndex, type Stored, withWrite } from './stored.ts';

/** From the first call in the queue until all are carried out. The fault `disk` adds to it. */
export const STORAGE_DELAY_US = 1000;

export const isWrite = ({ kind }: StorageCall) => kind === 'set' || kind === 'delete';

/** @param save returns false if the disk is full. */
export function commit(
  before: Stored,
  calls: readonly StorageCall[],
  save: (stored: Stored) => boolean,
): { readonly stored: Stored; readonly results: readonly CallResult[] } {
  let stored = before;
  const results = calls.map((call): CallResult => {
    if (!isWrite(call)) return read(stored, call);
    stored = withWrite(stored, [call.key, call.value]);
    return { kind: 'result', call: call.call };
  });
  if (stored === before || save(stored)) return { stored, results };
  const refuse = (call: StorageCall): CallResult => ({ kind: 'disk full', call: call.call });
  return { stored: before, results: calls.map((call) => (isWrite(call) ? refuse(call) : read(before, call))) };
}

function read(stored: Stored, { kind, call, key }: StorageCall): CallResult {
  const index = getIndex(stored);
  if (kind === 'keys') return { kind: 'result', call, value: [...index.keys()].sort() };
  return { kind: 'result', call, ...(index.has(key) && { value: index.get(key) }) };
}
