/** State machines are pure: they change no argument, give the same result twice, and use only plain data. */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import type { NewsTypes } from '../../../protocols/news/types.ts';
import {
  type Context,
  type Machine,
  type MachineEnvironment,
  passOn,
  planOf,
  SECOND,
  Simulation,
  type Step,
  startOf,
  stepOf,
} from '../../../sim/index.ts';
import { runs } from '../../support/long.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { crash, everything, isolate, often, runNews, withRoles } from './runs.ts';

const parts = {
  durationUs: 30 * SECOND,
  workload: everything(2),
  faultRates: [
    often(crash(['database'], SECOND), 0.1, 20 * SECOND),
    often(isolate('commission1', 3 * SECOND), 0.1, 20 * SECOND),
    often(crash(['commission1-1'], SECOND), 0.1, 20 * SECOND),
  ],
};

/** Each call is made twice, with the same random numbers, and compared. */
function twice(machine: Machine<NewsTypes>, count: () => void): Machine<NewsTypes> {
  const compared = (
    ctx: Context<NewsTypes>,
    before: unknown,
    step: (own: MachineEnvironment<NewsTypes>) => Step<NewsTypes>,
  ) => {
    const own = { self: ctx.self, nowUs: ctx.nowUs, config: ctx.config, random: FIRST };
    const first = step(own);
    const second = step(own);
    expect(second).toEqual(first);
    // A state that did not change is the same object.
    if (second.state === before) expect(first.state).toBe(before);
    passOn(first.effects, ctx);
    return first.state;
  };
  return {
    start: (boot, durable, ctx) => compared(ctx, null, (own) => startOf(machine, boot, durable, own)),
    handle(state, input, ctx) {
      count();
      return compared(ctx, state, (own) => stepOf(machine, state, input, own));
    },
  };
}

describe('every machine', () => {
  for (const [variant, settings] of [
    ['described', { users: 4, agents: 2 }],
    ['hardened', { users: 4, agents: 2 }],
    ['hardened', { users: 4, standby: true }],
  ] as const) {
    test(`has the same result twice and does not change its arguments (${variant}${'standby' in settings ? ', standby' : ''})`, () => {
      let calls = 0;
      const roles = Object.fromEntries(
        Object.entries(news.roles).map(([name, { machine }]) => [name, twice(machine, () => calls++)]),
      );
      // Every state, message and input is deeply frozen on the way.
      runNews({ ...parts, variant, settings, seed: 3 }, withRoles(roles), true);
      expect(calls).toBeGreaterThan(2_000);
    });
  }

  test('keeps and sends only plain data, which can be written and read', () => {
    const plan = planOf(news, { ...parts, variant: 'hardened', settings: { users: 4, standby: true }, seed: 5 });
    const plain = (value: unknown) => expect(JSON.parse(JSON.stringify(value))).toEqual(value);
    const simulation = new Simulation(plan, {
      observer: {
        input: (_process, input) => plain(input),
        effect: (_process, effect) => plain(effect),
      },
    });
    simulation.runUntil(12 * SECOND);
    for (let address = 0; address < simulation.world.size; address++) plain(simulation.world.process(address).state);
    plain(simulation.judged);
    plain(news.view(simulation.world, simulation.judged as never, { selected: 0 }));
  });
});

describe('a run', () => {
  test('is the same for the same seed, and different for another seed', () => {
    fc.assert(
      fc.property(fc.nat(), fc.constantFrom('described', 'hardened'), (seed, variant) => {
        const fingerprint = (n: number) => {
          const simulation = new Simulation(planOf(news, { ...parts, durationUs: 5 * SECOND, variant, seed: n }));
          simulation.run();
          return simulation.fingerprint;
        };
        expect(fingerprint(seed)).toBe(fingerprint(seed));
        expect(fingerprint(seed)).not.toBe(fingerprint(seed + 1));
      }),
      { numRuns: runs(3) },
    );
  });

  test('continues in the same way from a checkpoint', () => {
    const simulation = new Simulation(
      planOf(news, { ...parts, variant: 'hardened', settings: { standby: true, users: 4 }, seed: 2 }),
    );
    simulation.runUntil(20 * SECOND);
    const checkpoint = simulation.snapshot();
    simulation.run();
    const { fingerprint } = simulation;
    const judged = JSON.stringify(simulation.judged);
    simulation.restore(checkpoint);
    simulation.run();
    expect(simulation.fingerprint).toBe(fingerprint);
    expect(JSON.stringify(simulation.judged)).toBe(judged);
  });
});
