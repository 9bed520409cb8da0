/** How much memory a run may use, and a plain message when it needs more. */
import { createRequire } from 'node:module';
import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { InputError } from './errors.ts';

const MIB = 1024 * 1024;

/**
 * No `catch` sees that the heap is full: V8 prints its own stack, and aborts. But just before, it
 * raises the limit and pauses in an attached debugger. This debugger is in-process, and opens no
 * port.
 * @param end must exit the process.
 */
export function onOutOfMemory(end: (error: InputError) => void): void {
  if (!process.features.inspector) return;
  const { Session } = createRequire(import.meta.url)('node:inspector') as typeof import('node:inspector');
  // Created now, because V8 will have raised the heap limit by then.
  const error = outOfMemory();
  const session = new Session();
  session.connect();
  session.on('Debugger.paused', ({ params }) => params.reason === 'OOM' && end(error));
  session.post('Debugger.enable');
}

/** Whether the heap is so small or so full that a moment's work could fill it. */
export function isMemoryScarce(): boolean {
  const { used_heap_size: used, heap_size_limit: limit } = getHeapStatistics();
  return limit < 1024 * MIB || used > limit / 8;
}

export function outOfMemory(): InputError {
  const limit = limitBytes();
  return new InputError(
    `Out of memory: the run needs more than the ${sizeText(limit)} that it may use.\n` +
      `  Try fewer nodes or a shorter run, or look for a state that grows without bound.\n` +
      `  If the queue of an overloaded process grows, lower the rate of the workload.\n  hint: ${memoryHint(limit)}`,
  );
}

/** A container may have less memory than its host. */
const machineBytes = (): number => Math.min(totalmem(), process.constrainedMemory() || Infinity);

export const limitBytes = (): number => getHeapStatistics().heap_size_limit;

export function memoryHint(needed: number): string {
  const all = machineBytes();
  if (needed >= all) return `this machine has ${sizeText(all)} in all`;
  const mib = Math.floor(Math.min(2 * needed, all) / MIB);
  return `NODE_OPTIONS=--max-old-space-size=${mib} in the environment allows more; this machine has ${sizeText(all)}`;
}

export function sizeText(bytes: number): string {
  const mib = Math.round(bytes / MIB);
  return mib < 1024 ? `${mib} MiB` : `${(mib / 1024).toFixed(1)} GiB`;
}
