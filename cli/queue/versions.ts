/**
 * Each version of the code has a queue of its own, so a run never comes from another version than
 * the study. This list of versions lets a worker say why it gets no run.
 */
import type { QueueServer, TextQueue } from './server.ts';

const LIST = 'peerscope';
/** A study gives a sign of life more often than that. Without one, it was killed. */
const HEARTBEAT_TIMEOUT_MS = 60_000;

export function queueName(code: string): string {
  return `${LIST}-${code}`;
}

/** Says that a study with this code is there now. */
export async function registerVersion(code: string, server: QueueServer): Promise<void> {
  const list = server.queue(LIST);
  const now = String(Date.now());
  await list.add(code, now, { jobId: code });
  await (await list.getJob(code))?.updateData(now);
  await list.close();
}

/** Another code whose study waits for workers, if there is none with this code. */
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
