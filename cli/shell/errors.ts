import type { SetupError } from '../../sim/index.ts';

/** A mistake that the user can correct. The message explains it; no stack is shown. */
export class InputError extends Error {
  override readonly name = 'InputError';
}

/** A bug in Peerscope, with the place in the run where it happened. */
export class Defect extends Error {
  override readonly name = 'Defect';
}

/** A system's SetupError as an InputError with its place. @param file the scenario that was run. */
export function refusal({ message, place }: SetupError, file: string): InputError {
  return new InputError(`${file}${place === null ? '' : `:${place.line}:${place.column}`}: ${message}`);
}
