/**
 * A system without a judge. Each process counts by itself, so two clients can get the same number.
 * A test gives it the properties that it needs.
 */
import { defineMachine, defineSystem, type ProtocolTypes, type System, settings } from '../../../sim/protocol.ts';

interface CounterTypes extends ProtocolTypes {
  State: { readonly count: number };
  Operation: { readonly kind: 'next' };
  Outcome: { readonly kind: 'number'; readonly value: number };
}

const peer = defineMachine<CounterTypes>({
  start: () => ({ count: 0 }),
  onOperation({ count }, { id }, ctx) {
    ctx.complete(id, { kind: 'number', value: count + 1 });
    return { count: count + 1 };
  },
});

type Parts = Partial<Parameters<typeof defineSystem<CounterTypes>>[0]>;

export function counters(parts: Parts = {}): System {
  return defineSystem<CounterTypes>({
    name: 'counters',
    roles: { peer },
    operations: { next: { description: 'Get a number.', arguments: settings({}), make: () => ({ kind: 'next' }) } },
    ...parts,
  }) as unknown as System;
}

/** The same with one property, `fine`. */
export const countersWith = (check: System['properties'][string]['check'], more: object = {}) =>
  counters({ properties: { fine: { description: 'A test.', check, ...more } } });

export const GAVE_UP = { message: 'too much to do', processes: [], gaveUp: true } as const;

/** Both processes are asked once. */
export const TWO_REQUESTS = `system: counters
nodes: 2
duration: 10s
script: [ { at: 1s, next: { node: 0 } }, { at: 2s, next: { node: 1 } } ]
`;
