/** Seeks and injections in any order, in a run where many processes join in one event. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Player } from '../../../player/time-travel/player.ts';
import { runs } from '../../support/long.ts';
import { crashAfter, crashOf, loaded } from '../open.ts';
import { straightFingerprint } from '../straight.ts';
import { countEvents } from '../work.ts';

/** Each greeting has five events. The processes that join never beat. */
const { plan } = loaded(`system: greeters
duration: 30s
nodes: 3
config: { beat: 1h }
network: { latency: 20ms }
workload: [ { greet: { rate: 8/s } } ]
faults: [ { at: 4s, join: { count: 20 } }, { at: 15s, join: { count: 40 } } ]
`);

const RECORDED = [crashAfter(90, 'greeter-0'), crashAfter(90, 'greeter-1'), crashAfter(500, 'greeter-2')];

/** Near the distances at which the player changes its method. */
const distance = fc.constantFrom(0, 1, 2, 15, 16, 17, 31, 32, 33, 63, 64, 65, 130, 399, 400, 401, 800);
const kind = <const T extends string>(...kinds: T[]) => fc.constantFrom(...kinds);

const anyMove = fc.oneof(
  { arbitrary: fc.record({ kind: kind('by events'), distance, direction: fc.constantFrom(1, -1) }), weight: 3 },
  fc.record({ kind: kind('to a second'), second: fc.nat(30) }),
  fc.record({ kind: kind('by microseconds'), us: fc.constantFrom(0, 1, -1) }),
  { arbitrary: fc.record({ kind: kind('play', 'play muted'), distance }), weight: 2 },
  fc.record({ kind: kind('play a second muted', 'play until logged') }),
  fc.record({ kind: kind('crash'), process: fc.nat(7) }),
  {
    arbitrary: fc.record({
      kind: kind('switch', 'to the frontier', 'before the injection', 'after the injection'),
      timeline: fc.nat(9),
    }),
    weight: 3,
  },
);

type Move = typeof anyMove extends fc.Arbitrary<infer T> ? T : never;

function startMove(player: Player, move: Move): unknown {
  const { simulation, log, timelines } = player;
  const timeline = timelines['timeline' in move ? move.timeline % timelines.length : 0];
  const event = timeline.injections.at(-1)?.afterEvent ?? 100;
  const injections = timeline.injections.length;
  switch (move.kind) {
    case 'by events':
      return player.goToEvent(simulation.events + move.direction * move.distance);
    case 'to a second':
      return player.goToTime(move.second * 1e6);
    case 'by microseconds':
      return player.goToTime(simulation.nowUs + move.us);
    case 'play':
      return player.forward(Infinity, move.distance);
    case 'play muted':
      log.mute(true);
      player.forward(Infinity, move.distance);
      return player.refillLog();
    case 'play a second muted':
      log.mute(true);
      player.forward(simulation.nowUs + 1e6);
      return player.playUntilLogged();
    case 'play until logged':
      return player.playUntilLogged();
    case 'crash':
      return player.inject(crashOf(`greeter-${move.process}`), 'crash', {});
    case 'switch':
      return player.switchTo(timeline);
    case 'to the frontier':
      return player.goToFrontier(timeline);
    case 'before the injection':
      return player.goToPosition(timeline, { event, injections: Math.max(0, injections - 1) }, 0);
    case 'after the injection':
      return player.goToPosition(timeline, { event, injections }, 0);
  }
}

/** The speed of the host decides where the player takes checkpoints. */
const anyWalk = fc.record({
  eventsPerMs: fc.constantFrom(2, 8, 1_000),
  hasRecording: fc.boolean(),
  moves: fc.array(anyMove, { maxLength: 40, size: 'max' }),
});

async function afterEachMove(check: (player: Player, move: Move) => void): Promise<void> {
  await fc.assert(
    fc.property(anyWalk, ({ eventsPerMs, hasRecording, moves }) => {
      const player = new Player(plan);
      countEvents(player, eventsPerMs);
      if (hasRecording) player.addRecording('recording', RECORDED);
      for (const move of moves) {
        startMove(player, move);
        player.continueSeek(20);
        player.finishSeek();
        check(player, move);
      }
    }),
    { numRuns: runs(25) },
  );
}

test('a position has the state of a run that goes straight there, and the log has only its past', async () => {
  await afterEachMove((player, move) => {
    const { simulation, log, position } = player;
    expect(simulation.fingerprint).toBe(straightFingerprint(player));
    if (move.kind === 'to a second') expect(simulation.nowUs).toBe(move.second * 1e6);
    const events = log.entries.map(({ event }) => event);
    expect(log.isMuted).toBe(false);
    expect(events).toEqual(events.toSorted((a, b) => a - b));
    expect(events.at(-1) ?? 0).toBeLessThanOrEqual(position.event);
  });
});
