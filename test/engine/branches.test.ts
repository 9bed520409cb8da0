/** After a return to a checkpoint, nothing is left of a process that joined on another branch. */
import { expect, test } from 'vitest';
import { type Action, planOf, Simulation } from '../../sim/index.ts';
import { digest } from '../support/digest.ts';
import {
  alarm,
  ask,
  doing,
  echo,
  enter,
  type PuppetTypes,
  puppets,
  tellGroup,
} from '../support/engine/scripted-system.ts';
import { who } from './support/names.ts';

const S = 1_000_000;
const join: Action = { kind: 'join', arguments: {}, count: 1 };

/** A newcomer is asked by others, asks others, waits for a timer, and is in a group. */
function liveThrough(simulation: Simulation<PuppetTypes>): void {
  simulation.inject(join, 'join');
  const does = [alarm(1, 5 * S), enter('room'), ask(0, { kind: 'silence', n: 1 }, 9 * S)];
  simulation.inject(doing(0, 2, does).action, 'newcomer');
  simulation.inject(doing(0, 1, [ask(2, { kind: 'silence', n: 2 }, 9 * S), ask(2, echo(3))]).action, 'asks it');
  simulation.runUntil(simulation.nowUs + S);
  simulation.inject(doing(0, 0, [tellGroup('room', 4)]).action, 'tells it');
  simulation.runUntil(simulation.nowUs + S);
}

test('a newcomer with the same address begins with nothing', () => {
  const simulation = new Simulation(planOf(puppets, { durationUs: 20 * S }));
  simulation.runUntil(S);
  const fork = simulation.snapshot();
  liveThrough(simulation);
  const first = digest(simulation);
  // Its requests are open on both sides when the run goes back.
  expect(simulation.requestsOf(2)).toHaveLength(1);
  expect(simulation.requestsOf(1)).toHaveLength(1);

  simulation.restore(fork);
  expect(simulation.world.size).toBe(2);
  expect(simulation.world.named('extra-2')).toBeUndefined();
  simulation.inject(join, 'join');
  expect([simulation.timersOf(2), simulation.requestsOf(2)]).toEqual([[], []]);
  // It is in no group, and its end resets nothing that it never accepted.
  const { sent } = simulation.counters;
  simulation.inject(doing(0, 0, [tellGroup('room', 4)]).action, 'tells nobody');
  expect(simulation.counters.sent).toBe(sent);
  const { pendingEvents } = simulation;
  simulation.inject({ kind: 'crash', who: who(2), restartAfterUs: null, guard: false }, 'crash');
  expect(simulation.pendingEvents).toBe(pendingEvents);

  simulation.restore(fork);
  liveThrough(simulation);
  expect(digest(simulation)).toEqual(first);
});

test('processes grow beyond the first 64, and each keeps its own', () => {
  const simulation = new Simulation(planOf(puppets, { nodes: 60, durationUs: 20 * S }));
  simulation.inject({ kind: 'join', arguments: {}, count: 140 }, 'join');
  for (const address of [0, 63, 64, 127, 128, 199])
    simulation.inject(doing(0, address, [ask(1, { kind: 'silence', n: address }, 9 * S)]).action, 'ask');
  const waiting = Array.from({ length: 200 }, (_, address) => simulation.requestsOf(address).map(({ tag }) => tag));
  expect(waiting.flat()).toEqual([0, 63, 64, 127, 128, 199]);
  expect([64, 128, 199].map((address) => waiting[address])).toEqual([[64], [128], [199]]);
  expect(simulation.world.process(128)).toMatchObject({ status: 'up', incarnation: 1 });
  simulation.inject({ kind: 'crash', who: who(1), restartAfterUs: null, guard: false }, 'crash');
  expect(simulation.requestsOf(199)).toHaveLength(1);
});
