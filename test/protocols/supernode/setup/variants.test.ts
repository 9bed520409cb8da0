// The flaws: each shows without its trait, and the hardened variant has none, with any seed and any faults.

import { describe, expect, test } from 'vitest';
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
import { nodesWith, participant, run } from '../runs.ts';

/** For properties that take a second or more for each case. */
const longProperty = isLong ? property : property.skip;

const jitter = { kind: 'uniform', lowUs: 10 * MILLISECOND, highUs: 200 * MILLISECOND } as const;
const steady: Partial<NetworkPlan> = { latency: { kind: 'constant', us: 50 * MILLISECOND } };

/** Many searches at once among three supernodes on hosts of their own. */
const busy: Parts = {
  nodes: 9,
  durationUs: MINUTE,
  settings: { supernodes: 3, catalogue: 30, filesPerNode: 3 },
  network: { latency: jitter },
  workload: [{ operation: 'find', arrivals: { kind: 'rate', perSecond: 10 }, fromUs: 2 * SECOND }],
};

const seed = fc.integer({ min: 0, max: 1_000_000 });
interface Faults {
  readonly seed: number;
  readonly loss: number;
  readonly duplicate: number;
  readonly crashes: number;
  readonly parted: boolean;
  readonly moving: boolean;
}

const anyFaults: fc.Arbitrary<Faults> = fc.record({
  seed,
  loss: fc.constantFrom(0, 0.02, 0.2),
  duplicate: fc.constantFrom(0, 0.1),
  crashes: fc.integer({ min: 0, max: 4 }),
  parted: fc.boolean(),
  moving: fc.boolean(),
});

/** `busy` with these faults: processes crash and come back, a partition, nodes and files that come and go. */
function withFaults({ seed, loss, duplicate, crashes, parted, moving }: Faults): Parts {
  return {
    ...busy,
    variant: 'hardened',
    seed,
    network: { latency: jitter, loss, duplicate },
    churn: moving ? [{ joinsPerSecond: 0.1, leavesPerSecond: 0.05, crashesPerSecond: 0.05, untilUs: 50 * SECOND }] : [],
    workload: [
      ...(busy.workload ?? []),
      { operation: 'addResource', arrivals: { kind: 'rate', perSecond: moving ? 0.5 : 0.01 } },
      { operation: 'removeResource', arrivals: { kind: 'rate', perSecond: moving ? 0.5 : 0.01 } },
    ],
    actions: [
      ...Array.from({ length: crashes }, (_, i) => at((10 + 8 * i) * SECOND, crashAny((3 + 4 * i) * SECOND))),
      ...(parted ? [at(20 * SECOND, partition(named('supernode-1'), 8 * SECOND))] : []),
    ],
  };
}

describe('crossed answers: the answer "found" has no id', () => {
  test('described: answers cross, and clients are sent to the wrong file', () => {
    const result = run({ ...busy, durationUs: 15 * SECOND });
    expect(result.verdicts('find').wrong).toBeGreaterThan(0);
    expect(result.wasViolated('no wrong location')).toBe(true);
    expect(result.monitor('no wrong location').lastViolation?.message).toMatch(/never had file-\d+\.txt/);
  });

  test('with only this flaw fixed, answers do not cross', () => {
    const result = run({ ...busy, durationUs: 15 * SECOND, traits: { answersEchoId: true } });
    expect(result.verdicts('find').wrong ?? 0).toBe(0);
    expect(result.wasViolated('no wrong location')).toBe(false);
  });
});

/** Nothing gets from one supernode to another for 400 ms, while a search asks for what a node of another supernode has. */
const lostQuery: Parts = {
  participants: nodesWith({ 'node-1': [], 'node-2': ['wanted.txt'] }),
  durationUs: 20 * SECOND,
  network: steady,
  actions: [
    at(5 * SECOND, {
      kind: 'degrade',
      from: named('supernode-1'),
      to: named('supernode-2'),
      bothWays: true,
      extraLatency: null,
      loss: 1,
      duplicate: 0,
      forUs: 400 * MILLISECOND,
    }),
    at(5 * SECOND, operation('find', 'node-1', { resource: 'wanted.txt' })),
  ],
};

describe('a lost query: nothing is sent again', () => {
  test('described: one lost datagram is a false "not found"', () => {
    const result = run(lostQuery);
    expect(result.verdicts('find')).toEqual({ 'false negative': 1 });
    expect(result.holds('no false negative')).toBe(false);
  });

  test('with only this flaw fixed, the file is found', () => {
    const result = run({ ...lostQuery, traits: { retriesQueries: true } });
    expect(result.verdicts('find')).toEqual({ correct: 1 });
    expect(result.outcomes('find')).toMatchObject([{ location: 'http://node-2:8000/files/wanted.txt' }]);
  });

  test('hardened: the file is found', () => {
    expect(run({ ...lostQuery, variant: 'hardened' }).verdicts('find')).toEqual({ correct: 1 });
  });

  longProperty.prop([seed, fc.boolean()], { numRuns: runs(3) })(
    'hardened: without loss and faults never, though nodes and files come and go',
    (drawn, duplicated) => {
      const result = run({
        ...withFaults({
          seed: drawn,
          loss: 0,
          duplicate: duplicated ? 0.2 : 0,
          crashes: 0,
          parted: false,
          moving: true,
        }),
        churn: [{ joinsPerSecond: 0.1, leavesPerSecond: 0.1 }],
      });
      expect(result.wasViolated('no false negative')).toBe(false);
      expect(result.verdicts('find')['false negative'] ?? 0).toBe(0);
    },
  );
});

/** Nodes 1 and 3 have it, node 2 looks for it; node 1, whose registration is the older, crashes. */
const deadHolder: Parts = {
  participants: nodesWith({ 'node-1': ['wanted.txt'], 'node-2': [], 'node-3': ['wanted.txt'] }),
  durationUs: 30 * SECOND,
  settings: { supernodes: 1, phase: 'together' },
  network: steady,
  actions: [
    at(10.5 * SECOND, crashHost('node-1')),
    at(12 * SECOND, operation('find', 'node-2', { resource: 'wanted.txt' })),
  ],
};

describe('a dead location: a crashed node stays in the index for two evaluations', () => {
  test('described: a client is sent to a dead node', () => {
    const result = run(deadHolder);
    expect(result.verdicts('find')).toEqual({ stale: 1 });
    const [record] = result.simulation.history;
    expect(record.judgement?.measures?.['dead for']).toBe(1_500_000 + 200_000);
  });

  test('hardened: the node tries the location, reports it, and answers with the next one', () => {
    const result = run({ ...deadHolder, variant: 'hardened' });
    expect(result.outcomes('find')).toMatchObject([{ location: 'http://node-3:8000/files/wanted.txt' }]);
    expect(result.verdicts('find')).toEqual({ correct: 1 });
  });

  test('hardened: a dead node is removed earlier after such a report', () => {
    // With a second location, the search might not try the dead one.
    const participants = nodesWith({ 'node-1': ['wanted.txt'], 'node-2': [] });
    const quiet = run({
      ...deadHolder,
      variant: 'hardened',
      participants,
      actions: deadHolder.actions?.slice(0, 1) ?? [],
    });
    const reported = run({ ...deadHolder, variant: 'hardened', participants });
    expect(quiet.summary['detection time mean']).toBe(20 * SECOND + SECOND - 10.5 * SECOND);
    expect(reported.summary['detection time mean']).toBeLessThan(quiet.summary['detection time mean']);
  });
});

const restarted: Parts = {
  nodes: 6,
  durationUs: 2 * MINUTE,
  settings: { supernodes: 2 },
  network: steady,
  actions: [at(30 * SECOND, crash('supernode-1', 2 * SECOND))],
};

describe('forgotten nodes: a supernode that restarts has forgotten its nodes', () => {
  test('described: they never register again', () => {
    const result = run(restarted);
    expect(result.holds('every live node registered')).toBe(false);
    expect(result.holds('indexes accurate')).toBe(false);
  });

  test('with only this flaw fixed, they register again', () => {
    const result = run({ ...restarted, traits: { reregisters: true } });
    expect(result.holds('every live node registered')).toBe(true);
    expect(result.holds('indexes accurate')).toBe(true);
  });

  property.prop([seed, fc.array(fc.integer({ min: 10, max: 40 }), { minLength: 1, maxLength: 3 })], {
    numRuns: runs(3),
  })('hardened: the indexes are accurate again within a few evaluations of the last fault', (drawn, moments) => {
    const result = run({
      ...restarted,
      variant: 'hardened',
      seed: drawn,
      nodes: 8,
      actions: moments.map((second, i) => at(second * SECOND, crash(`supernode-${1 + (i % 2)}`, 2 * SECOND))),
    });
    for (const name of ['every live node registered', 'indexes accurate']) {
      expect(result.holds(name)).toBe(true);
      expect(result.monitor(name).sinceUs).toBeLessThan(42 * SECOND + 15 * SECOND + 15 * SECOND);
    }
  });
});

const down: Parts = {
  participants: nodesWith({ 'node-1': [], 'node-2': ['wanted.txt'], 'node-3': ['other.txt'] }),
  durationUs: MINUTE,
  network: steady,
  actions: [
    at(10 * SECOND, crashHost('supernode-1')),
    at(20 * SECOND, operation('find', 'node-1', { resource: 'wanted.txt' })),
    at(20 * SECOND, operation('find', 'node-3', { resource: 'other.txt' })),
  ],
};

describe('no fail-over: a node whose supernode is down', () => {
  test('described: finds nothing beyond its own files', () => {
    expect(run(down).outcomes('find')).toMatchObject([
      { kind: 'failed', reason: 'its supernode did not answer: timeout' },
      { kind: 'found', location: 'http://node-3:8000/files/other.txt' },
    ]);
  });

  test('with only this flaw fixed, it finds the files of other nodes', () => {
    const result = run({ ...down, traits: { failsOver: true } });
    expect(result.verdicts('find')).toEqual({ correct: 2 });
  });

  longProperty.prop([seed], { numRuns: runs(3) })('hardened: searches begun after the crash do not fail', (drawn) => {
    const result = run({
      ...busy,
      variant: 'hardened',
      seed: drawn,
      actions: [at(20 * SECOND, crashHost('supernode-2')), at(40 * SECOND, crash('supernode-1', 5 * SECOND))],
    });
    expect(result.verdicts('find').failed ?? 0).toBe(0);
    expect(result.verdicts('find').correct).toBeGreaterThan(100);
  });
});

/** Both nodes have the file. The one that registered last dies, and has been removed when the client asks. */
const lastRegistrant: Parts = {
  participants: [
    participant('supernode-1', 'supernode'),
    ...nodesWith({ 'node-1': ['wanted.txt'], 'node-2': ['wanted.txt'], 'node-3': [] }),
  ],
  durationUs: MINUTE,
  network: steady,
  traits: { keepsAllLocations: false },
  actions: [
    at(5 * SECOND, operation('find', 'node-3', { resource: 'wanted.txt' })),
    at(10 * SECOND, crash('node-2')),
    at(40 * SECOND, operation('find', 'node-3', { resource: 'wanted.txt' })),
  ],
};

describe('one location for each file: it is lost when the last node that registered it dies', () => {
  test.each(['described', 'hardened'])(
    '%s, without the trait: another node has the file, but is not found',
    (variant) => {
      const result = run({ ...lastRegistrant, variant });
      expect(result.outcomes('find')).toMatchObject([
        { location: 'http://node-2:8000/files/wanted.txt' },
        { kind: 'notFound' },
      ]);
      expect(result.verdicts()).toEqual({ correct: 1, 'false negative': 1 });
      expect(findFixFor(1, result.simulation)).toEqual(['traits.keepsAllLocations=true']);
    },
  );

  test('the file is found again when the other node registers again', () => {
    const again = at(30 * SECOND, operation('register', 'node-1'));
    const result = run({ ...lastRegistrant, actions: [...(lastRegistrant.actions ?? []), again] });
    expect(result.verdicts('find')).toEqual({ correct: 2 });
  });

  test('with all locations, the other node is found', () => {
    expect(run({ ...lastRegistrant, traits: {} }).verdicts()).toEqual({ correct: 2 });
  });
});

longProperty.prop([anyFaults], { numRuns: 4 })(
  'hardened, with random faults, no location is wrong or long dead',
  (drawn) => {
    const result = run(withFaults(drawn));
    expect(result.wasViolated('no wrong location')).toBe(false);
    expect(result.verdicts('find').wrong ?? 0).toBe(0);
    expect(result.verdicts('find').correct).toBeGreaterThan(0);
    for (const { operation: asked, judgement } of result.simulation.history) {
      if (asked.kind !== 'find' || judgement?.verdict !== 'stale') continue;
      // The node may die while the answer is on its way, and a lost segment is sent again up to five times.
      expect(judgement.measures?.['dead for'] ?? 0).toBeLessThanOrEqual(2 * SECOND);
    }
  },
);
