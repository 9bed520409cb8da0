/**
 * Gossip with something in it that a run must not hang on: a counter of the module, or the process that it runs in. `verify` has to find both;
 * its fresh process loads this module too.
 */
import { gossip } from '../../../protocols/gossip/index.ts';
import type { Machine, ProtocolTypes, System } from '../../../sim/index.ts';

/** From this handled input of a process on, the counter shows. */
let handled = 0;

/** The same system, with one timer that is late whenever `isLate` says so. */
function defineMutant(name: string, isLate: (nowUs: number) => boolean): System {
  const base = gossip as unknown as System;
  const { peer } = base.roles;
  const inner: Machine<ProtocolTypes> = peer.machine;
  const machine: Machine<ProtocolTypes> = {
    start: inner.start,
    handle(state, input, ctx) {
      // The timer itself is nothing to the protocol: what counts is that there is an event more.
      if (input.kind === 'timer' && input.timer.kind === 'extra') return state;
      const next = inner.handle(state, input, ctx);
      if (input.kind === 'timer' && isLate(ctx.nowUs)) ctx.setTimer({ kind: 'extra' }, 1_000_000);
      return next;
    },
  };
  return { ...base, name, roles: { peer: { ...peer, machine } } };
}

export const counting = defineMutant('counting', () => ++handled === 1000);
export const personal = defineMutant(
  'personal',
  (nowUs) => process.send !== undefined && process.argv[1]?.includes('child') && nowUs > 20_000_000,
);
export const honest = defineMutant('honest', () => false);

export const systems = new Map([counting, personal, honest].map((system) => [system.name, system]));
