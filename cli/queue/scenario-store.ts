/**
 * The scenarios of studies, each once, by its hash. With its data files a scenario can have many megabytes,
 * and a study has thousands of runs.
 */
import { createHash } from 'node:crypto';
import { closeOrDisconnect, type QueueServer, type TextQueue } from './server.ts';

const LIST = 'peerscope-scenarios';

export class ScenarioStore {
  private readonly list: TextQueue;
  /** The last text that was read, by its hash. */
  private latest = { hash: '', text: '' };

  constructor(server: QueueServer) {
    this.list = server.queue(LIST);
  }

  /** Adds it, unless the server has it. */
  async add(text: string): Promise<void> {
    const jobId = hashText(text);
    if ((await this.list.getJobState(jobId)) === 'unknown') await this.list.add('scenario', text, { jobId });
  }

  /** Null if the server has lost it. */
  async get(hash: string): Promise<string | null> {
    if (hash === this.latest.hash) return this.latest.text;
    const job = await this.list.getJob(hash);
    if (job === undefined) return null;
    this.latest = { hash, text: job.data };
    return job.data;
  }

  /** Removes scenarios older than this. A running study adds its own again. */
  async clean(ageMs: number): Promise<void> {
    await this.list.clean(ageMs, 1_000, 'wait');
  }

  close(): Promise<void> {
    return closeOrDisconnect(this.list);
  }
}

export function hashText(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 40);
}
