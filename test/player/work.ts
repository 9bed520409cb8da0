import { vi } from 'vitest';
import type { Player } from '../../player/time-travel/player.ts';

/** Counts the events that a player executes from now on. Its working time passes with that count, on every host. */
export function countEvents({ simulation }: Player, eventsPerMs = 20) {
  const done = { events: 0 };
  const runUntil = simulation.runUntil.bind(simulation);
  vi.spyOn(performance, 'now').mockImplementation(() => done.events / eventsPerMs);
  simulation.runUntil = (timeUs, atMost) => {
    const handled = runUntil(timeUs, atMost);
    done.events += handled;
    return handled;
  };
  return done;
}
