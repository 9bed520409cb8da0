// The guarantees of docs/systems/news.md, one test for each. `cases.ts` generates what happens, and
// `model.ts` is the service as one sequential program.

import fc from 'fast-check';
import { expect } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import {
  disturbance,
  expectServed,
  expectThroughputReturns,
  lossOf,
  recoversWithDefaults,
} from '../../support/protocols/availability.ts';
import { latency, sustainedLoad } from '../../support/protocols/conditions.ts';
import { coversAllBut, describeCall, guarantee } from '../../support/protocols/model-based.ts';
import {
  burst,
  cluster,
  finalReads,
  formatCluster,
  list,
  ON_DATA,
  ON_SESSIONS,
  operations,
  PUBLISH_AND_READ,
  permanentFault,
  QUIET_S,
  quickRestarts,
  storageOutages,
  transientFaults,
} from './cases.ts';
import { execute, linearize, type NewsCall, newService, resultOf, wasNotExecuted } from './model.ts';

const variant = fc.constantFrom('hardened', 'described');
const hasResult = (call: NewsCall) => resultOf(call) !== 'failed';

guarantee('news follows its sequential specification', {
  system: news,
  cases: fc.record({
    variant,
    cluster,
    readLimit: fc.constantFrom(null, 1, 2),
    script: operations(30, [...ON_DATA, ...ON_SESSIONS], [1000]),
    faults: quickRestarts,
  }),
  numRuns: 30,
  sometimes: ['not the author', 'not an administrator', 'not subscribed', 'not logged in', 'no such area'],
  scenario: ({
    variant,
    cluster,
    readLimit,
    script,
    faults,
  }) => `variant: ${variant}, duration: ${Math.max(script.length, 20) + 4}s,
    ${formatCluster(cluster, `readLimit: ${readLimit}`)}, faults: ${list(faults)}, script: ${list(script)}`,
  check({ calls, saw, expectJudgeAgrees }, { readLimit }) {
    const service = newService();
    for (const call of calls) {
      const expected = execute(service, call, readLimit ?? Infinity);
      // If two reasons for a refusal are true, the service may give either.
      const lacksArea =
        expected === 'not logged in' && 'area' in call.operation && !(call.operation.area in service.areas);
      expect(lacksArea ? [expected, 'no such area'] : [expected], describeCall(call)).toContainEqual(resultOf(call));
      expectJudgeAgrees(call);
      saw(String(expected));
    }
  },
});

/** Operations overlap each other and the faults. Later, each user reads. */
const underFaults = (kinds: readonly string[]) =>
  fc.constantFrom(false, true, true).chain((standby) =>
    fc.record({
      standby: fc.constant(standby),
      cluster,
      script: operations(12, kinds, [1000, 0, 20, 1500]),
      faults: standby ? fc.oneof(transientFaults(true), storageOutages(5, 2, 4)) : transientFaults(false),
    }),
  );
const RECOVERED_S = QUIET_S + 8;
const formatRun = ({ standby, cluster, script, faults }) => `duration: ${RECOVERED_S + 3}s,
  ${formatCluster(cluster, `standby: ${standby}, giveUpAfter: 5s`)},
  faults: ${list(faults)}, script: ${list([...script, ...finalReads(RECOVERED_S)])}`;

function expectSuccess(call: NewsCall): void {
  expect(hasResult(call) && !wasNotExecuted(call), describeCall(call)).toBe(true);
}

function expectRecovery(calls: readonly NewsCall[]): void {
  for (const call of calls.slice(-3)) expectSuccess(call);
}

guarantee('hardened news is linearizable, and recovers', {
  system: news,
  cases: underFaults(ON_DATA),
  numRuns: 70,
  sometimes: ['a retried publication', 'an unknown outcome'],
  scenario: (drawn) => `variant: hardened, ${formatRun(drawn)},
    expect: [no acknowledged publish is lost: always, one database acknowledges: always, nothing outlives its area: always]`,
  check({ calls, simulation, saw, expectJudgeAgrees }) {
    expect(linearize(calls)).toBe('linearizable');
    expectRecovery(calls);
    for (const call of calls) {
      expectJudgeAgrees(call, hasResult(call));
      if (call.outcome?.kind === 'published' && call.outcome.retries > 0) saw('a retried publication');
      if (call.outcome?.executed === 'unknown') saw('an unknown outcome');
    }
    for (const { name, firstViolation } of simulation.watches) expect(firstViolation, name).toBe(null);
  },
});

guarantee('described news publishes at least once, and recovers', {
  system: news,
  cases: underFaults(['publish']),
  numRuns: 25,
  scenario: (drawn) => `variant: described, ${formatRun(drawn)}`,
  check({ calls, expectJudgeAgrees }) {
    expectRecovery(calls);
    for (const read of calls.slice(-2)) {
      const texts = read.outcome.news.map(({ text }) => text);
      for (const call of calls.slice(0, -3).filter(({ operation }) => operation.area === read.operation.area)) {
        const copies = texts.filter((text) => text === call.operation.text).length;
        const attempts = wasNotExecuted(call) ? 0 : 1 + (call.outcome?.retries ?? Infinity);
        expect(copies, describeCall(call)).toBeLessThanOrEqual(attempts);
        if (call.outcome?.kind === 'published') expect(copies, describeCall(call)).toBeGreaterThan(0);
      }
      expectJudgeAgrees(read, new Set(texts).size === texts.length);
    }
  },
});

guarantee('hardened news tolerates the failure of any one server', {
  system: news,
  cases: fc.record({ cluster, script: operations(8, PUBLISH_AND_READ, [1000, 0, 20]), burst, faults: permanentFault }),
  numRuns: 35,
  sometimes: ['a retry'],
  scenario: ({ cluster, script, burst, faults }) => `variant: hardened, duration: 25s,
    ${formatCluster(cluster, 'standby: true')}, faults: ${list(faults)}, script: ${list([...script, ...burst, ...finalReads(12)])}`,
  check({ calls, saw, expectJudgeAgrees }) {
    for (const call of calls) {
      expectSuccess(call);
      expectJudgeAgrees(call);
      if (call.outcome.retries > 0) saw('a retry');
    }
    expect(linearize(calls)).toBe('linearizable');
  },
});

guarantee('hardened news tolerates one outage after another', {
  system: news,
  cases: fc.record({
    cluster,
    script: operations(12, PUBLISH_AND_READ, [1000, 3000]),
    faults: storageOutages(5, 8, 3),
  }),
  numRuns: 12,
  scenario: ({ cluster, script, faults }) => `variant: hardened, duration: 46s,
    ${formatCluster(cluster, 'standby: true')}, faults: ${list(faults)}, script: ${list([...script, ...finalReads(40)])}`,
  check({ calls, expectJudgeAgrees }) {
    for (const call of calls) {
      expectSuccess(call);
      expectJudgeAgrees(call);
    }
    expect(linearize(calls)).toBe('linearizable');
  },
});

guarantee('a standby catches up over a slow link, and can take over', {
  system: news,
  cases: fc.record({
    cluster,
    items: fc.integer({ min: 1, max: 40 }),
    kbits: fc.constantFrom(1000, 64, 32),
    first: fc.constantFrom('standby', 'database'),
    fault: fc.constantFrom('crash: {', 'disk: { writes: refused,'),
  }),
  numRuns: 10,
  // One database misses all publications. After it has returned, the other one fails for good.
  scenario({ cluster, items, kbits, first, fault }) {
    const network = `{ latency: 5ms, links: [{ between: [database, standby], bandwidth: ${kbits}kbit/s }] }`;
    return `variant: hardened, duration: 30s, ${formatCluster({ ...cluster, network }, 'standby: true')},
      workload: [publish: { every: 100ms, from: 6s, until: ${6000 + 100 * items}ms }],
      faults: [{ at: 2s, crash: { nodes: ${first}, restart: after 9s } },
        { at: 22s, ${fault} nodes: ${first === 'standby' ? 'database' : 'standby'} } }],
      script: ${list(finalReads(23))}`;
  },
  check({ calls, expectJudgeAgrees }) {
    expectRecovery(calls);
    expect(linearize(calls)).toBe('linearizable');
    for (const call of calls) expectJudgeAgrees(call);
  },
});

guarantee('unread news is delivered exactly once', {
  system: news,
  cases: fc.noBias(
    fc.record({
      cluster,
      readLimit: fc.constantFrom(null, 2),
      // Each read has been executed, or is about to be, when its client or service fails.
      reads: fc.array(fc.tuple(fc.nat(150), fc.boolean()), { minLength: 1, maxLength: 3 }),
      atMs: fc.integer({ min: 0, max: 400 }),
      fault: fc.constantFrom(
        'isolate: { nodes: user1, for: 6s }',
        'crash: { nodes: user1, restart: after 1s }',
        'crashHost: { nodes: gateway, restart: after 6s }',
        'delayMessage: { to: user1, message: answer, by: 4s, within: 1s }',
        'disk: { nodes: user1, writes: refused, for: 6s }',
      ),
    }),
  ),
  numRuns: 30,
  sometimes: ['a read without a result'],
  scenario({ cluster, readLimit, reads, atMs, fault }) {
    const read = (ms: number, unread: boolean) =>
      `{ at: ${ms}ms, read: { node: user1, area: art, unread: ${unread} } }`;
    const script = [
      ...[2000, 2000, 3000, 3100].map(
        (ms, i) => `{ at: ${ms}ms, publish: { node: user2, area: art, text: item${i} } }`,
      ),
      ...reads.map(([ms, unread]) => read(3000 + ms, unread)),
      ...[4500, 16_000, 17_000].map((ms) => read(ms, true)),
    ];
    const network = '{ latency: { uniform: [10ms, 20ms] } }';
    return `variant: hardened, duration: 19s, ${formatCluster({ ...cluster, network }, `readLimit: ${readLimit}, giveUpAfter: 2s`)},
      faults: [{ at: ${3000 + atMs}ms, ${fault} }], script: ${list(script)}`;
  },
  check({ calls, saw, expectJudgeAgrees }) {
    const textsOf = (some: readonly NewsCall[]) =>
      some.flatMap(({ outcome }) => outcome?.news ?? []).map(({ text }) => text);
    const published = calls
      .filter(({ outcome }) => outcome?.kind === 'published')
      .map(({ operation }) => operation.text);
    expect(textsOf(calls)).toEqual(expect.arrayContaining(published));
    const asUnread = textsOf(calls.filter(({ operation }) => operation.unread));
    expect(asUnread).toEqual([...new Set(asUnread)]);
    for (const call of calls) {
      expectJudgeAgrees(call, hasResult(call));
      if (call.operation.kind === 'read' && !hasResult(call)) saw('a read without a result');
    }
  },
});

guarantee('a client finds the one reachable service', {
  system: news,
  cases: fc.noBias(fc.subarray([1, 2, 3], { minLength: 2, maxLength: 2 })).chain((lost) =>
    fc.record({
      cluster,
      loss: fc.oneof(
        lossOf(
          lost.map((number) => `commission${number}`),
          'user1',
        ),
        fc.constant(`partition: [[user1], [${lost.map((number) => `commission${number}`)}]]`),
        fc.constant('partition: [[agent1], [gateway]]'),
      ),
    }),
  ),
  numRuns: 12,
  scenario: ({ cluster, loss }) => `variant: hardened, duration: 26s, ${formatCluster(cluster, 'services: 3')},
    faults: [{ at: 2s, ${loss} }], workload: [publish: { every: 2s, by: user1, from: 2s, until: 11s }]`,
  check: (run) => expectServed(run),
});

guarantee('a large read crosses slow links once', {
  system: news,
  cases: fc.noBias(fc.record({ cluster, items: fc.integer({ min: 5, max: 20 }), kbits: fc.constantFrom(16, 32, 64) })),
  numRuns: 5,
  scenario: ({ cluster, items, kbits }) => `variant: hardened, duration: 75s,
    ${formatCluster({ ...cluster, network: '{ latency: 5ms }' }, 'administrators: 0')},
    workload: [publish: { area: art, text: ${'x'.repeat(2000)}, every: 100ms, from: 2s, until: ${2000 + 100 * items}ms }],
    faults: [{ at: 5s, degrade: { bandwidth: ${kbits}kbit/s } }], script: [{ at: 6s, read: { node: user1, area: art } }]`,
  check(run) {
    expectServed(run);
    expect(run.calls.at(-1).outcome).toMatchObject({ retries: 0, news: { length: run.calls.length - 1 } });
  },
});

guarantee('throughput returns after a disturbance', {
  system: news,
  cases: fc.noBias(
    fc.record({
      seed: fc.nat(999),
      latency: latency(20),
      // The replicas or the database can serve 6 operations per second.
      bottleneck: fc.constantFrom(
        'services: 1, workTime: 500ms',
        'replicas: 1, workTime: 333ms',
        'transactionTime: 80ms',
      ),
      load: sustainedLoad(4),
      kind: fc.constantFrom('read', 'publish'),
      fault: disturbance(['database', 'database', 'agent', 'gateway', 'commission1', 'node', 'all'], 3, 18),
    }),
  ),
  numRuns: 8,
  scenario: ({ seed, latency, bottleneck, load, kind, fault }) => `variant: hardened, seed: ${seed}, duration: 68s,
    network: { latency: ${latency} },
    config: { users: 4, subscriptions: 4, ${bottleneck} },
    workload: [${kind}: { ${load}, from: 2s }], faults: [${fault}]`,
  check: (run) => expectThroughputReturns(run, 48, 53),
});

guarantee('users who join at once are served', {
  system: news,
  cases: fc.record({ seed: fc.nat(999), latency: latency(100), count: fc.integer({ min: 2, max: 30 }) }),
  numRuns: 3,
  describedMayPass: 'none of its flaws concerns a join',
  scenario: ({
    seed,
    latency,
    count,
  }) => `variant: hardened, seed: ${seed}, duration: 8s, network: { latency: ${latency} },
    faults: [{ at: 1s, join: ${count} }], workload: [publish: { every: 20ms, from: 3s, until: 4s }]`,
  check(run) {
    expectServed(run);
    for (const call of run.calls) expectSuccess(call);
  },
});

recoversWithDefaults(news, {
  variant: 'hardened',
  targets: ['database', 'agent', 'gateway', 'client', 'all'],
  operations: ['publish: { every: 1s }', 'read: { every: 1s }'],
  withinS: 30,
});

coversAllBut(news, {
  'these servers are fixed': ['join of agent', 'join of arbiter', 'join of database'],
  'the former name of `services`': ['config.commissions'],
  'the model begins with users who are logged in; they may log out and in': ['config.autoLogin'],
});
