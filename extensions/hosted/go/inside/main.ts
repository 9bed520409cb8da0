/** Runs in the realm: starts a Go program with Go's own `wasm_exec.js`. */
import { files } from './files.ts';
import { createTransfers } from './transfers.ts';

/** The parts that we use of the class that `wasm_exec.js` defines. */
interface Go {
  argv: readonly string[];
  exit(code: number): void;
  readonly exited: boolean;
  readonly mem: DataView;
  /** Go passes arguments and results on its stack. */
  readonly importObject: { readonly gojs: Record<string, (stackPointer: number) => void> };
  run(instance: object): Promise<void>;
  _pendingEvent: { readonly id: number };
  _resume(): void;
}

declare const Go: new () => Go;
declare const WebAssembly: {
  readonly Instance: new (
    module: object,
    imports: object,
  ) => { readonly exports: { readonly fuel: { value: number } } };
};
/** From `../index.ts`. */
declare const goProgram: { readonly module: object; readonly glue: string };

/** How many jumps Go may make before it waits: some seconds' worth. */
const MAX_JUMPS = 500_000_000;

const MILLISECOND_NS = 1_000_000n;
const SECOND_NS = 1_000_000_000n;

/** Programs make identifiers and seeds from the time, so no two nodes have quite the same. */
const nodeOffsetNs = BigInt(Math.floor(Math.random() * 1e6));
/** The wall clock minus the monotonic one. */
let wallOffsetNs = 0n;

/** `wasm_exec.js` reads `Date`, and would give all calls in a millisecond the same time. */
function readWallNs(): bigint {
  const monotonicNs = process.hrtime.bigint();
  const offsetNs = BigInt(Date.now()) * MILLISECOND_NS - monotonicNs;
  const hasJumped = Math.abs(Number(offsetNs - wallOffsetNs)) > 2 * Number(MILLISECOND_NS);
  if (hasJumped) wallOffsetNs = offsetNs;
  return monotonicNs + wallOffsetNs + nodeOffsetNs;
}

function replaceClocks(go: Go): void {
  const { gojs } = go.importObject;
  gojs['runtime.nanotime1'] = (stack) => go.mem.setBigInt64((stack >>> 0) + 8, process.hrtime.bigint(), true);
  gojs['runtime.walltime'] = (stack) => {
    const ns = readWallNs();
    go.mem.setBigInt64((stack >>> 0) + 8, ns / SECOND_NS, true);
    go.mem.setInt32((stack >>> 0) + 16, Number(ns % SECOND_NS), true);
  };
}

/** Gives each call into Go its fuel (`../limits.ts`). Go calls back into itself while it writes. */
function guardLoops(go: Go, fuel: { value: number }): void {
  const resume = go._resume.bind(go);
  let depth = 0;
  go._resume = () => {
    if (depth++ === 0) fuel.value = MAX_JUMPS;
    try {
      resume();
    } catch (error) {
      reportTrap(error, fuel);
    } finally {
      depth--;
    }
  };
  fuel.value = MAX_JUMPS;
}

function reportTrap(error: unknown, fuel: { value: number }): never {
  if (fuel.value > 0) throw error;
  const location = /\bmain\.[\w.]+/.exec(String((error as Error).stack))?.[0];
  const advice = 'goroutines are not preempted here, so wait with time.Sleep or on a channel';
  files.writeSync(2, `\nan endless loop${location === undefined ? '' : ` in ${location}`}: ${advice}\n`);
  return process.exit(1);
}

/** When nothing can wake Go any more, event 0 makes it report the deadlock with all stacks. */
function reportDeadlock(go: Go): void {
  if (go.exited) return;
  go._pendingEvent = { id: 0 };
  go._resume();
}

// The realm's stacks would hide the functions of WebAssembly.
Error.prepareStackTrace = (_, sites) => sites.map((site) => site.getFunctionName()).join('\n');
Object.assign(globalThis, { fs: files });
new Function(goProgram.glue)();
const go = new Go();
go.argv = ['main', ...process.argv.slice(2)];
go.exit = process.exit;
replaceClocks(go);
Object.assign(go.importObject.gojs, createTransfers(go));
process.on('exit', (code) => code === 0 && reportDeadlock(go));
const instance = new WebAssembly.Instance(goProgram.module, go.importObject);
guardLoops(go, instance.exports.fuel);
go.run(instance).catch((error) => reportTrap(error, instance.exports.fuel));
