/** Synchronous messages between two threads. */
import { type MessagePort, receiveMessageOnPort } from 'node:worker_threads';

export class Mailbox {
  private readonly port: MessagePort;
  /** In shared memory: how many messages were sent to each side. */
  private readonly counts: Int32Array;
  private readonly side: 0 | 1;
  private received = 0;

  constructor(port: MessagePort, counts: Int32Array, side: 0 | 1) {
    this.port = port;
    this.counts = counts;
    this.side = side;
  }

  send(message: unknown): void {
    this.port.postMessage(message);
    Atomics.add(this.counts, 1 - this.side, 1);
    Atomics.notify(this.counts, 1 - this.side);
  }

  /** Blocks until there is a message; undefined after the timeout. */
  receive<T>(timeoutMs = Infinity): T | undefined {
    // A notification may be the late one of the previous message.
    while (Atomics.load(this.counts, this.side) === this.received)
      if (Atomics.wait(this.counts, this.side, this.received, timeoutMs) === 'timed-out') return undefined;
    this.received++;
    return receiveMessageOnPort(this.port)?.message;
  }
}
