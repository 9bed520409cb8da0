/** Repeats the user's injections in another run, each at its time. */
import { SetupError } from '../../../sim/index.ts';
import type { Player } from '../../time-travel/player.ts';
import type { TimedInjection } from '../../timeline/timeline.ts';
import { canProlong, findAftermathEndUs } from '../branch-end.ts';
import type { SessionContext } from '../context.ts';

/** @returns false if it finds nothing to act on in this run, such as a write without a leader. It is then left out. */
export function repeatInjection(context: SessionContext, injection: TimedInjection): boolean {
  const { player } = context;
  const { timeUs, afterEvent, action, label, entry } = injection;
  if (canProlong(context)) player.prolong(timeUs);
  if (afterEvent === undefined) {
    player.goToTime(timeUs);
    player.finishSeek();
  } else {
    playIntoInstant(player, timeUs, afterEvent);
    // The run may be shorter.
    if (player.simulation.nowUs < timeUs) return false;
  }
  try {
    return (
      player.simulation.contractViolation === null &&
      player.inject(action, label, entry, findAftermathEndUs(context)).isKept
    );
  } catch (error) {
    if (error instanceof SetupError) return false;
    throw error;
  }
}

/** Plays on to the event with this number if it has this time, and otherwise through all events of this time. */
export function playIntoInstant(player: Player, timeUs: number, event: number): void {
  const { simulation } = player;
  if (simulation.nowUs < timeUs) {
    player.goToTime(timeUs - 1);
    player.finishSeek();
  }
  while ((simulation.events !== event || simulation.nowUs < timeUs) && player.forward(timeUs, 1) > 0);
}
