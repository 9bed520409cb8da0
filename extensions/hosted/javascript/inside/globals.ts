/** The globals of a realm: what a new one lacks, and what is not deterministic in it. */

import { installDate, installTemporal, performance } from './clock.ts';
import { structuredClone } from './clone.ts';
import { queueMicrotask, timerFunctions } from './event-loop.ts';
import { tick } from './guard.ts';
import { fixLocale } from './locale.ts';
import { Buffer } from './node/buffer.ts';
import { webcrypto } from './node/crypto.ts';
import { getBuiltinModule, requireBuiltin } from './node/index.ts';
import { process } from './node/process.ts';
import { outside } from './outside.ts';
import { random } from './random.ts';
import { makeRefusal } from './refusals.ts';
import { trackRejections } from './rejections.ts';
import { installStacks } from './stack.ts';
import { BroadcastChannel } from './web/broadcast-channel.ts';
import { atob, btoa, TextDecoder, TextEncoder } from './web/encoding.ts';
import { eventClasses } from './web/events.ts';
import { makeWebAssemblySynchronous } from './webassembly.ts';

/** When the collector runs is no function of the inputs, so here it never takes anything. */
class StrongRef<T> {
  readonly #target: T;

  constructor(target: T) {
    this.#target = target;
  }

  deref(): T {
    return this.#target;
  }
}

class IdleRegistry {
  register(): void {}
  unregister(): void {}
}

/** A global from a built-in module, which is made only if the program uses it. */
function defineLazyGlobal(name: string, get: () => unknown): void {
  Object.defineProperty(globalThis, name, {
    get,
    set: (value) => Object.defineProperty(globalThis, name, { value, writable: true }),
    configurable: true,
  });
}

export function installGlobals(): void {
  installStacks();
  installDate();
  installTemporal();
  fixLocale();
  trackRejections();
  makeWebAssemblySynchronous();
  Math.random = random;
  Object.assign(process, { getBuiltinModule });
  Object.assign(Atomics, { wait: makeRefusal('Atomics.wait'), waitAsync: makeRefusal('Atomics.waitAsync') });
  Object.defineProperty(globalThis, '$tick', { value: tick });
  for (const name of ['URL', 'URLSearchParams']) defineLazyGlobal(name, () => Reflect.get(requireBuiltin('url'), name));
  defineLazyGlobal('console', () => requireBuiltin('console'));
  Object.assign(
    globalThis,
    timerFunctions,
    eventClasses,
    { global: globalThis, process, Buffer, performance, crypto: webcrypto },
    { queueMicrotask, structuredClone, WeakRef: StrongRef, FinalizationRegistry: IdleRegistry },
    { TextEncoder, TextDecoder, atob, btoa },
    Object.fromEntries(['fetch', 'WebSocket', 'EventSource'].map((name) => [name, makeRefusal(name)])),
    { BroadcastChannel },
    outside.globals,
  );
}
