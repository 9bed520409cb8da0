/** Seeking: a position has the state of a run that goes straight there, whatever the way. */

import * as fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { Player } from '../../../player/time-travel/player.ts';
import { TRUNK } from '../../../player/timeline/timeline.ts';
import { type Plan, Simulation } from '../../../sim/index.ts';
import type { PlanParts } from '../../../sim/scenario/plan-parts.ts';
import { observableState } from '../../support/engine/observable-state.ts';
import { anyParts, randomPlan } from '../../support/engine/random-plans.ts';
import { runs } from '../../support/long.ts';
import { livelyPlan } from '../../support/ui/plans.ts';
import { arrive, BEATS, crashOf, GREETINGS, playerOf, QUIET } from '../open.ts';
import { countEvents } from '../work.ts';

const planOf = (parts: PlanParts): Plan => randomPlan(parts) as unknown as Plan;

/** The run right after an event: the first moment that has come so far, on a straight way. */
function atEvent(parts: PlanParts, event: number): Simulation {
  const simulation = new Simulation(planOf(parts));
  while (simulation.events < event && simulation.step()) {
    // On and on.
  }
  return simulation;
}

function atTime(parts: PlanParts, timeUs: number): Simulation {
  const simulation = new Simulation(planOf(parts));
  simulation.runUntil(timeUs);
  return simulation;
}

function toEvent(player: Player, event: number): void {
  player.goToEvent(event);
  player.finishSeek();
}

function toTime(player: Player, timeUs: number): void {
  player.goToTime(timeUs);
  player.finishSeek();
}

type Move =
  | { readonly kind: 'event'; readonly event: number }
  | { readonly kind: 'time'; readonly timeUs: number }
  | { readonly kind: 'play'; readonly aheadUs: number; readonly atMost: number; readonly muted: boolean };

const move: fc.Arbitrary<Move> = fc.oneof(
  fc.record({ kind: fc.constant('event' as const), event: fc.nat(900) }),
  fc.record({ kind: fc.constant('time' as const), timeUs: fc.nat(1_600_000) }),
  fc.record({
    kind: fc.constant('play' as const),
    aheadUs: fc.nat(300_000),
    atMost: fc.constantFrom(1, 5, 40, Infinity),
    muted: fc.boolean(),
  }),
);

describe('a seek in any run', () => {
  test('to an event or a time, from anywhere, comes to the same moment as going there straight', async () => {
    await fc.assert(
      fc.property(anyParts, fc.array(move, { minLength: 1, maxLength: 8 }), (parts, moves) => {
        const player = new Player(planOf(parts));
        const { simulation } = player;
        for (const step of moves) {
          if (step.kind === 'play') {
            player.log.mute(step.muted);
            player.forward(simulation.nowUs + step.aheadUs, step.atMost);
            player.playUntilLogged();
          } else if (step.kind === 'event') {
            toEvent(player, step.event);
            expect(observableState(simulation)).toEqual(observableState(atEvent(parts, step.event)));
          } else {
            toTime(player, step.timeUs);
            expect(observableState(simulation)).toEqual(observableState(atTime(parts, step.timeUs)));
          }
        }
        simulation.run();
        expect(observableState(simulation)).toEqual(observableState(atTime(parts, Infinity)));
      }),
      { seed: 51, numRuns: runs(30) },
    );
  });

  test('to a time goes after all events of it, also from in the midst of them', () => {
    const parts: PlanParts = { nodes: 6, network: { roundUs: 50_000 } };
    const player = new Player(planOf(parts));
    const end = atTime(parts, 100_000);
    for (const event of [end.events - 3, end.events - 1, end.events, end.events + 2]) {
      toEvent(player, event);
      toTime(player, 100_000);
      expect(observableState(player.simulation)).toEqual(observableState(end));
    }
  });

  test('to an event that many joined in comes to right after all of them', () => {
    const parts: PlanParts = {
      nodes: 2,
      actions: [{ atUs: 300_000, action: { kind: 'join', arguments: {}, count: 20 } }],
    };
    const before = atTime(parts, 299_999).events;
    for (const event of [before, before + 1, before + 10, before + 21, before + 22]) {
      const player = new Player(planOf(parts));
      toEvent(player, event);
      expect(observableState(player.simulation)).toEqual(observableState(atEvent(parts, event)));
      player.forward(900_000);
      toEvent(player, event);
      expect(observableState(player.simulation)).toEqual(observableState(atEvent(parts, event)));
    }
  });

  test('back and forth leaves the same history, series and log as going straight on', () => {
    const straight = new Player(livelyPlan());
    straight.goToTime(6_000_000);
    straight.finishSeek();
    const wandering = new Player(livelyPlan());
    for (const timeUs of [9_000_000, 2_500_000, 7_000_000, 10_000, 6_000_000]) {
      wandering.goToTime(timeUs);
      wandering.finishSeek();
    }
    expect(wandering.simulation.history).toEqual(straight.simulation.history);
    expect(wandering.simulation.series).toEqual(straight.simulation.series);
    const lastOf = (player: Player) => player.log.entries.slice(-300);
    expect(lastOf(wandering)).toEqual(lastOf(straight));
    // Markers are kept of all that was ever seen, each once.
    straight.goToTime(9_000_000);
    straight.finishSeek();
    expect(wandering.log.markers.all()).toEqual(straight.log.markers.all());
  });

  test('beyond the ends stays at the ends', () => {
    const player = new Player(planOf({ nodes: 3 }));
    toEvent(player, 1e9);
    expect(player.simulation.finished).toBe(true);
    toEvent(player, -5);
    expect(player.simulation.events).toBe(player.firstEvent);
    expect(player.firstEvent).toBe(3);
    toTime(player, 1e18);
    expect(player.simulation.finished).toBe(true);
    toTime(player, -1);
    expect(player.simulation.nowUs).toBe(0);
  });
});

describe('a seek in a small run', () => {
  it('says how much of it is done', () => {
    const player = playerOf(GREETINGS, 1.5e6);
    const progress = (jump: () => void, events: number) => {
      jump();
      const before = player.progress;
      player.continueSeek(events);
      return [before, player.progress];
    };
    expect(player.progress).toBe(1);
    expect(progress(() => player.goToEvent(16), 2)).toEqual([0, 0.25]);
    expect(progress(() => player.goToEvent(10), 0)).toEqual([1, 1]);
    expect(progress(() => player.goToTime(8e6), 5)).toEqual([2.02 / 8, 0.5]);
    expect(progress(() => player.goToTime(0), 9)).toEqual([1, 1]);
  });

  it.each([
    [1_999_999, 'trunk 8+0 at 1.999999'],
    [2_000_000, 'trunk 8+0 at 1.08'],
    [1_000_000, 'trunk 8+0 at 1.08'],
  ])('to event 8 and then to %i us passes no other event', (us, expected) => {
    const player = playerOf(GREETINGS);
    player.goToPosition(TRUNK, { event: 8, injections: 0 }, us);
    expect(arrive(player)).toBe(expected);
  });

  it.each([
    [24, 10e6, 'trunk 24+0 at 10'],
    [24, 10e6 + 1, 'trunk 24+0 at 6.08'],
    [0, 0.5e6, 'trunk 3+0 at 0.5'],
  ])('to event %i and then to %i us stays within the run', (event, us, expected) => {
    const player = playerOf(GREETINGS);
    player.goToPosition(TRUNK, { event, injections: 0 }, us);
    expect(arrive(player)).toBe(expected);
  });

  it('goes to a whole microsecond', () => {
    const player = playerOf(GREETINGS);
    player.goToTime(1_500_000.9);
    expect(arrive(player)).toBe('trunk 8+0 at 1.5');
  });

  it('beyond the end has a log there, and one that is stopped logs again', () => {
    const player = playerOf(GREETINGS);
    player.goToEvent(9_000);
    player.continueSeek(1);
    expect(player.log.isMuted).toBe(true);
    player.cancelSeek();
    expect(player.log.isMuted).toBe(false);
    expect(player.isSeeking).toBe(false);
    player.goToEvent(9_000);
    expect(arrive(player)).toBe('trunk 24+0 at 10');
    expect(player.log.entries.at(-1)?.event).toBe(24);
  });

  it.each([
    [100, false],
    [100_000, true],
  ])('to event %i mutes the log: %s', (event, isMuted) => {
    const player = playerOf(BEATS);
    player.goToEvent(event);
    player.continueSeek(1);
    expect(player.log.isMuted).toBe(isMuted);
  });

  it('needs a timeline of this run', () => {
    const other = { id: 7, name: 'other', parent: 0, injections: [] };
    expect(() => playerOf(QUIET).switchTo(other)).toThrow('the line other has no markers');
  });
});

test('a seek on any timeline starts from a checkpoint nearby, and leaves a log', () => {
  const player = playerOf(BEATS.replace('1000s', '3000s'));
  const work = countEvents(player);
  player.forward(Infinity, 20_000);
  player.inject(crashOf('greeter-0'), 'crash', {});
  player.forward(Infinity, 10_000);
  const [trunk, branch] = player.timelines;
  for (const [timeline, event] of [
    [branch, 27_000],
    [trunk, 19_000],
    [branch, 25_000],
    [trunk, 9_000],
    [branch, 20_010],
  ] as const) {
    const before = work.events;
    player.goTo({ timeline, event, timeUs: null });
    player.finishSeek();
    expect(work.events - before).toBeLessThan(8_000);
    expect(player.log.entries.at(-1)?.event).toBe(event);
  }
});

it.each([2 ** 32 + 20, Infinity])('a seek to the event %d stops at the end of the run', (event) => {
  const player = playerOf(GREETINGS);
  const forward = player.forward.bind(player);
  // A batch without events would never end the seek.
  player.forward = (untilUs, limit) => (limit > 0 ? forward(untilUs, limit) : expect.unreachable());
  player.goToEvent(event);
  player.finishSeek();
  expect(player.isAtEnd).toBe(true);
});
