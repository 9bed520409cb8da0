/**
 * A process as a realm: a `vm` context with its own globals and its own queue of promise jobs. So
 * all that an input causes, through any number of `await`s, happens in one synchronous step.
 */

import { isBuiltin } from 'node:module';
import { getHeapStatistics, promiseHooks } from 'node:v8';
import vm from 'node:vm';
import type { Launch, Output, Process } from '../program.ts';
import type { BundledFile, Inside, Outside, Setup, StepArguments } from './boundary.ts';
import { readPrelude } from './prelude.ts';
import { guardWebAssembly } from './wasm-guard.ts';

/** What one step may take. Most endless loops end much earlier, by `inside/guard.ts`. */
const MAX_STEP_MS = 20_000;
const MAX_STEP_BYTES = 500_000_000;

/** With `afterEvaluate`, each script is followed by the promise jobs of its context. */
const EMPTY_SCRIPT = new vm.Script('');

let prelude: vm.Script | undefined;
const scripts = new WeakMap<BundledFile, vm.Script>();

/** @param thread what a realm in a thread of its own is given. */
export function startRealm(
  files: readonly BundledFile[],
  setup: Setup,
  launch: Launch,
  thread?: { readonly block: (output: Output) => StepArguments; readonly prelude: string },
): Process {
  // Without this constant, each use of a global would go through an interceptor in C++.
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY, { microtaskMode: 'afterEvaluate' });
  const budget = new Budget();
  const block = (output: Output) => {
    budget.reset();
    return thread!.block(output);
  };
  const outside: Outside = {
    ...setup,
    ...launch,
    files,
    instantiate: (index) => compileOnce(files[index]).runInContext(context),
    runMicrotasks: () => EMPTY_SCRIPT.runInContext(context),
    isBuiltin,
    getBuiltin: (name) => (isBuiltin(name) ? process.getBuiltinModule(name) : undefined),
    web: { DOMException, structuredClone },
    isOverBudget: () => budget.isExceeded(),
    guardWebAssembly,
    block: thread === undefined ? null : block,
  };
  prelude ??= new vm.Script(thread?.prelude ?? readPrelude(), { filename: 'peerscope:prelude' });
  const inside: Inside = prelude.runInContext(context)(outside);
  let isFirstStep = true;
  return {
    step(...step) {
      budget.reset();
      // The guard inside cannot stop all WebAssembly, and most programs start theirs in their first step.
      const needsWatchdog = thread === undefined && !setup.hasOwnGuard && (isFirstStep || inside.runsUnguardedCode());
      isFirstStep = false;
      const { lines, log, wakeUs, exit, refused } = watchPromises(inside, () =>
        needsWatchdog ? stepWithWatchdog(inside, step) : inside.step(...step),
      );
      // Copies, because an object of the realm would keep the whole realm in memory.
      return {
        lines: [...lines],
        log: [...log],
        wakeUs,
        exit: exit && { ...exit },
        ...(refused && { refused: [...refused] }),
      };
    },
    stop() {},
  };
}

/** All realms of a program share the compiled code. Each line keeps its number. */
function compileOnce(file: BundledFile): vm.Script {
  return scripts.getOrInsertComputed(file, () => {
    const variables = 'exports, require, module, __filename, __dirname, $import, $importMeta, $link';
    // Two functions, so that the file may declare a `__dirname` of its own.
    const source = `(function (${variables}) { return ${file.code}})`;
    return new vm.Script(source, { filename: file.name });
  });
}

/** The real time and memory of a step. Short steps never ask, and so cost nothing. */
class Budget {
  private start: { readonly ms: number; readonly bytes: number } | null = null;
  private measuredMs = 0;

  reset(): void {
    this.start = null;
  }

  isExceeded(): boolean {
    const ms = performance.now();
    if (ms - this.measuredMs < 10) return false;
    this.measuredMs = ms;
    const { used_heap_size, external_memory } = getHeapStatistics();
    const bytes = used_heap_size + external_memory;
    this.start ??= { ms, bytes };
    return ms - this.start.ms > MAX_STEP_MS || bytes - this.start.bytes > MAX_STEP_BYTES;
  }
}

let running: Inside | null = null;
let isHooked = false;

/** Tells the realm of its promises, so that it can find unhandled rejections. */
function watchPromises(inside: Inside, step: () => Output): Output {
  if (!isHooked) {
    isHooked = true;
    const unhook = promiseHooks.createHook({
      init: (promise, parent) => running?.onCreated(promise, parent),
      settled: (promise) => running?.onSettled(promise),
    });
    // The hook slows down all promises, but is too costly to set for each step.
    queueMicrotask(() => {
      unhook();
      isHooked = false;
    });
  }
  running = inside;
  try {
    return step();
  } finally {
    running = null;
  }
}

let watchdog: { readonly context: vm.Context; readonly script: vm.Script } | undefined;

/** Node's own timeout can interrupt any code, but starts a thread each time: about 0.2 ms. */
function stepWithWatchdog(inside: Inside, step: StepArguments): Output {
  watchdog ??= { context: vm.createContext(), script: new vm.Script('step()') };
  const { context, script } = watchdog;
  context.step = () => inside.step(...step);
  try {
    return script.runInContext(context, { timeout: MAX_STEP_MS + 1000 });
  } catch (error) {
    if ((error as { code?: string }).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error;
    return inside.abandon();
  } finally {
    context.step = null;
  }
}
