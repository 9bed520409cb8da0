/** Effects as values, for machines that a test tells what to ask for. */
import type { Effect, ProtocolTypes } from '../../../sim/protocol.ts';

export function effect<P extends ProtocolTypes>(
  kind: Effect<P>['kind'],
  parts: Partial<Omit<Effect<P>, 'kind'>> = {},
): Effect<P> {
  return { kind, target: 0, value: null, tag: null, us: 0, name: '', ...parts };
}
