/** The editor's worker, for diagnostics, completion, hover and saving. A timeout replaces it. */
import type { Request, RequestKind, Result } from '../worker/requests.ts';
import { WorkerClient } from '../worker-client.ts';

/** The loader needs minutes for some scenarios with a million processes. */
const TIMEOUT_MS = 10_000;

export class Assistant {
  private readonly workerUrl: string;
  /** Settles when the worker's script has arrived, however long that takes. Null once the worker has ended. */
  private started: Promise<WorkerClient> | null;
  private readonly newest = new Map<RequestKind, Request>();

  constructor(workerUrl: string) {
    this.workerUrl = workerUrl;
    this.started = this.start();
    // The first call reports a failure, or tries again.
    this.started.catch(() => {});
  }

  async call<Kind extends RequestKind>(request: Request & { readonly kind: Kind }): Promise<Result<Kind>> {
    this.newest.set(request.kind, request);
    for (;;) {
      this.started ??= this.start();
      const worker = await this.started;
      let isTooSlow = false;
      const timer = setTimeout(() => {
        isTooSlow = true;
        this.started = null;
        worker.terminate('this scenario is too large for a browser');
      }, TIMEOUT_MS);
      try {
        return await worker.call<Kind>(request);
      } catch (error) {
        // A request that only waited behind a slow one goes to the next worker, unless it is outdated.
        if (isTooSlow || !worker.isTerminated || this.newest.get(request.kind) !== request) throw error;
      } finally {
        clearTimeout(timer);
      }
    }
  }

  private async start(): Promise<WorkerClient> {
    const worker = new WorkerClient(this.workerUrl);
    try {
      // This also builds the schema, which completion needs as soon as the user types.
      await worker.call({ kind: 'hover', text: '', offset: 0 });
      return worker;
    } catch {
      this.started = null;
      worker.terminate();
      throw new Error('the simulator could not be loaded');
    }
  }
}
