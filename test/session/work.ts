import { vi } from 'vitest';
import type { Player } from '../../session/playback/player.ts';

/** Counts what a player executes from now on. Its working time passes with that count, on every machine. */
export function workOf({ simulation }: Player, eventsInAMs = 20) {
  const done = { events: 0, calls: 0, checkpoints: 0, restores: 0 };
  const runUntil = simulation.runUntil.bind(simulation);
  const snapshot = simulation.snapshot.bind(simulation);
  const restore = simulation.restore.bind(simulation);
  vi.spyOn(performance, 'now').mockImplementation(() => done.events / eventsInAMs);
  simulation.runUntil = (timeUs, atMost) => {
    const handled = runUntil(timeUs, atMost);
    done.events += handled;
    done.calls++;
    return handled;
  };
  simulation.snapshot = () => {
    done.checkpoints++;
    return snapshot();
  };
  simulation.restore = (checkpoint) => {
    done.restores++;
    return restore(checkpoint);
  };
  return done;
}
