// How the judge treats a peer that is wrong about itself, or wrong from its start.

import { expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { refreshMilestones } from '../../../../protocols/gossip/judge/ground-truth.ts';
import { peer } from '../../../../protocols/gossip/peer.ts';
import type { PeerState } from '../../../../protocols/gossip/state.ts';
import type { GossipTypes } from '../../../../protocols/gossip/types.ts';
import { type Machine, SECOND } from '../../../../sim/index.ts';
import { run, withMachine } from '../../../support/protocols/runs.ts';
import { withState } from '../../judges/mutants.ts';
import { JudgeFixture } from '../judge-fixture.ts';

function firstViolation(machine: Machine<GossipTypes>, property: 'version monotonic' | 'no fabrication') {
  const system = withMachine(gossip, 'peer', () => machine);
  const parts = { nodes: 2, durationUs: 9 * SECOND, settings: { t1: '2s', files: 0 } };
  return run(system, parts, { watch: [property] }).monitor(property).firstViolation?.violation.message;
}

test('its own versions go back', () => {
  const forgetful = withState(peer, (state) =>
    state.own.version === 2 ? { ...state, own: { ...state.own, version: 0 } } : state,
  );
  expect(firstViolation(forgetful, 'version monotonic')).toBe('n0 went back from version 1.1 of n0 to version 1.0');
});

test('the first peer starts with data that no peer has made', () => {
  const metadata = { origin: 1, incarnation: 1, version: 5, files: ['song'] };
  const entry = { origin: 1, metadata, bornAtUs: 0, adoptedAtUs: 0, heardAtUs: 0 };
  const knowing: Machine<GossipTypes> = {
    ...peer,
    start(boot, saved, ctx) {
      const state = peer.start(boot, saved, ctx);
      return ctx.self === 0 ? { ...state, store: [entry] } : state;
    },
  };
  expect(firstViolation(knowing, 'no fabrication')).toBe(
    'n0 holds version 1.5 of n1 with 1 file, which was never made',
  );
});

test('a change of a state concerns the judge and the properties that read it', () => {
  const before = new JudgeFixture().stateOf(0);
  const concerned = (some: Partial<PeerState>) => {
    const after = { ...before, ...some };
    const names = ['no zombie', 'no false suspicion', 'dead suspected', 'means accurate'];
    const touched = names.filter((name) => gossip.properties[name].touchedBy?.(before, after));
    return gossip.judge.watches?.(before, after) ? ['judge', ...touched] : touched;
  };
  expect(concerned({ store: [] })).toEqual(['judge', 'no zombie', 'no false suspicion', 'dead suspected']);
  expect(concerned({ own: { ...before.own } })).toEqual(['judge', 'no zombie']);
  expect(concerned({ suspects: [] })).toEqual(['judge', 'no false suspicion', 'dead suspected']);
  expect(concerned({ pushSum: {} as PeerState['pushSum'] })).toEqual(['means accurate']);
  expect(concerned({ receipts: 1 })).toEqual([]);
});

test('the judge stays the same object if an entry is only refreshed', () => {
  const fixture = new JudgeFixture().publish(0).tell(0, 1);
  const { judged } = fixture;
  expect(fixture.at(1).tell(0, 1).judged).toBe(judged);
  const truth = fixture.tell(0, 2).truthOf(0);
  expect(refreshMilestones(truth, 5, 3)).toBe(truth);
  expect(new JudgeFixture().judged).toMatchObject({ usefulMessages: 0, regressions: { count: 0 }, falseSuspicions: 0 });
});
