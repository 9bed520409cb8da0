/** How a process ends: by itself, or by an error that nobody handles. */
import type { Exit } from '../../program.ts';
import { EventEmitter } from './node/emitter.ts';
import { describeError } from './stack.ts';

/** Thrown through the program's code once it has ended. */
export const HALT = Object.freeze({ reason: 'the process has ended' });

/** It becomes `process`, on which a program may listen for these errors. */
export const processEvents = new EventEmitter();

let exit: Exit | null = null;
let isExiting = false;

export const getExit = (): Exit | null => exit;
export const hasEnded = (): boolean => exit !== null;

/** The first reason counts. */
export function end(kind: Exit['kind'], message: string): void {
  exit ??= { kind, message };
}

export function endWithCode(code: number): void {
  if (!isExiting) {
    isExiting = true;
    notify('exit', code);
  }
  end(code === 0 ? 'exit' : 'crash', `exit code ${code}`);
}

export function reportUncaught(error: unknown): void {
  if (!notify('uncaughtException', error, 'uncaughtException')) end('crash', `uncaught ${describeError(error)}`);
}

export function reportRejection(reason: unknown, promise: Promise<unknown>): void {
  if (notify('unhandledRejection', reason, promise) || notify('uncaughtException', reason, 'unhandledRejection'))
    return;
  end('crash', `unhandled rejection: ${describeError(reason)}`);
}

/** @returns whether the event is dealt with. */
function notify(event: string, ...args: unknown[]): boolean {
  try {
    return hasEnded() || processEvents.emit(event, ...args);
  } catch (error) {
    end('crash', `uncaught ${describeError(error)}`);
    return true;
  }
}
