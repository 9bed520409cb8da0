// The guarantees of docs/systems/news.md, as property-based tests. In each, fast-check draws `cases`, the
// simulator runs the `scenario` of each case, and `check` compares what the clients were told with a model.
// `cases.ts` has the generators, and `model.ts` the model: the service as one sequential program.

import * as fc from 'fast-check';
import { expect } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { expectServed, expectThroughputReturns, recoversWithDefaults } from '../../support/protocols/availability.ts';
import { callsOf, expectOneOf, expectResult, expectResults } from '../../support/protocols/calls.ts';
import { latency, sustainedLoad } from '../../support/protocols/conditions.ts';
import { applyTo, disturbance, lossOf } from '../../support/protocols/faults.ts';
import { coversAllBut, guarantee } from '../../support/protocols/model-based.ts';
import * as draw from './cases.ts';
import {
  execute,
  expectLinearizable,
  expectSuccess,
  hasResult,
  newService,
  resultOf,
  wasNotExecuted,
} from './model.ts';

// --- Correct results ---

const RECOVERED_S = draw.QUIET_S + 8;

guarantee('hardened news is linearizable, and recovers', {
  system: news,
  // For any operations of three users, which overlap each other and crashes, partitions, packet loss and bad disks,
  cases: draw.clusterUnderFaults(draw.ON_DATA),
  // when each user also reads an area 8 s after the last fault,
  scenario: ({ cluster, standby, script, faults }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { standby, giveUpAfter: '5s' }),
    duration: `${RECOVERED_S + 3}s`,
    faults,
    script: [...script, ...draw.finalReads(RECOVERED_S)],
    expect: [
      { 'no acknowledged publish is lost': 'always' },
      { 'one database acknowledges': 'always' },
      { 'nothing outlives its area': 'always' },
    ],
  }),
  // then some sequential order of the operations explains all results, and the last three reads succeed.
  check(run) {
    expectLinearizable(run.calls);
    expectSuccess(run.calls.slice(-3));
    run.expectNoViolation();
    for (const call of run.calls) {
      run.expectJudgeAgrees(call, hasResult(call));
      if (call.outcome?.kind === 'published' && call.outcome.retries > 0) run.saw('a retried publication');
      if (call.outcome?.executed === 'unknown') run.saw('an unknown outcome');
    }
  },
  numRuns: 70,
  minCheckedResults: { publish: 50, read: 150 },
  sometimes: ['a retried publication', 'an unknown outcome'],
});

// One operation runs at a time, and the database may restart between two of them.
guarantee('news follows its sequential specification', {
  system: news,
  cases: fc.record({
    variant: draw.variant,
    cluster: draw.cluster,
    readLimit: fc.constantFrom(null, 1, 2),
    script: draw.operations({ kinds: draw.ALL_KINDS, maxLength: 30, gapsMs: [1000] }),
    faults: draw.quickRestarts,
  }),
  scenario: ({ variant, cluster, readLimit, script, faults }) => ({
    variant,
    ...draw.clusterScenario(cluster, { readLimit }),
    duration: `${Math.max(script.length, 20) + 4}s`,
    faults,
    script,
  }),
  check(run, { readLimit }) {
    const service = newService();
    for (const call of run.calls) {
      const expected = execute(service, call, readLimit ?? Infinity);
      // If two reasons for a refusal are true, the service may give either.
      const alsoLacksArea =
        expected === 'not logged in' && 'area' in call.operation && !(call.operation.area in service.areas);
      expectOneOf(call, resultOf(call), alsoLacksArea ? [expected, 'no such area'] : [expected]);
      run.expectJudgeAgrees(call);
      run.saw(String(expected));
    }
  },
  numRuns: 30,
  minCheckedResults: { publish: 40, read: 50, deleteNews: 20, login: 15 },
  sometimes: ['not the author', 'not an administrator', 'not subscribed', 'not logged in', 'no such area'],
});

// Under the same faults as in the first test, a retry may store a publication again, but none is lost.
guarantee('described news publishes at least once, and recovers', {
  system: news,
  cases: draw.clusterUnderFaults(['publish']),
  scenario: ({ cluster, standby, script, faults }) => ({
    variant: 'described',
    ...draw.clusterScenario(cluster, { standby, giveUpAfter: '5s' }),
    duration: `${RECOVERED_S + 3}s`,
    faults,
    script: [...script, ...draw.finalReads(RECOVERED_S)],
  }),
  check(run) {
    expectSuccess(run.calls.slice(-3));
    // The last two calls read all news of the two areas.
    for (const read of run.calls.slice(-2)) {
      const texts = read.outcome.news.map(({ text }) => text);
      const publications = callsOf('publish', run.calls).filter(
        ({ operation }) => operation.area === read.operation.area,
      );
      for (const publish of publications) {
        const copies = texts.filter((text) => text === publish.operation.text).length;
        const attempts = wasNotExecuted(publish) ? 0 : 1 + (publish.outcome?.retries ?? Infinity);
        expectResult(publish, copies).toBeLessThanOrEqual(attempts);
        if (publish.outcome?.kind === 'published') expectResult(publish, copies).toBeGreaterThan(0);
      }
      const hasNoDuplicate = new Set(texts).size === texts.length;
      run.expectJudgeAgrees(read, hasNoDuplicate);
    }
  },
  numRuns: 25,
  minCheckedResults: { publish: 60, read: 30 },
});

// One user publishes four items. The other one's reads have been executed, or are about to be, when
// its client or the gateway fails. Later reads must return what it has missed, and nothing twice.
guarantee('unread news is delivered exactly once', {
  system: news,
  cases: fc.noBias(
    fc.record({
      cluster: draw.cluster,
      readLimit: fc.constantFrom(null, 2),
      reads: fc.array(fc.tuple(fc.nat(150), fc.boolean()), { minLength: 1, maxLength: 3 }),
      faultAfterMs: fc.integer({ min: 0, max: 400 }),
      fault: fc.constantFrom(
        { isolate: { nodes: 'user1', for: '6s' } },
        { crash: { nodes: 'user1', restart: 'after 1s' } },
        { crashHost: { nodes: 'gateway', restart: 'after 6s' } },
        { delayMessage: { to: 'user1', message: 'answer', by: '4s', within: '1s' } },
        { disk: { nodes: 'user1', writes: 'refused', for: '6s' } },
      ),
    }),
  ),
  scenario({ cluster, readLimit, reads, faultAfterMs, fault }) {
    const publish = (ms: number, text: string) => ({ at: `${ms}ms`, publish: { node: 'user2', area: 'art', text } });
    const read = (ms: number, unread: boolean) => ({ at: `${ms}ms`, read: { node: 'user1', area: 'art', unread } });
    return {
      variant: 'hardened',
      ...draw.clusterScenario(cluster, { readLimit, giveUpAfter: '2s' }),
      network: { latency: { uniform: ['10ms', '20ms'] } },
      duration: '19s',
      faults: [{ at: `${3000 + faultAfterMs}ms`, ...fault }],
      script: [
        ...[2000, 2000, 3000, 3100].map((ms, i) => publish(ms, `item${i}`)),
        ...reads.map(([afterMs, unread]) => read(3000 + afterMs, unread)),
        ...[4500, 16_000, 17_000].map((ms) => read(ms, true)),
      ],
    };
  },
  check(run) {
    const textsOf = ({ outcome }) => (outcome?.news ?? []).map(({ text }) => text);
    const acknowledged = run.calls.filter(({ outcome }) => outcome?.kind === 'published');
    const published = acknowledged.map(({ operation }) => operation.text);
    const reads = callsOf('read', run.calls);
    expectResults(reads, reads.flatMap(textsOf)).toEqual(expect.arrayContaining(published));
    const deliveredAsUnread = reads.filter(({ operation }) => operation.unread).flatMap(textsOf);
    expect(deliveredAsUnread).toEqual([...new Set(deliveredAsUnread)]);
    for (const call of run.calls) run.expectJudgeAgrees(call, hasResult(call));
    if (!reads.every(hasResult)) run.saw('a read without a result');
  },
  numRuns: 30,
  minCheckedResults: { read: 60 },
  sometimes: ['a read without a result'],
});

// --- Failover ---

// Any one server crashes, hangs, is isolated or has a full disk, for good. Every operation still succeeds.
guarantee('hardened news tolerates the failure of any one server', {
  system: news,
  cases: fc.record({
    cluster: draw.cluster,
    script: draw.operations({ kinds: draw.PUBLISH_AND_READ, maxLength: 8, gapsMs: [1000, 0, 20] }),
    burst: draw.burst,
    faults: draw.permanentFault,
  }),
  scenario: ({ cluster, script, burst, faults }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { standby: true }),
    duration: '25s',
    faults,
    script: [...script, ...burst, ...draw.finalReads(12)],
  }),
  check(run) {
    expectSuccess(run.calls);
    expectLinearizable(run.calls);
    for (const call of run.calls) run.expectJudgeAgrees(call);
    if (run.calls.some(({ outcome }) => outcome.retries > 0)) run.saw('a retry');
  },
  numRuns: 35,
  minCheckedResults: { publish: 40, read: 60 },
  sometimes: ['a retry'],
});

// The databases and the arbiter fail in turn, with time to catch up in between.
guarantee('hardened news tolerates one outage after another', {
  system: news,
  cases: fc.record({
    cluster: draw.cluster,
    script: draw.operations({ kinds: draw.PUBLISH_AND_READ, maxLength: 12, gapsMs: [1000, 3000] }),
    faults: draw.storageOutages({ count: 5, everyS: 8, forS: 3 }),
  }),
  scenario: ({ cluster, script, faults }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { standby: true }),
    duration: '46s',
    faults,
    script: [...script, ...draw.finalReads(40)],
  }),
  check(run) {
    expectSuccess(run.calls);
    expectLinearizable(run.calls);
    for (const call of run.calls) run.expectJudgeAgrees(call);
  },
  numRuns: 12,
  minCheckedResults: { publish: 20, read: 30 },
});

// One database misses all publications. After it has returned, the other one fails for good.
guarantee('a standby catches up over a slow link, and can take over', {
  system: news,
  cases: fc.record({
    cluster: draw.cluster,
    items: fc.integer({ min: 1, max: 40 }),
    kbits: fc.constantFrom(1000, 64, 32),
    order: fc.constantFrom(['standby', 'database'], ['database', 'standby']),
    fault: fc.constantFrom({ crash: {} }, { disk: { writes: 'refused' } }),
  }),
  scenario: ({ cluster, items, kbits, order: [first, second], fault }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { standby: true }),
    network: { latency: '5ms', links: [{ between: ['database', 'standby'], bandwidth: `${kbits}kbit/s` }] },
    duration: '30s',
    workload: [{ publish: { every: '100ms', from: '6s', until: `${6000 + 100 * items}ms` } }],
    faults: [
      { at: '2s', crash: { nodes: first, restart: 'after 9s' } },
      { at: '22s', ...applyTo(second, fault) },
    ],
    script: draw.finalReads(23),
  }),
  check(run) {
    expectSuccess(run.calls.slice(-3));
    expectLinearizable(run.calls);
    for (const call of run.calls) run.expectJudgeAgrees(call);
  },
  numRuns: 10,
  minCheckedResults: { publish: 80, read: 15 },
});

// --- Availability ---

// A client loses two of three services, or the gateway loses an agent.
guarantee('a client finds the one reachable service', {
  system: news,
  cases: fc
    .noBias(fc.subarray(['commission1', 'commission2', 'commission3'], { minLength: 2, maxLength: 2 }))
    .chain((lost) =>
      fc.record({
        cluster: draw.cluster,
        fault: fc.oneof(
          lossOf(lost, 'user1'),
          fc.constant({ partition: [['user1'], lost] }),
          fc.constant({ partition: [['agent1'], ['gateway']] }),
        ),
      }),
    ),
  scenario: ({ cluster, fault }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { services: 3 }),
    duration: '26s',
    faults: [{ at: '2s', ...fault }],
    workload: [{ publish: { every: '2s', by: 'user1', from: '2s', until: '11s' } }],
  }),
  check: (run) => expectServed(run),
  numRuns: 12,
  minCheckedResults: { publish: 25 },
});

// The result of a read has up to 40 kB, and its transfer may take longer than all timeouts.
guarantee('a large read crosses slow links once', {
  system: news,
  cases: fc.noBias(
    fc.record({ cluster: draw.cluster, items: fc.integer({ min: 5, max: 20 }), kbits: fc.constantFrom(16, 32, 64) }),
  ),
  scenario: ({ cluster, items, kbits }) => ({
    variant: 'hardened',
    ...draw.clusterScenario(cluster, { administrators: 0 }),
    network: { latency: '5ms' },
    duration: '75s',
    workload: [
      {
        publish: { area: 'art', text: 'x'.repeat(2000), every: '100ms', from: '2s', until: `${2000 + 100 * items}ms` },
      },
    ],
    faults: [{ at: '5s', degrade: { bandwidth: `${kbits}kbit/s` } }],
    script: [{ at: '6s', read: { node: 'user1', area: 'art' } }],
  }),
  check(run) {
    expectServed(run);
    const [read] = callsOf('read', run.calls);
    const published = callsOf('publish', run.calls).length;
    expect(read.outcome).toMatchObject({ retries: 0, news: { length: published } });
  },
  numRuns: 5,
  minCheckedResults: { publish: 30, read: 2 },
});

guarantee('users who join at once are served', {
  system: news,
  cases: fc.record({ seed: fc.nat(999), latency: latency(100), count: fc.integer({ min: 2, max: 30 }) }),
  scenario: ({ seed, latency, count }) => ({
    variant: 'hardened',
    seed,
    network: { latency },
    duration: '8s',
    faults: [{ at: '1s', join: count }],
    workload: [{ publish: { every: '20ms', from: '3s', until: '4s' } }],
  }),
  check(run) {
    expectServed(run);
    expectSuccess(run.calls);
  },
  numRuns: 3,
  minCheckedResults: { publish: 60 },
  describedMayPass: 'none of its flaws concerns a join',
});

// Servers are disturbed from 3 s to 18 s, under a load of up to two thirds of the capacity.
guarantee('throughput returns after a disturbance', {
  system: news,
  cases: fc.noBias(
    fc.record({
      seed: fc.nat(999),
      latency: latency(20),
      // The replicas or the database can serve 6 operations per second.
      bottleneck: fc.constantFrom(
        { services: 1, workTime: '500ms' },
        { replicas: 1, workTime: '333ms' },
        { transactionTime: '80ms' },
      ),
      load: sustainedLoad(4),
      kind: fc.constantFrom('read', 'publish'),
      fault: disturbance(['database', 'database', 'agent', 'gateway', 'commission1', 'node', 'all'], 3, 18),
    }),
  ),
  scenario: ({ seed, latency, bottleneck, load, kind, fault }) => ({
    variant: 'hardened',
    seed,
    network: { latency },
    config: { users: 4, subscriptions: 4, ...bottleneck },
    duration: '68s',
    workload: [{ [kind]: { ...load, from: '2s' } }],
    faults: [fault],
  }),
  check: (run) => expectThroughputReturns(run, { fromS: 48, untilS: 53 }),
  numRuns: 8,
  minCheckedResults: { publish: 30, read: 25 },
});

recoversWithDefaults(news, {
  variant: 'hardened',
  targets: ['database', 'agent', 'gateway', 'client', 'all'],
  workload: [{ publish: { every: '1s' } }, { read: { every: '1s' } }],
  withinS: 30,
  minCheckedResults: { publish: 10, read: 10 },
});

// --- What no case above draws, and why ---

coversAllBut(news, {
  'these servers are fixed': ['join of agent', 'join of arbiter', 'join of database'],
  'the model begins with users who are logged in; they may log out and in': ['config.autoLogin'],
});
