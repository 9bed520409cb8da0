/**
 * A user's handler can start an async function or a real timer that fails after the handler has
 * returned. No `catch` gets such an error, so only its stack tells whose it is.
 */
import { ContractViolationError, errorText } from '../../sim/contract/contract-violation.ts';
import { isOfSimulator, userFrames } from '../../sim/contract/stack-frames.ts';

let hasUserCode = false;

/** Until this call, every stray error is a bug in Peerscope. */
export function noteUserCode(): void {
  hasUserCode = true;
}

/** The contract violation that an uncaught error or a rejection is; or else that error. */
export function attributeStrayError(error: unknown): unknown {
  const frames = error instanceof Error ? userFrames(error) : [];
  if (!hasUserCode || (frames.length === 0 && isOfSimulator(error))) return error;
  const message = `a promise or callback of its code failed outside a step: ${errorText(error)}`;
  return new ContractViolationError('no exception', message, false, error).at(frames);
}
