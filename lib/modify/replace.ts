/** Calls a user's function in place of the system's own, and checks the call. */

import { locateHook } from '../../sim/contract/boundary/hook.ts';
import { formatFound } from '../../sim/contract/boundary/readers.ts';
import { ContractViolationError } from '../../sim/contract/contract-violation.ts';
import type { Change, ModifiedContext } from '../../sim/contract/modification.ts';
import type { BuiltIn } from './built-in.ts';
import { undeclaredField } from './undeclared.ts';

/**
 * Both functions take a state first and the context last. A missing argument or result would
 * otherwise fail much later, within the system's code.
 */
export function replace(
  original: Change['run'],
  change: Change,
  { optionalFields }: BuiltIn,
  returnsState = true,
): Change['run'] {
  const expected = returnsState ? 'the next state' : 'a peer or null';
  return (...args) => {
    const ctx = args.at(-1) as ModifiedContext;
    if (ctx.config.callChange === undefined) return original(...args);
    ctx.recordCall?.(change.path);
    const state = args[0] as object;
    const reportNewFields = (next: unknown) => {
      if (next === state) return;
      for (const field in next as object)
        if (!(field in state || field in optionalFields)) ctx.reportMistake?.(undeclaredField(field));
    };
    const checked = (...given: unknown[]) => {
      if (given.length < args.length)
        throw new TypeError(`${change.name}: the original takes ${args.length} arguments, found ${given.length}`);
      if (returnsState) reportNewFields(given[0]);
      return original(...given.slice(0, args.length));
    };
    const result = ctx.config.callChange(change, [...args, checked]);
    if (typeof result !== 'object' || result instanceof Promise) {
      const message = `${change.path} returned ${formatFound(result)}, expected ${expected}`;
      throw new ContractViolationError('step returns a state', message, true).at([
        ...locateHook(change.run),
        ...change.frames,
      ]);
    }
    if (returnsState) reportNewFields(result);
    return result;
  };
}
