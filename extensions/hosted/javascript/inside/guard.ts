/**
 * Ends an endless loop. Each loop body and function of the program calls `tick`
 * (`load/instrument.ts`), which costs about a nanosecond, and a step may do so only so often. Loops
 * that are slow or fill the memory meet the limits of `realm.ts` first.
 */
import { end, HALT, hasEnded } from './ending.ts';
import { countLines } from './output.ts';
import { outside } from './outside.ts';
import { probeSettled } from './rejections.ts';
import { listFrames } from './stack.ts';

const MAX_TICKS = 100_000_000;
const MAX_LINES = 100_000;
/** A promise or a `nextTick` takes much longer than a turn of a loop. */
const TICKS_FOR_A_JOB = 50;
const TICKS_BETWEEN_CHECKS = 4096;

let untilCheck = 0;
let checks = 0;
let hasNewJobs = false;

export function resetGuard(): void {
  untilCheck = TICKS_BETWEEN_CHECKS;
  checks = 0;
}

export function tick(): void {
  if (--untilCheck < 0) check();
}

export function countJob(): void {
  hasNewJobs = true;
  untilCheck -= TICKS_FOR_A_JOB;
}

/** After the end, each tick throws: so no `catch` in the program can keep it running. */
function check(): void {
  checkBudget();
  checks += 1 - untilCheck / TICKS_BETWEEN_CHECKS;
  if (checks * TICKS_BETWEEN_CHECKS > MAX_TICKS || countLines() > MAX_LINES) endAsHang();
  untilCheck = TICKS_BETWEEN_CHECKS;
  // Else an endless loop of promises would keep them all in memory.
  probeSettled();
  if (hasNewJobs) requireStackSpace();
  hasNewJobs = false;
}

/** WebAssembly has only this check, because its turns are much faster than those of JavaScript. */
export function checkBudget(): void {
  if (hasEnded()) throw HALT;
  if (outside.isOverBudget()) endAsHang();
}

function endAsHang(): never {
  end('hang', ['an endless loop: the code computes and never waits', ...listFrames(new Error())].join('\n'));
  return halt();
}

/** As arguments, they take 80 kB of the stack. */
let spareArguments: readonly number[] | undefined;

/**
 * Throws a stack overflow a little early. If it came inside a promise hook, as it would in an
 * endless recursion of async functions, Node would end Peerscope.
 */
function requireStackSpace(): void {
  spareArguments ??= new Array(10_000).fill(0);
  Reflect.apply(() => {}, null, spareArguments);
}

/** Stops the code that runs. The process must have ended. */
export function halt(): never {
  untilCheck = 0;
  throw HALT;
}
