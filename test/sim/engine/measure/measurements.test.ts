/** What a run measures: gauges at random instants, and everything from the end of the warm-up on. */
import { describe, expect, test } from 'vitest';
import { systems } from '../../../../protocols/registry.ts';
import { concatValues } from '../../../../sim/engine/measure/columns.ts';
import {
  type PlanParts,
  planOf,
  type Selector,
  Simulation,
  type SimulationOptions,
  type System,
} from '../../../../sim/index.ts';
import { does, MS, planFor, type RunSpec } from '../../../support/engine/scripted-runs.ts';
import { tell } from '../../../support/engine/scripted-system.ts';
import { mean } from '../../../support/engine/statistics.ts';
import { eachNth, isLong } from '../../../support/long.ts';

const SECOND = 1_000_000;
const MINUTE = 60 * SECOND;

const system = (name: string): System => systems.get(name)!;

test.runIf(isLong)(
  'the mean of a gauge is what Little’s law says: dead nodes still listed = crash rate × mean detection time',
  () => {
    // Each node has one file, so a dead node that is still listed is one stale location. Supernodes look for the dead every 5 s.
    const ratios = ['1', '2', '3'].map((seed) => {
      const durationUs = 30 * MINUTE;
      const length = { kind: 'exponential' as const, meanUs: 2 * MINUTE };
      const simulation = new Simulation(
        planOf(system('supernode'), {
          seed,
          nodes: 50,
          settings: { filesPerNode: 1 },
          durationUs,
          sampleUs: 5 * SECOND,
          churn: [{ sessions: { length, downtime: { kind: 'constant', us: 0 }, crashes: 1 } }],
        }),
      );
      simulation.run();
      const { world, series } = simulation;
      const addresses = Array.from({ length: world.size }, (_, address) => address);
      const crashes = addresses.filter((address) => world.process(address).status === 'down').length;
      const { 'detection time mean': detectionUs } = system('supernode').summary!(simulation.summary());
      return mean(series.values.get('stale locations')!) / ((crashes / durationUs) * detectionUs);
    });
    for (const ratio of ratios) expect(Math.abs(ratio - 1), `${ratio} times what the law says`).toBeLessThan(0.1);
    expect(Math.abs(mean(ratios) - 1)).toBeLessThan(0.05);
  },
);

describe('a warm-up', () => {
  /** Counts of the summary that grow with the run. */
  const COUNTS: Readonly<Record<string, readonly string[]>> = {
    supernode: ['nodes removed', 'found through the group'],
    chord: ['maintenance messages'],
    superpeer: ['re-homings'],
    news: ['answered operations'],
    gossip: ['updates', 'entry messages', 'false suspicions'],
  };
  const WORKLOAD: Readonly<Record<string, string>> = {
    supernode: 'find',
    chord: 'lookup',
    superpeer: 'search',
    news: 'read',
    gossip: 'whoHas',
  };

  test.each(eachNth(3, Object.keys(COUNTS)))(
    '%s: what was counted before it ended is taken off, and rates follow',
    (name) => {
      // Only when superpeers crash do peers look for another one.
      const who: Selector = [name === 'superpeer' ? { kind: 'name', name: 'superpeer' } : { kind: 'any', count: 1 }];
      const parts: PlanParts = {
        variant: name === 'superpeer' ? 'hardened' : system(name).defaultVariant,
        durationUs: 5 * MINUTE,
        sampleUs: 5 * MINUTE,
        workload: [{ operation: WORKLOAD[name], arrivals: { kind: 'rate', perSecond: 2 } }],
        faultRates: [
          {
            perSecond: 0.05,
            action: { kind: 'crash', who, restartAfterUs: 20 * SECOND, guard: true },
          },
        ],
      };
      const summaryOf = (simulation: Simulation) => system(name).summary!(simulation.summary());
      const whole = new Simulation(planOf(system(name), parts));
      whole.runUntil(2 * MINUTE);
      const [early, upBefore] = [summaryOf(whole), whole.summary().processUpUs];
      whole.run();
      const all = summaryOf(whole);

      const measured = new Simulation(planOf(system(name), { ...parts, measureFromUs: 2 * MINUTE }));
      measured.run();
      const late = summaryOf(measured);
      expect(measured.fingerprint).toBe(whole.fingerprint);
      for (const count of COUNTS[name]) expect(late[count], count).toBe(all[count] - early[count]);
      expect(COUNTS[name].some((count) => early[count] > 0 && late[count] > 0)).toBe(true);
      expect(measured.summary().processUpUs).toBe(whole.summary().processUpUs - upBefore);
      const latencies = whole.history.flatMap(({ startUs, endUs }) =>
        startUs >= 2 * MINUTE && endUs !== null ? [endUs - startUs] : [],
      );
      const counted = [...concatValues(measured.ended.latencies.all)];
      expect(counted.sort((a, b) => a - b)).toEqual(latencies.sort((a, b) => a - b));
    },
  );
});

const expecting = (name: string, kind: 'property' | 'metric' = 'property') =>
  [{ text: '', place: null, subject: { kind, name, statistic: null }, requirement: { kind: 'never' } }] as const;

function ran(spec: RunSpec, options: SimulationOptions = {}): Simulation {
  const run = new Simulation(planFor(spec), options);
  run.run();
  return run;
}

describe('gauges', () => {
  const OWN = ['live processes', 'messages sent', 'operations begun'];
  const sampled = (spec: RunSpec, gauges: boolean) => [...ran(spec, { gauges }).series.values.keys()];

  test('of the system are read only if something shows or expects them', () => {
    expect(sampled({}, true)).toEqual([...OWN, 'lines']);
    expect(sampled({ expect: expecting('all are up') }, false)).toEqual(OWN);
    expect(sampled({ expect: expecting('lines', 'metric') }, false)).toEqual([...OWN, 'lines']);
  });

  test('count nothing before the warm-up has ended, and all events up to its end belong to it', () => {
    const run = new Simulation(
      planFor({ measureFromUs: 10 * MS, actions: [1, 10, 11].map((ms) => does(ms, 0, tell(1, 1))) }),
    );
    run.runUntil(5 * MS);
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 0 }, processUpUs: 0, measuredFromUs: 10 * MS });
    run.runUntil(20 * MS);
    const before = { sentByKind: { echo: 2 }, gauges: { lines: 4 }, processUpUs: 20 * MS };
    expect(run.summary()).toMatchObject({ sentByKind: { echo: 1 }, processUpUs: 20 * MS, before });
  });
});
