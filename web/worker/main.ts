/**
 * The entry of the web worker. Simulations run here, so that the UI thread stays responsive. This
 * file only connects messages to the handlers in `requests.ts`; `web/worker-client.ts` is the
 * other end.
 */
import { systems } from '../../protocols/registry.ts';
import { createWorkerClock } from './clock.ts';
import { type CallMessage, handle, type ReplyMessage } from './requests.ts';
import { createWorkerState } from './state.ts';

const state = createWorkerState(systems, createWorkerClock());

const reply = (message: ReplyMessage) => postMessage(message);

addEventListener('message', async ({ data: { id, request } }: MessageEvent<CallMessage>) => {
  try {
    const result = await handle(request, state, (update) => reply({ id, update }));
    reply({ id, result });
  } catch (error) {
    reply({ id, error: error instanceof Error ? error.message : String(error) });
  }
});
