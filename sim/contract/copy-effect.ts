import type { Effect } from './effect.ts';
import type { ProtocolTypes } from './protocol-types.ts';

/** The next step uses the same rows, so code that keeps an effect needs a copy. */
export function copyEffect<P extends ProtocolTypes>({ kind, target, value, tag, us, name }: Effect<P>): Effect<P> {
  return { kind, target, value, tag, us, name };
}
