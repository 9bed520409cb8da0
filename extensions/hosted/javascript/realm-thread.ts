/** The entry of the threads that `thread.ts` starts. */
import { type MessagePort, workerData } from 'node:worker_threads';
import type { Launch, Output } from '../program.ts';
import type { BundledFile, Setup, StepArguments } from './boundary.ts';
import { Mailbox } from './mailbox.ts';
import { startRealm } from './realm.ts';

export interface ThreadData {
  readonly files: readonly BundledFile[];
  readonly setup: Setup;
  readonly launch: Launch;
  readonly prelude: string;
  readonly port: MessagePort;
  readonly counts: Int32Array;
}

const { files, setup, launch, prelude, port, counts } = workerData as ThreadData;
const mailbox = new Mailbox(port, counts, 1);

function block(output: Output): StepArguments {
  mailbox.send(output);
  return mailbox.receive<StepArguments>()!;
}

const realm = startRealm(files, setup, launch, { block, prelude });
for (let step = mailbox.receive<StepArguments>()!; ;) step = block(realm.step(...step));
