/** The editor's worker, for diagnostics, completion and hover. A timeout replaces it. */
import { type Call, WorkerClient } from '../worker-client.ts';

/** The loader needs minutes for some scenarios with a million processes. */
const TIMEOUT_MS = 10_000;

export class Assistant {
  private readonly workerUrl: string;
  private worker: WorkerClient;

  constructor(workerUrl: string) {
    this.workerUrl = workerUrl;
    this.worker = new WorkerClient(workerUrl);
  }

  readonly call: Call = (request) => {
    const timer = setTimeout(() => this.restart(), TIMEOUT_MS);
    return this.worker.call(request).finally(() => clearTimeout(timer));
  };

  private restart(): void {
    this.worker.terminate('this scenario is too large for a browser');
    this.worker = new WorkerClient(this.workerUrl);
  }
}
