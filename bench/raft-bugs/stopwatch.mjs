/**
 * Loaded into a `hunt` before it starts. Ends it at its first finding, or when its processor time
 * is used up, and prints that time. So it needs no option of the checkout that it measures.
 */
import { existsSync, readdirSync, writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const { RAFT_BUGS_FINDINGS: folder = '', RAFT_BUGS_SECONDS: limit } = process.env;

function usedSeconds() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
}

function check() {
  const hasFinding = existsSync(folder) && readdirSync(folder).some((name) => name.endsWith('.yaml'));
  if (hasFinding || usedSeconds() >= Number(limit)) process.exit(0);
}

if (isMainThread) {
  setInterval(check, 100).unref();
  process.on('exit', () => writeSync(1, `${usedSeconds()}\n`));
}
