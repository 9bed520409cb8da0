import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DatabaseState } from '../../../../protocols/news/state.ts';
import { SECOND } from '../../../../sim/index.ts';
import { isLong, runs } from '../../../support/long.ts';
import { crash, isolate, pause } from '../../../support/protocols/runs.ts';
import { everything, often, runNews } from '../runs.ts';

describe('a pair under faults', () => {
  const UNTIL = 60 * SECOND;
  const kinds = [
    'crash primary',
    'crash standby',
    'crash arbiter',
    'isolate primary',
    'isolate standby',
    'pause primary',
    'crash agent',
    'crash replica',
  ] as const;
  const fault = (kind: (typeof kinds)[number]) => {
    switch (kind) {
      case 'crash primary':
        return often(crash('database', 3 * SECOND), 0.06, UNTIL);
      case 'crash standby':
        return often(crash('standby', 4 * SECOND), 0.06, UNTIL);
      case 'crash arbiter':
        return often(crash('arbiter', 2 * SECOND), 0.04, UNTIL);
      case 'isolate primary':
        return often(isolate('database', 5 * SECOND), 0.06, UNTIL);
      case 'isolate standby':
        return often(isolate('standby', 5 * SECOND), 0.06, UNTIL);
      case 'pause primary':
        return often(pause('database', 4 * SECOND), 0.06, UNTIL);
      case 'crash agent':
        return often(crash('agent1', 3 * SECOND), 0.03, UNTIL);
      case 'crash replica':
        return often(crash('commission1-1', 3 * SECOND), 0.05, UNTIL);
    }
  };

  test.runIf(isLong)(
    'never has two databases that acknowledge, and never loses or repeats anything, with random faults',
    async () => {
      let takenOver = 0;
      await fc.assert(
        fc.property(
          fc.nat(),
          fc.uniqueArray(fc.constantFrom(...kinds), { minLength: 2, maxLength: 5 }),
          fc.constantFrom(0, 0.02),
          (seed, chosen, loss) => {
            const run = runNews({
              variant: 'hardened',
              seed,
              settings: { users: 6, standby: true, agents: 2 },
              durationUs: 90 * SECOND,
              network: { loss },
              workload: everything(),
              faultRates: chosen.map(fault),
            });
            // The service cannot help a cut link, so operations may fail then.
            expect(
              run.broken.filter(
                (name) => name !== 'no operation fails needlessly' && name !== 'areas fail over in time',
              ),
            ).toEqual([]);
            expect(run.summary['areas not linearizable']).toBe(0);
            const { durable } = run.simulation.world.process(run.judged.primary).state as DatabaseState;
            takenOver += durable.configuration.epoch > 2 ? 1 : 0;
          },
        ),
        { numRuns: runs(6) },
      );
      expect(takenOver).toBeGreaterThan(0);
    },
  );

  test('continues within seconds when the primary is gone for good; without a standby everything stops', () => {
    const parts = {
      variant: 'hardened',
      seed: 4,
      durationUs: 40 * SECOND,
      workload: everything(0.5),
      actions: [{ atUs: 20 * SECOND, action: crash('database') }],
    } as const;
    const pair = runNews({ ...parts, settings: { users: 6, standby: true } });
    expect(pair.broken).toEqual([]);
    expect(pair.summary['failed operations']).toBe(0);
    const alone = runNews({ ...parts, settings: { users: 6 } });
    const answeredLate = alone.simulation.history.filter(
      ({ startUs, status, judgement }) =>
        startUs > 21 * SECOND && status === 'completed' && judgement?.verdict !== 'failed',
    );
    expect(answeredLate).toEqual([]);
  });
});
