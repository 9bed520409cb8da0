import { describe, expect, test } from 'vitest';
import { type Context, type ProtocolTypes, Simulation } from '../../../../../sim/index.ts';
import { does, MS, planFor } from '../../../../support/engine/scripted-runs.ts';
import { echo, tell } from '../../../../support/engine/scripted-system.ts';
import { who } from '../../../../support/engine/selectors.ts';

describe('a packet waits for the access line of its receiver', () => {
  const network = { access: [{ who: who(1), up: null, down: 8_000_000 }] };
  const send = does(0, 0, tell(1, 1_000));

  test('if it was sent at the start', () => {
    const start = (_: unknown, __: unknown, ctx: Context<ProtocolTypes>) => {
      if (ctx.self === 0) ctx.send(1, echo(1_000));
      return null;
    };
    const roles = { peer: { machine: { start } } };
    expect(new Simulation(planFor({ network, system: { roles } })).nextEventUs).toBe(51 * MS);
  });

  test('if it was sent by hand', () => {
    const byHand = new Simulation(planFor({ network }));
    byHand.inject(send.action, 'send');
    const planned = new Simulation(planFor({ network, actions: [{ ...send, afterEvent: 2 }] }));
    expect([byHand.nextEventUs, planned.nextEventUs]).toEqual([51 * MS, 51 * MS]);
  });
});
