import { describe, expect, test } from 'vitest';
import { indices } from '../../../sim/base/collections.ts';
import { Engine } from '../../../sim/engine/engine.ts';
import { DATAGRAM, TIMEOUT, TIMER } from '../../../sim/engine/event-kind.ts';
import { countEventsAtInstant, throwIfLivelocked } from '../../../sim/engine/livelock.ts';
import { createEvent } from '../../../sim/engine/stored-event.ts';
import { type Context, type ProtocolTypes, Simulation } from '../../../sim/index.ts';
import { does, MS, planFor } from '../../support/engine/scripted-runs.ts';
import { alarm } from '../../support/engine/scripted-system.ts';

describe('time stands still', () => {
  test('if a timer is always set again without a delay', () => {
    const handle = (state: null, _: unknown, ctx: Context<ProtocolTypes>) => {
      ctx.setTimer({ kind: 'tick' }, 0);
      return state;
    };
    const system = { roles: { peer: { machine: { start: () => null, handle } } }, gauges: () => ({}) };
    const run = new Simulation(planFor({ system, actions: [does(1, 0)] }));
    run.runUntil(Infinity);
    expect(run.contractViolation).toMatchObject({
      rule: 'time advances',
      message: 'the timer tick of p0 fires forever at one virtual time: it is always set again with zero delay',
      timeUs: MS,
    });
  });

  /** Checks one more event, at an instant that has had so many events and timers. */
  function checkAfter(nodes: number, count: number, kind: number, bornUs = 5) {
    const engine = new Engine(planFor({ nodes }), {});
    Object.assign(engine, { nowUs: 5, eventsAtThisInstant: count, timersAtThisInstant: count });
    const event = createEvent({ timeUs: 5, sequence: 0, cause: -1, bornUs, operation: -1 });
    const ping = { kind: 'ping' };
    if (kind === DATAGRAM) event.setPacket({ kind, from: 1, to: 0, groupIndex: 0, message: ping });
    else if (kind === TIMER) event.setTimer({ kind, address: 0, timerId: 0, timer: ping });
    else event.setTask({ kind, connectionId: 0, client: 0, server: 1 });
    return () => {
      countEventsAtInstant(event, engine);
      throwIfLivelocked(event, engine);
    };
  }

  test('if messages without a delay never end', () => {
    expect(checkAfter(2, 1e8, DATAGRAM)).toThrow(/more than \d+ events at one time: p1 and p0 keep sending ping$/);
    expect(checkAfter(2, 1e8, TIMEOUT)).toThrow(/events at one time$/);
  });

  test('but not if many timers that were set earlier fire together', () => {
    const check = checkAfter(2, 0, TIMER, 4);
    expect(() => indices(200_000).forEach(check)).not.toThrow();
  });

  test('nor if each of a thousand processes sends to all others, or sets a hundred timers', () => {
    expect(checkAfter(1_001, 2_000_000, DATAGRAM)).not.toThrow();
    expect(checkAfter(2_000, 150_000, TIMER)).not.toThrow();
  });

  test('nor because of the events of earlier instants', () => {
    const engine = new Engine(planFor({ actions: [does(1, 0), does(1, 0, alarm(1, 0))] }), {});
    engine.begin();
    Object.assign(engine, { eventsAtThisInstant: 1e8, timersAtThisInstant: 1e8 });
    engine.advance(5 * MS, Infinity);
    expect(engine.contractViolation).toBeNull();
  });
});
