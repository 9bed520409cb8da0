/** The page's side of `worker.ts`, and the runs that the author opens. */
import type { SessionAction } from '../../../session/action.ts';
import type { RemoteSession } from '../../remote.ts';
import type { RunData } from '../../run-data.ts';
import type { AuthorAnswer, Given, Name, Result } from '../../worker/author.ts';

/** @throws Error if the worker fails, or if another run takes its place first. */
export function ask<N extends Name>(session: RemoteSession, name: N, given: Given<N>): Promise<Result<N>> {
  const { port1, port2 } = new MessageChannel();
  session.ask({ kind: 'author', name, given }, [port2]);
  return new Promise((resolve, reject) => {
    const stop = onAnotherRun(session, () => reject(new Error('Another run was opened.')));
    port1.onmessage = ({ data }: MessageEvent<AuthorAnswer>) => {
      stop();
      port1.close();
      if ('failure' in data) reject(new Error(data.failure));
      else resolve(data.result as Result<N>);
    };
  });
}

/** Ends when the run is on the screen. @throws Error if it cannot be opened. */
export function openRun(session: RemoteSession, run: RunData, actions: readonly SessionAction[] = []): Promise<void> {
  session.open(run, actions);
  return new Promise((resolve, reject) => {
    onAnotherRun(session, (refusal) => (refusal === null ? resolve() : reject(new Error(refusal))));
  });
}

/** Calls back once. @returns a function that ends the wait. */
function onAnotherRun(session: RemoteSession, call: (refusal: string | null) => void): () => void {
  const before = session.getSnapshot();
  const stop = session.subscribe(() => {
    const { run, openError: refusal } = session.getSnapshot();
    if (run === before.run && (refusal === null || refusal === before.openError)) return;
    stop();
    call(refusal);
  });
  return stop;
}
