import { describe, expect, test } from 'vitest';
import { EngineBugError } from '../../../sim/base/assert.ts';
import { Engine } from '../../../sim/engine/engine.ts';
import { CALM, CONNECT, START } from '../../../sim/engine/event-kind.ts';
import { moveEvent } from '../../../sim/engine/stored-event.ts';
import { Simulation } from '../../../sim/index.ts';
import { does, MS, planFor } from '../../support/engine/scripted-runs.ts';
import { ask, echo } from '../../support/engine/scripted-system.ts';

describe('a mistake of the engine fails an assertion, and is no violation of the system:', () => {
  test.each<[string, (engine: Engine) => void]>([
    ['a negative delay', (engine) => engine.schedule(-1, { kind: CALM })],
    ['a delay that is not a number', (engine) => engine.schedule(Number.NaN, { kind: CALM })],
    ['an event in the past', ({ queue }) => queue.add(moveEvent(queue.first(), MS))],
    ['a scheduled start', (engine) => engine.schedule(0, { kind: START, address: 0 })],
    [
      'an event that is cancelled twice',
      (engine) => {
        const event = engine.schedule(MS, { kind: CALM });
        engine.queue.remove(event);
        engine.queue.remove(event);
      },
    ],
    [
      'a handshake in the wrong direction',
      (engine) => {
        const [{ id, from, to }] = engine.transport.requestsOf(0);
        engine.schedulePacket(0, { kind: CONNECT, from: to, to: from, connectionId: id });
      },
    ],
  ])('%s', (_, mistake) => {
    const engine = new Engine(planFor({ actions: [does(0, 0, ask(1, echo(1)))] }), {});
    engine.begin();
    engine.advance(10 * MS, Infinity);
    expect(() => {
      mistake(engine);
      engine.advance(1_000 * MS, Infinity);
    }).toThrow(EngineBugError);
    expect(engine.contractViolation).toBeNull();
  });
});

describe("a user's mistake fails no assertion:", () => {
  test('a timer whose kind is changed after it was set', () => {
    const timer = { kind: 'first' };
    const start = (_boot, _saved, ctx) => {
      ctx.setTimer(timer, MS);
      return 0;
    };
    const handle = (fired, _input, ctx) => {
      if (fired === 0) ctx.setTimer({ kind: 'first' }, MS);
      return fired + 1;
    };
    const system = {
      roles: { peer: { machine: { start, handle } } },
      gauges: () => ({}),
      judge: { watches: () => false },
    };
    const run = new Simulation(planFor({ nodes: 1, system }), { freeze: false });
    timer.kind = 'second';
    run.run();
    expect(run.world.process(0).state).toBe(2);
  });
});
