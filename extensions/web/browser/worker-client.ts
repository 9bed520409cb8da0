/** The UI's end of one web worker. `worker/requests.ts` lists what can be called. */
import type { CallMessage, ReplyMessage, Request, RequestKind, Result, Update } from './worker/requests.ts';

/**
 * Sends a request. The worker starts requests in the order in which they were sent.
 * @param onUpdate gets what the handler emits before it ends.
 * @returns a promise that rejects if the handler throws, or if the worker crashes or is terminated.
 */
export type Call = <Kind extends RequestKind>(
  request: Request & { readonly kind: Kind },
  onUpdate?: (update: Update<Kind>) => void,
) => Promise<Result<Kind>>;

interface PendingCall {
  onUpdate(update: unknown): void;
  resolve(result: unknown): void;
  reject(error: Error): void;
}

/** A hidden tab draws nothing, but must still learn what has happened, such as the result of an exercise. */
const HIDDEN_FRAME_MS = 250;

export class WorkerClient {
  private readonly worker: Worker;
  private readonly pending = new Map<number, PendingCall>();
  private nextId = 0;
  /** Why the worker was terminated; null while it runs. */
  private termination: Error | null = null;

  /** @param url of the worker's script. */
  constructor(url: string) {
    this.worker = new Worker(url);
    this.worker.onmessage = ({ data }: MessageEvent<ReplyMessage>) => this.receive(data);
    this.worker.onerror = ({ message }) => this.rejectPending(new Error(message));
  }

  get isTerminated(): boolean {
    return this.termination !== null;
  }

  readonly call: Call = (request, onUpdate = () => {}) =>
    new Promise((resolve, reject) => {
      if (this.termination !== null) throw this.termination;
      const id = this.nextId++;
      this.worker.postMessage({ id, request } satisfies CallMessage);
      this.pending.set(id, { onUpdate, resolve, reject });
    });

  /** Call this for each frame that arrives. The worker sends the next one when the browser has drawn this one. */
  askForNextFrame(): void {
    const ask = () => {
      cancelAnimationFrame(animation);
      clearTimeout(timer);
      this.worker.postMessage({ id: this.nextId++, request: { kind: 'nextFrame' } } satisfies CallMessage);
    };
    const animation = requestAnimationFrame(ask);
    const timer = setTimeout(ask, HIDDEN_FRAME_MS);
  }

  /** @param reason the message with which pending and later calls reject. */
  terminate(reason = 'The worker was terminated.'): void {
    this.worker.terminate();
    this.termination = new Error(reason);
    this.rejectPending(this.termination);
  }

  private receive(reply: ReplyMessage): void {
    const call = this.pending.get(reply.id);
    if (call === undefined) return;
    if ('update' in reply) {
      call.onUpdate(reply.update);
      return;
    }
    this.pending.delete(reply.id);
    if ('error' in reply) call.reject(new Error(reply.error));
    else call.resolve(reply.result);
  }

  private rejectPending(error: Error): void {
    for (const { reject } of this.pending.values()) reject(error);
    this.pending.clear();
  }
}
