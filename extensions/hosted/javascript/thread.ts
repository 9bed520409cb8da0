/**
 * A realm in a thread of its own, for a program that blocks in `fs.readSync(0)`: its stack must
 * wait there for the next step. Only one of the two threads runs at any time.
 */
import { MessageChannel, Worker } from 'node:worker_threads';
import { type Launch, type Output, type Process, ProgramError } from '../program.ts';
import type { BundledFile, Setup } from './boundary.ts';
import { Mailbox } from './mailbox.ts';
import { isBundled, readPrelude } from './prelude.ts';
import type { ThreadData } from './realm-thread.ts';

/** Longer than any step may take. */
const MAX_WAIT_MS = 60_000;

export function startThread(files: readonly BundledFile[], setup: Setup, launch: Launch): Process {
  const { port1, port2 } = new MessageChannel();
  const counts = new Int32Array(new SharedArrayBuffer(8));
  const workerData: ThreadData = { files, setup, launch, prelude: readPrelude(), port: port2, counts };
  const worker = new Worker(new URL(isBundled ? './realm-thread.js' : './realm-thread.ts', import.meta.url), {
    workerData,
    transferList: [port2],
    execArgv: isBundled ? [] : ['--import', new URL('../../../scripts/typescript.mjs', import.meta.url).href],
  });
  worker.unref();
  // If it fails, the step below has reported that already.
  worker.on('error', () => {});
  const mailbox = new Mailbox(port1, counts, 0);
  return {
    step(...step) {
      mailbox.send(step);
      const output = mailbox.receive<Output>(MAX_WAIT_MS);
      if (output === undefined) throw new ProgramError(`${files[0].name}: its thread does not respond`);
      return output;
    },
    stop: () => void worker.terminate(),
  };
}
