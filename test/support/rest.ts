import type { ProtocolTypes, Simulation } from '../../sim/index.ts';

/** Far more events than any step of a script needs. */
const MOST_EVENTS = 10_000;

/**
 * For loops that step through a run until it is quiet: call it after each event.
 * @param begun the number of events before the loop.
 * @throws Error that names the processes that never stop.
 */
export function checkRest<P extends ProtocolTypes>(simulation: Simulation<P>, begun: number): void {
  if (simulation.events - begun <= MOST_EVENTS) return;
  const { world } = simulation;
  const messages = world.inFlight();
  const names = new Set(messages.flatMap(({ from, to }) => [world.process(from).name, world.process(to).name]));
  const kinds = new Set(messages.map(({ message }) => message.kind));
  const busy =
    messages.length === 0 ? 'timers' : `${[...names].join(' and ')} keep sending ${[...kinds].join(' and ')}`;
  throw new Error(`did not come to rest after ${MOST_EVENTS} events: ${busy}`);
}
