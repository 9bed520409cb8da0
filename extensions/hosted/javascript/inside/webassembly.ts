/** `WebAssembly`, with the guard against endless loops in each module (`../wasm-guard.ts`). */
import { WASM_EXPORTS } from '../boundary.ts';
import { checkBudget } from './guard.ts';
import { type AnyFunction, outside } from './outside.ts';
import { refuse } from './refusals.ts';

type Source = ArrayBuffer | ArrayBufferView;
type Instance = { readonly exports: Record<string, unknown> };

/** The types of Node do not have it. */
declare const WebAssembly: {
  validate(source: Source): boolean;
  readonly Module: new (source: Source, options?: unknown) => object;
  readonly Instance: new (module: object, imports?: unknown) => Instance;
};

const { Module: NativeModule, Instance: NativeInstance } = WebAssembly;

/** A table takes no function of JavaScript. This module exports its import `a.a` as `a`. */
const RELAY = [0, 97, 115, 109, 1, 0, 0, 0, 1, 4, 1, 96, 0, 0, 2, 7, 1, 1, 97, 1, 97, 0, 0, 7, 5, 1, 1, 97, 0, 0];

/** The program holds the module that it has compiled, and its instances run the guarded twin. */
const twins = new WeakMap<object, object>();
let relay: Instance | undefined;
let hasUnguardedInstance = false;

export const runsUnguardedCode = (): boolean => hasUnguardedInstance;

const Module = new Proxy(NativeModule, {
  construct(target, [source, options], subclass) {
    const module = Reflect.construct(target, [source, options], subclass);
    const bytes = ArrayBuffer.isView(source)
      ? new Uint8Array(source.buffer, source.byteOffset, source.byteLength)
      : new Uint8Array(source);
    const guarded = outside.guardWebAssembly(bytes);
    // With its counters, a module may exceed a limit of V8 on size.
    if (guarded !== null && WebAssembly.validate(guarded)) twins.set(module, new NativeModule(guarded, options));
    return module;
  },
});

const Instance = new Proxy(NativeInstance, {
  construct(target, [module, imports], subclass) {
    const twin = twins.get(module);
    hasUnguardedInstance ||= twin === undefined;
    const instance = Reflect.construct(target, [twin ?? module, imports], subclass);
    return twin === undefined ? instance : startGuarded(instance);
  },
});

function startGuarded(instance: Instance): Instance {
  const { [WASM_EXPORTS.table]: table, [WASM_EXPORTS.start]: start, ...exports } = instance.exports;
  relay ??= new NativeInstance(new NativeModule(Uint8Array.from(RELAY)), { a: { a: checkBudget } });
  (table as { set: AnyFunction }).set(0, relay.exports.a);
  (start as AnyFunction | undefined)?.();
  return Object.defineProperty(instance, 'exports', { value: Object.freeze(Object.setPrototypeOf(exports, null)) });
}

/** V8 compiles WebAssembly in the background, and would settle its promises at any time. */
export function makeWebAssemblySynchronous(): void {
  Object.assign(WebAssembly, {
    Module,
    Instance,
    compile: async (source: Source) => new Module(source),
    async instantiate(source: Source, imports: unknown) {
      if (Object.prototype.toString.call(source) === '[object WebAssembly.Module]')
        return new Instance(source, imports);
      const module = new Module(source);
      return { module, instance: new Instance(module, imports) };
    },
    compileStreaming: async () => refuse('WebAssembly.compileStreaming'),
    instantiateStreaming: async () => refuse('WebAssembly.instantiateStreaming'),
  });
}
