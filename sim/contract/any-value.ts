import { withoutCycles } from '../base/cycles.ts';
import { formatFlow } from '../base/flow-style.ts';
import { plainText } from './messages.ts';
import type { Kinded } from './protocol-types.ts';

/** As `plainText`, but a user's code may give any value, also one without a kind. */
export function formatAnyValue(value: Kinded): string {
  if (value === undefined) return 'nothing';
  return value?.kind === undefined ? formatFlow(withoutCycles(value)) : plainText(value);
}
