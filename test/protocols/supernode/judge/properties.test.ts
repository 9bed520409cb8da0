import { describe, expect, test } from 'vitest';
import { removeHolder } from '../../../../protocols/common/holder-index.ts';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { PROPERTIES } from '../../../../protocols/supernode/judge/properties.ts';
import type { SupernodeState } from '../../../../protocols/supernode/state.ts';
import { SECOND, Simulation } from '../../../../sim/index.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { ANA, moment, withCorruptState, ZOE } from './fixture.ts';

describe('properties', () => {
  test('a dead node may stay for 11s, and no longer', () => {
    const script = '{ at: 1s, pause: supernode-1 }, { at: 2s, crash: ana }';
    const check = (us: number) => {
      const { world, judged } = moment(us, script);
      return PROPERTIES['crashed nodes removed in time'].check(world, judged);
    };
    expect(check(13 * SECOND)).toBeNull();
    expect(check(13 * SECOND + 1)).toEqual({
      message: 'supernode-1 still has ana, which died more than 11s ago',
      processes: [0, ANA],
    });
  });

  test('a run finds a late removal, although no state changes between the limit and the removal', () => {
    const simulation = new Simulation(
      planFrom(
        supernode,
        `duration: 30s, config: { supernodes: 1 }, participants: { ana: { files: [a] } },
        faults: [{ at: 2s, crash: ana }, { at: 3s, pause: { nodes: supernode-1, for: 7s } }],
        expect: { crashed nodes removed in time: always }`,
      ),
    );
    simulation.runUntil(13 * SECOND + 1);
    expect(simulation.judged).toMatchObject({ ghosts: [{ sinceUs: 2 * SECOND }] });
    simulation.run();
    expect(simulation.monitors[0].firstViolation?.violation.message).toContain('died more than 11s ago');
  });

  test('a node that dies with two registrations is dead in both indexes, until each removes it', () => {
    // It changes to the second supernode while the first one is paused.
    const script = `{ at: 1s, pause: { nodes: supernode-1, for: 8s } }, { at: 1s, register: { node: ana } },
      { at: 4s, crash: ana }`;
    const ghosts = (us: number) => moment(us, script, 'variant: hardened, config: { phase: together },').judged.ghosts;
    expect(ghosts(4 * SECOND)).toEqual([0, 1].map((supernode) => ({ node: ANA, supernode, sinceUs: 4 * SECOND })));
    expect(ghosts(11 * SECOND)).toEqual([{ node: ANA, supernode: 0, sinceUs: 4 * SECOND }]);
  });

  test.each<[string, (state: SupernodeState) => Partial<SupernodeState>]>([
    [
      'has a location of zoe, which is not registered',
      ({ index }) => ({ registrations: null, index: { ...index, byKey: null } }),
    ],
    [
      'has registered zoe, but has no resources of it in its index',
      ({ index }) => ({ index: removeHolder(index, ZOE) }),
    ],
  ])('a broken supernode %s', (text, change) => {
    expect(PROPERTIES['no location of a removed node'].check(withCorruptState(moment(SECOND).world, change))).toEqual({
      message: `supernode-1 ${text}`,
      processes: [0, ZOE],
    });
  });
});
