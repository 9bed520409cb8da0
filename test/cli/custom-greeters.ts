/** The greeters with another behaviour, for what the usual ones never do. */
import { type Machine, SimulationError, type System } from '../../sim/index.ts';
import type { Context } from '../../sim/protocol.ts';
import { type GreeterTypes, greeter, greeters } from '../support/systems/greeters.ts';

type State = GreeterTypes['State'];

/** @param atBeat runs after each beat, and may return another state. */
export function customGreeters(
  atBeat: (state: State, ctx: Context<GreeterTypes>) => object | undefined,
  more: object = {},
): ReadonlyMap<string, System> {
  const machine: Machine<GreeterTypes> = {
    start: greeter.start,
    handle(state, input, ctx) {
      const next = greeter.handle(state, input, ctx);
      return input.kind === 'timer' ? ((atBeat(next, ctx) as State | undefined) ?? next) : next;
    },
  };
  const system = { ...greeters, roles: { greeter: { ...greeters.roles.greeter, machine } }, ...more };
  return new Map([['greeters', system as unknown as System]]);
}

/** Greeters at which the engine itself throws, when it first asks for the size of a message. */
export function defectiveGreeters(): ReadonlyMap<string, System> {
  const messages = new Proxy({}, { get: () => ({ purpose: '', bytes: fail }) });
  return customGreeters(() => undefined, { messages });
}

function fail(): never {
  throw new SimulationError('the engine is at a loss');
}
