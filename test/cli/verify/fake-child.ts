/** A stub for the fresh process, which a test can make differ or fail. */
import childProcess from 'node:child_process';
import { EventEmitter } from 'node:events';
import type { TrackRequest } from '../../../cli/verify/child.ts';
import { replace } from '../../support/cli/outside.ts';

export class Child extends EventEmitter {
  readonly requests: TrackRequest[] = [];
  exitCode: number | null = null;
  isEnded = false;
  onRequest = (_: TrackRequest) => {};

  send(request: TrackRequest): void {
    this.requests.push(request);
    this.onRequest(request);
  }

  kill(): void {
    this.isEnded = true;
  }
}

/** Each new process does what the test says. @returns those that were started. */
export function children(onRequest: (request: TrackRequest, child: Child) => void, isReady = true): readonly Child[] {
  const all: Child[] = [];
  replace(childProcess, 'fork', () => () => {
    const child = new Child();
    child.onRequest = (request) => void setImmediate(() => onRequest(request, child));
    if (isReady) setImmediate(() => child.emit('message', 'ready'));
    all.push(child);
    return child;
  });
  return all;
}
