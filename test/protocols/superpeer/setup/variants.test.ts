// The flaws of the original: each shows with its trait; the hardened variant does not have it, whatever the seed and the faults.

import { describe, expect, test } from 'vitest';
import { rehomingBoundUs } from '../../../../protocols/superpeer/setup/config.ts';
import { MILLISECOND, MINUTE, type NetworkPlan, SECOND } from '../../../../sim/index.ts';
import { isLong, runs } from '../../../support/long.ts';
import { fc, test as property } from '../../../support/property.ts';
import {
  at,
  crash,
  crashAny,
  crashHost,
  named,
  operation,
  type Parts,
  partition,
} from '../../../support/protocols/runs.ts';
import { findFixFor } from '../../../support/protocols/why.ts';
import { configOf, peers, run } from '../runs.ts';

/** For properties that take a second or more for each case. */
const longProperty = isLong ? property : property.skip;

const jitter = { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 150 * MILLISECOND } as const;
const steady: Partial<NetworkPlan> = { latency: { kind: 'constant', us: 50 * MILLISECOND } };
const seed = fc.integer({ min: 0, max: 1_000_000 });

const busy: Parts = {
  nodes: 12,
  durationUs: MINUTE,
  settings: { catalogue: 40, numFiles: 3 },
  network: { latency: jitter },
  workload: [{ operation: 'search', arrivals: { kind: 'rate', perSecond: 8 }, fromUs: 3 * SECOND }],
};

interface Faults {
  readonly seed: number;
  readonly loss: number;
  readonly crashes: number;
  readonly parted: boolean;
  readonly moving: boolean;
  readonly redundancy: 1 | 2;
}

const anyFaults: fc.Arbitrary<Faults> = fc.record({
  seed,
  loss: fc.constantFrom(0, 0.02, 0.2),
  crashes: fc.integer({ min: 0, max: 5 }),
  parted: fc.boolean(),
  moving: fc.boolean(),
  redundancy: fc.constantFrom(1, 2),
});

/** `busy` with these faults: any processes crash and come back, superpeers are parted, peers and files come and go. */
function withFaults({ seed, loss, crashes, parted, moving, redundancy }: Faults): Parts {
  const changes = ['addResource', 'removeResource', 'changeResource', 'upload', 'download'];
  return {
    ...busy,
    variant: 'hardened',
    seed,
    settings: { ...busy.settings, redundancy },
    network: { latency: jitter, loss },
    churn: moving ? [{ joinsPerSecond: 0.1, leavesPerSecond: 0.05, crashesPerSecond: 0.05, untilUs: 50 * SECOND }] : [],
    workload: [
      ...(busy.workload ?? []),
      ...changes.map((name) => ({
        operation: name,
        arrivals: { kind: 'rate' as const, perSecond: moving ? 0.5 : 0.1 },
      })),
    ],
    actions: [
      ...Array.from({ length: crashes }, (_, i) => at((8 + 8 * i) * SECOND, crashAny((1 + 4 * i) * SECOND))),
      ...(crashes > 2 ? [at(12 * SECOND, crash('superpeer-2', 2 * SECOND))] : []),
      ...(parted ? [at(20 * SECOND, partition(named('superpeer-1', 'peer-1', 'peer-2'), 12 * SECOND))] : []),
    ],
  };
}

const crashed: Parts = {
  nodes: 8,
  durationUs: MINUTE,
  network: steady,
  settings: { catalogue: 40, numFiles: 3 },
  actions: [at(20 * SECOND, crash('superpeer-2'))],
};

describe('peers that go dark: one superpeer crash takes all its peers off the network', () => {
  test('described: they shut down after one or two keep-alives', () => {
    const result = run(crashed);
    expect(result.judged.dark.count).toBe(2);
    expect(result.holds('no peer goes dark')).toBe(false);
    const { world } = result.simulation;
    const gone = [1, 2, 3, 4, 5, 6, 7, 8].filter((i) => world.named(`peer-${i}`)?.status === 'gone');
    expect(gone).toEqual([2, 6]);
  });

  test('with only this flaw fixed, they find another superpeer', () => {
    const result = run({ ...crashed, traits: { rehomes: true } });
    expect(result.judged.dark.count).toBe(0);
    expect(result.judged.rehoming.count).toBe(2);
    expect(result.holds('every live peer registered')).toBe(true);
  });

  longProperty.prop(
    [
      seed,
      fc.constantFrom(1, 2),
      fc.boolean(),
      fc.boolean(),
      fc.array(fc.integer({ min: 10_000, max: 30_000 }), { minLength: 1, maxLength: 3 }),
    ],
    // Three of the four hosts at one instant, no balancer: each of the dead may be asked, and waited out, in turn.
    { numRuns: runs(5), examples: [[0, 1, true, false, [10_000, 10_000, 10_000]]] },
  )(
    'hardened: after any crash, of a process or a host, every live peer is registered again in time',
    (drawn, redundancy, wholeHosts, balanced, momentsMs) => {
      const boundUs = rehomingBoundUs(configOf('hardened', { redundancy }));
      const result = run({
        ...crashed,
        variant: 'hardened',
        seed: drawn,
        durationUs: 90 * SECOND,
        settings: { ...crashed.settings, redundancy, balancer: balanced },
        actions: momentsMs.map((ms, i) =>
          at(ms * MILLISECOND, wholeHosts ? crashHost(`superpeer-${i + 1}`) : crash(`superpeer-${i + 1}`)),
        ),
      });
      expect(result.wasViolated('re-homed in time')).toBe(false);
      expect(result.holds('every live peer registered')).toBe(true);
      expect(result.judged.rehoming.maxUs).toBeLessThanOrEqual(boundUs);
      expect(result.judged.dark.count).toBe(0);
    },
  );
});

const deadPeer: Parts = {
  participants: peers(4, { 'peer-1': ['wanted'] }),
  durationUs: MINUTE,
  network: steady,
  settings: { numFiles: 0 },
  actions: [
    at(10 * SECOND, crash('peer-1')),
    at(30 * SECOND, operation('download', 'peer-2', { resource: 'wanted' })),
    at(30 * SECOND, operation('search', 'peer-3', { resource: 'wanted' })),
  ],
};

describe('stale entries: a peer that crashes stays in the index for ever', () => {
  test('described: searches name it, and downloads fail', () => {
    const result = run(deadPeer);
    expect(result.verdicts()).toEqual({ failed: 1, stale: 1 });
    expect(result.outcomes('download')).toEqual([
      { kind: 'failed', reason: 'the peer that was found did not send it: refused' },
    ]);
    expect(result.holds('indexes accurate')).toBe(false);
  });

  test('with only this flaw fixed, it is removed', () => {
    const result = run({ ...deadPeer, traits: { pingsPeers: true } });
    expect(result.outcomes('download')).toEqual([{ kind: 'notFound', incomplete: false }]);
    expect(result.verdicts()).toEqual({ correct: 2 });
    expect(result.holds('indexes accurate')).toBe(true);
  });
});

/** Two of four superpeers lose their hosts just before a search that only they could have spared. */
const deadSuperpeers: Parts = {
  participants: peers(4, { 'peer-4': ['wanted'] }),
  durationUs: MINUTE,
  network: steady,
  settings: { searchTimeout: '1s', numFiles: 0, wanted: ['nothing'] },
  actions: [
    at(20 * SECOND, crashHost('superpeer-2')),
    at(20 * SECOND, crashHost('superpeer-3')),
    at(20 * SECOND, operation('search', 'peer-1', { resource: 'wanted' })),
    at(20 * SECOND, operation('search', 'peer-1', { resource: 'nothing' })),
  ],
};

const took = (result: ReturnType<typeof run>, index: number) => {
  const { startUs, endUs } = result.simulation.history[index];
  return (endUs ?? Infinity) - startUs;
};

describe('slow searches: a search waits a full time-out for each superpeer that has just died', () => {
  test('described: two dead superpeers before the one with the file cost two time-outs', () => {
    const result = run(deadSuperpeers);
    expect(result.verdicts('search')).toEqual({ correct: 2 });
    expect(took(result, 0)).toBe(2 * SECOND + 400 * MILLISECOND);
  });

  test('with only this flaw fixed, they cost nothing', () => {
    expect(took(run({ ...deadSuperpeers, traits: { asksAtOnce: true } }), 0)).toBe(400 * MILLISECOND);
    expect(took(run({ ...deadSuperpeers, settings: { ...deadSuperpeers.settings, forward: 'parallel' } }), 0)).toBe(
      400 * MILLISECOND,
    );
  });

  test('hardened: a search without an answer ends at its deadline', () => {
    const result = run({
      ...deadSuperpeers,
      variant: 'hardened',
      settings: { ...deadSuperpeers.settings, searchTimeout: '10s', searchDeadline: '700ms' },
    });
    expect([took(result, 0), took(result, 1)]).toEqual([400 * MILLISECOND, 900 * MILLISECOND]);
    expect(result.outcomes('search')[1]).toEqual({ kind: 'notFound', incomplete: true });
  });
});

/** The first superpeer, its peer and the balancer are cut off from the rest. */
const parted: Parts = {
  participants: peers(4, { 'peer-2': ['wanted'] }),
  durationUs: MINUTE,
  network: steady,
  settings: { numFiles: 0, wanted: ['nothing'] },
  actions: [
    at(20 * SECOND, partition(named('superpeer-1', 'peer-1'), 10 * SECOND)),
    at(26 * SECOND, operation('search', 'peer-1', { resource: 'wanted' })),
    at(45 * SECOND, operation('search', 'peer-1', { resource: 'wanted' })),
    at(45 * SECOND, operation('search', 'peer-1', { resource: 'nothing' })),
  ],
};

describe('unnoticed partitions: a partition looks like "not found"', () => {
  test('described', () => {
    const result = run(parted);
    expect(result.outcomes('search')[0]).toEqual({ kind: 'notFound', incomplete: false });
    expect(result.verdicts('search')).toEqual({ 'false negative': 1, correct: 2 });
    expect(result.holds('no false negative')).toBe(false);
  });

  test.each([{ traits: { marksIncomplete: true } }, { variant: 'hardened' }])(
    'with a word of it (%j), not',
    (parts) => {
      const result = run({ ...parted, ...parts });
      expect(result.outcomes('search')[0]).toEqual({ kind: 'notFound', incomplete: true });
      expect(result.verdicts('search')).toEqual({ incomplete: 1, correct: 2 });
      // When the partition is over, answers are complete again.
      expect(result.outcomes('search')[2]).toEqual({ kind: 'notFound', incomplete: false });
      expect(result.wasViolated('no false negative')).toBe(false);
    },
  );

  longProperty.prop([seed, fc.constantFrom('described', 'hardened')], { numRuns: runs(3) })(
    'without loss and faults a search finds a resource exactly if some live registered peer has had it throughout',
    (drawn, variant) => {
      const parts = withFaults({ seed: drawn, loss: 0, crashes: 0, parted: false, moving: true, redundancy: 1 });
      const result = run({ ...parts, variant, churn: [{ joinsPerSecond: 0.2, leavesPerSecond: 0.1 }] });
      const verdicts = result.verdicts('search');
      expect(verdicts['false negative'] ?? 0).toBe(0);
      expect(verdicts.incomplete ?? 0).toBe(0);
      expect(verdicts.wrong ?? 0).toBe(0);
    },
  );
});

/** No peer has `nada`, and only a peer of superpeer-3 has `wanted`. */
const sought: Parts = {
  participants: peers(4, { 'peer-3': ['wanted'] }),
  durationUs: MINUTE,
  network: steady,
  settings: { numFiles: 0, forward: 'sequential' },
  actions: [at(10 * SECOND, operation('search', 'peer-1', { resource: 'nada' }))],
};
const unmarked: Parts = { ...sought, traits: { marksSearches: false } };

describe('endless searches: superpeers pass a search on without a mark', () => {
  test.runIf(isLong)('without the trait they ask each other to the end, and the client hears nothing', () => {
    const lookups = [20, 40].map((seconds) => {
      const { summary } = run({ ...unmarked, durationUs: seconds * SECOND });
      return summary['lookups per search'];
    });
    expect(lookups[1]).toBeGreaterThan(2 * lookups[0]);
    const result = run(unmarked);
    expect(result.outcomes('search')).toEqual([{ kind: 'failed', reason: 'its superpeer did not answer: timeout' }]);
    expect(findFixFor(0, result.simulation)).toEqual(['traits.marksSearches=true']);
  });

  test('a search does not even reach a third superpeer that knows the file', () => {
    const actions = [at(10 * SECOND, operation('search', 'peer-1', { resource: 'wanted' }))];
    expect(run({ ...unmarked, actions }).verdicts()).toEqual({ failed: 1 });
    expect(run({ ...sought, actions }).verdicts()).toEqual({ correct: 1 });
  });

  test.runIf(isLong)('all at once, they are soon too busy to answer, but the run ends', () => {
    const result = run({ ...unmarked, variant: 'hardened', settings: { numFiles: 0 }, durationUs: 15 * SECOND });
    expect(result.outcomes('search')).toEqual([{ kind: 'notFound', incomplete: true }]);
    expect(result.summary['lookups per search']).toBeGreaterThan(1000);
  });

  test('with a mark, each superpeer is asked once', () => {
    const result = run(sought);
    expect(result.outcomes('search')).toEqual([{ kind: 'notFound', incomplete: false }]);
    expect(result.summary['lookups per search']).toBe(3);
  });
});

describe('a peer is registered with only one superpeer', () => {
  test('described: a crashed peer that restarts with another superpeer is registered with two', () => {
    const result = run({ ...crashed, actions: [at(20 * SECOND, crash('peer-2', 2 * SECOND))] });
    expect(result.monitor('registered once').lastViolation?.message).toBe(
      'peer-2 is registered with superpeer-1 and with superpeer-2',
    );
  });

  test('hardened: after a partition a peer waits until its old registration must have ended', () => {
    const away: Parts = {
      ...crashed,
      durationUs: 90 * SECOND,
      settings: { ...crashed.settings, peerPingEvery: '8s' },
      actions: [at(20 * SECOND, partition(named('superpeer-2'), 30 * SECOND))],
    };
    const result = run({ ...away, variant: 'hardened' });
    expect(result.wasViolated('registered once')).toBe(false);
    expect(result.holds('every live peer registered')).toBe(true);
    const hasty = run({ ...away, variant: 'hardened', traits: { waitsOutRegistration: false } });
    expect(hasty.wasViolated('registered once')).toBe(true);
  });
});

longProperty.prop([anyFaults], { numRuns: 6 })('hardened, with random faults, none of the flaws shows', (drawn) => {
  const result = run(withFaults(drawn));
  for (const name of ['no peer goes dark', 'no false negative', 'no wrong peer', 'registered once']) {
    expect(result.monitor(name).firstViolation, name).toBeNull();
  }
  expect(result.verdicts('search').correct).toBeGreaterThan(0);

  // A search has one more try: through the partner, or through the superpeer that the peer has found meanwhile.
  const { searchDeadlineUs, requestTimeoutUs } = result.simulation.plan.config;
  for (const { operation: asked, outcome, startUs, endUs } of result.simulation.history) {
    if (asked.kind !== 'search' || outcome === null) continue;
    expect(endUs! - startUs).toBeLessThanOrEqual(2 * (searchDeadlineUs + requestTimeoutUs));
  }
});
