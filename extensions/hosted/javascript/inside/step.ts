/** The begin and the end of a step, for all parts of the realm. */
import type { Exit, Output } from '../../program.ts';
import { setClock } from './clock.ts';
import { getExit } from './ending.ts';
import { findWakeUs, resetTurns } from './event-loop.ts';
import { resetGuard } from './guard.ts';
import { takeOutput } from './output.ts';
import { quotesLimitError, takeRefused } from './refusals.ts';

/** Of a loop that prints, the first lines are enough. */
const MAX_LOG_OF_A_HANG = 100;

export function beginStep(atUs: number, wallOffsetUs = 0): void {
  setClock(atUs, wallOffsetUs);
  resetGuard();
  resetTurns();
}

export function finishStep(): Output {
  const { lines, log } = takeOutput();
  const exit = markLimit(getExit(), log);
  // How far an endless loop got may depend on the computer, so it has sent nothing.
  if (exit?.kind === 'hang') return { lines: [], log: log.slice(0, MAX_LOG_OF_A_HANG), wakeUs: null, exit };
  const refused = takeRefused();
  return { lines, log, wakeUs: exit === null ? findWakeUs() : null, exit, ...(refused.length > 0 && { refused }) };
}

function markLimit(exit: Exit | null, log: readonly string[]): Exit | null {
  if (exit === null || exit.kind === 'exit') return exit;
  return exit.kind === 'hang' || [exit.message, ...log].some(quotesLimitError) ? { ...exit, isLimit: true } : exit;
}
