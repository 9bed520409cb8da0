/** The wall clock of a session in a web worker. */
import type { Clock } from '../../../../player/clock.ts';

export function createWorkerClock(): Clock {
  // Browsers have no `setImmediate`, and `setTimeout` waits at least 4 ms. A message does not wait.
  const channel = new MessageChannel();
  const callbacks = new Map<number, () => void>();
  let nextId = 0;
  channel.port1.onmessage = ({ data: id }: MessageEvent<number>) => {
    const callback = callbacks.get(id);
    callbacks.delete(id);
    callback?.();
  };
  return {
    now: () => performance.now(),
    after(ms, callback) {
      const timer = setTimeout(callback, ms);
      return () => clearTimeout(timer);
    },
    soon(callback) {
      const id = nextId++;
      callbacks.set(id, callback);
      channel.port2.postMessage(id);
      return () => {
        callbacks.delete(id);
      };
    },
  };
}
