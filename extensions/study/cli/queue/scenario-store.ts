/**
 * The scenarios of studies, each once, by its hash. With its data files a scenario can have many megabytes,
 * and a study has thousands of runs.
 */
import { createHash } from 'node:crypto';
import { MAX_CACHED_SCENARIOS } from '../../run.ts';
import { closeOrDisconnect, type QueueServer, type TextQueue } from './server.ts';

const LIST = 'peerscope-scenarios';

export class ScenarioStore {
  private readonly list: TextQueue;
  /** The last texts that were read, by their hashes. */
  private readonly latest = new Map<string, string>();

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
    const known = this.latest.get(hash);
    if (known !== undefined) return known;
    const job = await this.list.getJob(hash);
    if (job === undefined) return null;
    if (this.latest.size === MAX_CACHED_SCENARIOS) this.latest.clear();
    this.latest.set(hash, job.data);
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
