/**
 * Each version of the code has its own queue, so a study never gets a result from another version.
 * This registry of versions lets a worker explain why it gets no runs.
 */
import type { QueueServer, TextQueue } from './server.ts';

const LIST = 'peerscope';
/** A study without a heartbeat for this long is considered dead. */
const HEARTBEAT_TIMEOUT_MS = 60_000;

export function queueName(code: string): string {
  return `${LIST}-${code}`;
}

/** The heartbeat of a study with this code hash. */
export async function registerVersion(code: string, server: QueueServer): Promise<void> {
  const list = server.queue(LIST);
  const now = String(Date.now());
  await list.add(code, now, { jobId: code });
  await (await list.getJob(code))?.updateData(now);
  await list.close();
}

/**
 * The code hash of another study that waits for workers; null if one with this hash does, or none.
 */
export async function findOtherVersion(code: string, server: QueueServer): Promise<string | null> {
  const list = server.queue(LIST);
  const known = (await list.getWaiting()).filter(({ data }) => Number(data) > Date.now() - HEARTBEAT_TIMEOUT_MS);
  await list.close();
  const wanted: string[] = [];
  for (const { name } of known) if (await hasRuns(server.queue(queueName(name)))) wanted.push(name);
  return wanted.includes(code) ? null : (wanted[0] ?? null);
}

async function hasRuns(queue: TextQueue): Promise<boolean> {
  const count = await queue.getJobCountByTypes('wait', 'active');
  await queue.close();
  return count > 0;
}
