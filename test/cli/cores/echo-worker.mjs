/** A worker for the tests of threads: it does what its task says. */

import { workerData } from 'node:worker_threads';

export default function echo(task) {
  if (task === 'arguments') return JSON.stringify(process.argv.slice(2));
  if (task === 'dies') process.exit(1);
  if (task === 'throws') throw new Error('as asked');
  if (task === 'endless') for (;;);
  if (task === 'signals') {
    Atomics.store(workerData, 0, 1);
    Atomics.notify(workerData, 0);
  }
  return `done: ${task}`;
}
