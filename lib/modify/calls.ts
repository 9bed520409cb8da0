/** Describes the calls of a user's functions in one step, so that a failure can name their arguments and results. */
import { formatFlowWithin } from '../../sim/base/flow-style.ts';
import { isPlain, isRecord } from '../../sim/contract/boundary/readers.ts';
import type { Change, UserCall } from '../../sim/contract/modification.ts';
import { locateFunction } from '../../sim/contract/stack-frames.ts';

interface Call {
  readonly own: (...args: never[]) => unknown;
  readonly args: readonly unknown[];
  readonly result: unknown;
}

/** The calls of traced functions within the change that is being traced. Null in a normal run. */
let calls: Call[] | null = null;

/**
 * The same function, for a change to call. If the change causes a failure, the explanation names the call
 * of this function at the faulty step, such as `successorOwns(29, 29, 23, 32) returned false`.
 */
export function traced<Args extends unknown[], Result>(own: (...args: Args) => Result): (...args: Args) => Result {
  if (typeof own !== 'function') throw new TypeError(`traced: found ${typeof own}, expected a function`);
  return (...args) => {
    const result = own(...args);
    calls?.push({ own: own as Call['own'], args, result });
    return result;
  };
}

/** @param isRule whether to describe its own call if it calls no traced function. The faulty step shows that of a handler. */
export function createTrace(name: string, run: Change['run'], isRule: boolean): Change['trace'] {
  return (args) => {
    const outer = calls;
    const inner: Call[] = [];
    calls = inner;
    try {
      const result = run(...args);
      const describesRule = isRule && inner.length === 0;
      return {
        result,
        listCalls: () => (describesRule ? [describeRule(name, args, result)] : inner.map(describeCall)),
      };
    } finally {
      calls = outer;
    }
  };
}

const MAX_VALUE_CHARACTERS = 80;

/** A long object is cut, so its numbers and texts, such as a lookup's key, come before its nested parts. */
function format(value: unknown): string {
  if (value === undefined) return 'undefined';
  if (!isRecord(value) || !isPlain(value)) return formatFlowWithin(value, MAX_VALUE_CHARACTERS);
  const rank = ([, part]: [string, unknown]) => (typeof part === 'object' ? 1 : 0);
  const fields = Object.entries(value).sort((a, b) => rank(a) - rank(b));
  return formatFlowWithin(Object.fromEntries(fields), MAX_VALUE_CHARACTERS).replace(/…$/, '…}');
}

function describeCall({ own, args, result }: Call): UserCall {
  // The first use of an argument may be in a function that it calls.
  const frames = locateFunction((probe) => own(...args.map(() => probe)), 'outermost');
  return { name: own.name || 'the function', args: args.map(format), result: format(result), frames };
}

/** A rule takes the state first, and the context and the original last. */
function describeRule(name: string, [state, ...rest]: readonly unknown[], result: unknown): UserCall {
  const args = ['state', ...rest.slice(0, -2).map(format), 'ctx'];
  const isState = result !== null && Object.keys(state as object).every((key) => key in Object(result));
  if (!isState) return { name, args, result: format(result), frames: null };
  const changed = Object.entries(result as object).filter(([key, value]) => value !== Object(state)[key]);
  const fields = changed.map(([key, value]) => `${key}: ${format(value)}`);
  return {
    name,
    args,
    result: fields.length === 0 ? 'the same state' : `{...state, ${fields.join(', ')}}`,
    frames: null,
  };
}
