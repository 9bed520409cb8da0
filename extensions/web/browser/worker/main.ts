/**
 * The entry of the web worker. Simulations run here, so that the UI thread stays responsive. This
 * file only connects messages to the handlers in `requests.ts`; `extensions/web/browser/worker-client.ts` is the
 * other end.
 */
import { systems } from '../../../../protocols/registry.ts';
import { createWorkerClock } from './clock.ts';
import { type CallMessage, handle, type ReplyMessage } from './requests.ts';
import { createWorkerState } from './state.ts';

const state = createWorkerState(systems, createWorkerClock());

let loaded: Promise<void> | undefined;

/** Runs a module of the user's, which may have a top-level `await`. Requests wait for its end. */
export function load(run: () => Promise<void>): void {
  loaded = loaded?.then(run) ?? run();
}

const reply = (message: ReplyMessage) => postMessage(message);

addEventListener('message', async ({ data: { id, request } }: MessageEvent<CallMessage>) => {
  try {
    await loaded;
    const result = await handle(request, state, (update) => reply({ id, update }));
    reply({ id, result });
  } catch (error) {
    reply({ id, error: error instanceof Error ? error.message : String(error) });
  }
});
