import { expect, it, vi } from 'vitest';
import { Player } from '../../../player/time-travel/player.ts';
import { planOf } from '../../../sim/index.ts';
import { relay } from '../../support/ui/relay.ts';

it('plays few events again for a step back, a million events on', () => {
  const { node } = relay.roles;
  let inputs = 0;
  const handle: typeof node.machine.handle = (state, input, ctx) => {
    inputs++;
    return node.machine.handle(state, input, ctx);
  };
  const counting = { ...relay, roles: { node: { ...node, machine: { ...node.machine, handle } } } };
  // The player makes a checkpoint after some time of work. Here, a thousand inputs take a millisecond.
  vi.spyOn(performance, 'now').mockImplementation(() => inputs / 1_000);
  const plan = planOf(counting, { nodes: 20, durationUs: 40_000_000_000, settings: { everyUs: 100_000 } });
  const player = new Player(plan as never);
  player.log.mute(true);
  player.forward(Infinity, 1_000_000);
  player.log.mute(false);
  let worst = 0;
  for (let i = 0; i < 50; i++) {
    const before = inputs;
    player.goToEvent(player.simulation.events - 1);
    player.finishSeek();
    worst = Math.max(worst, inputs - before);
  }
  expect(worst).toBeGreaterThan(0);
  expect(worst).toBeLessThan(30_000);
});
