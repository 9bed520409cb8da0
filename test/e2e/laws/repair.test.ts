/** "Repaired" is true: without packet loss and writes, no request that begins after it fails before the next fault. */
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../sim/base/time.ts';
import { play, SEEDS } from '../../support/laws/runs.ts';
import { drawOverlapping, drawSingle, listFailuresAfterRepair } from './repair-cases.ts';

const QUIET = { variant: 'hardened', seed: 1, duration: '70s', network: { latency: '20ms' }, churn: [] };
const often = (operation: string) => [{ [operation]: { every: '250ms', from: '19s' } }];
const cut = (between: unknown, length: string) => ({ at: '20s', partition: { between, for: length } });

describe('no request fails after a repair', () => {
  test.each(SEEDS)('of overlapping faults, seed %i', (seed) => {
    const scenario = drawOverlapping(seed, 0);
    expect(listFailuresAfterRepair(scenario), JSON.stringify(scenario)).toEqual([]);
  });

  test.each(SEEDS)('of one fault of any length, seed %i', (seed) => {
    const scenario = drawSingle(seed, 0);
    expect(listFailuresAfterRepair(scenario), JSON.stringify(scenario)).toEqual([]);
  });

  test.each([
    [
      'a check times out after the heal',
      { system: 'superpeer', nodes: 8, config: { superpeers: 2, copiesPerFile: 1 }, workload: often('search') },
      [cut(['superpeer-1', 'peer'], '2s')],
    ],
    [
      'each side of a partition is in order by itself',
      { system: 'supernode', nodes: 4, config: { supernodes: 2, copiesPerFile: 1 }, workload: often('find') },
      [cut([['supernode-1', 'node-1'], 'rest'], '40s')],
    ],
    [
      'a failed check counts only at the next evaluation',
      {
        system: 'supernode',
        variant: 'described',
        nodes: 4,
        config: { supernodes: 1, copiesPerFile: 1, missCounted: 'atNextEvaluation' },
        workload: often('find'),
      },
      [cut(['supernode-1', 'node'], '8s')],
    ],
    [
      'a link stays too slow after a crash is repaired',
      { system: 'supernode', nodes: 5, config: { supernodes: 2, copiesPerFile: 1 }, workload: often('find') },
      [
        { at: '20s', degrade: { between: ['supernode-1', 'supernode-2'], latency: '3s', for: '40s' } },
        { at: '21s', crash: 'node-5' },
      ],
    ],
    [
      'a list becomes too old just after the heal',
      {
        system: 'gossip',
        nodes: 5,
        config: { strategy: 'push-pull', t1: '2s', t2: '1s', suspicion: '12s', expiry: '40s', maxAge: '12s' },
        duration: '40s',
        workload: [{ whoHas: { every: '20ms', from: '29s' } }],
      },
      [cut(['n1', 'rest'], '10400ms')],
    ],
  ])('if %s', (_, system, faults) => {
    const scenario = { ...QUIET, ...system, faults };
    expect(play(scenario).report.incidents[0]).toSatisfy(({ wrong, noResult }) => wrong + noResult > 0);
    expect(listFailuresAfterRepair(scenario)).toEqual([]);
  });
});

// A repair that never comes would keep the first law.
describe('a repair comes', () => {
  const repairOf = (scenario: object) => play({ ...QUIET, ...scenario }).report.incidents[0];

  test('before the end of a partition, if all clients have failed over', () => {
    const system = { system: 'supernode', nodes: 4, config: { supernodes: 2 }, workload: often('find') };
    const { repairedUs } = repairOf({ ...system, faults: [cut(['supernode-1', 'rest'], '45s')] });
    expect(repairedUs).toSatisfy((us) => us > 20 * SECOND && us < 60 * SECOND);
  });

  test('no sooner than the heal of a partition that cuts clients off, even if none makes a request', () => {
    const faults = [cut([['supernode-1', 'node-1'], 'rest'], '40s')];
    const { repairedUs } = repairOf({ system: 'supernode', nodes: 4, config: { supernodes: 2 }, faults });
    expect(repairedUs).toBeGreaterThanOrEqual(60 * SECOND);
  });

  test.each([
    ['lists that never spread', { system: 'gossip', config: { strategy: 'none', t2: '1s', pushSum: { every: '1s' } } }],
    [
      'the residue of a rumor',
      { system: 'gossip', nodes: 12, config: { strategy: 'rumor', updates: 'once', t2: '100ms', rumor: { k: 1 } } },
    ],
    [
      'fingers that nothing fixes',
      {
        system: 'chord',
        variant: 'paper',
        config: { start: 'staggered', joinEvery: '2s', stabilize: '1s', fixFingers: 'off' },
      },
    ],
  ])('without a state that the run never had: %s', (_, system) => {
    const faults = [{ at: '50s', pause: { nodes: 'n1', for: '2s' } }];
    expect(repairOf({ nodes: 6, ...system, faults }).repair).not.toBe('open');
  });
});
