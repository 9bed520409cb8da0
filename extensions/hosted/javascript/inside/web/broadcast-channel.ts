/** `BroadcastChannel`. As in Node, a message reaches the other channels of that name in the same process. */
import { structuredClone } from '../clone.ts';
import { setImmediate } from '../event-loop.ts';
import { Event, EventTarget } from './events.ts';
import { DOMException } from './exception.ts';

const open = new Set<BroadcastChannel>();

export class BroadcastChannel extends EventTarget {
  readonly name: string;
  onmessage: ((event: Event) => void) | null = null;
  /** Never called, because each message can be read. */
  onmessageerror: ((event: Event) => void) | null = null;

  constructor(name: string) {
    super();
    this.name = String(name);
    this.addEventListener('message', (event) => this.onmessage?.(event));
    open.add(this);
  }

  postMessage(message: unknown): void {
    if (!open.has(this)) throw new DOMException('the channel is closed', 'InvalidStateError');
    for (const other of open) {
      if (other === this || other.name !== this.name) continue;
      const event = Object.assign(new Event('message'), { data: structuredClone(message) });
      setImmediate(() => open.has(other) && other.dispatchEvent(event));
    }
  }

  close(): void {
    open.delete(this);
  }

  ref(): this {
    return this;
  }

  unref(): this {
    return this;
  }
}
