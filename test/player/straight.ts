import type { Player } from '../../player/time-travel/player.ts';
import { Simulation } from '../../sim/index.ts';

/** The fingerprint of a run that goes straight to the player's position, with the changes of its line. */
export function straightFingerprint({ simulation: { plan }, timeline, position }: Player): string {
  const simulation = new Simulation(plan);
  const stepTo = (event: number) => {
    while (simulation.events < event && simulation.step());
  };
  for (const { afterEvent, atUs = 0, action, label } of timeline.injections.slice(0, position.injections)) {
    stepTo(afterEvent);
    if (atUs > simulation.nowUs) simulation.runUntil(atUs);
    simulation.inject(action, label);
  }
  stepTo(position.event);
  return simulation.fingerprint;
}
