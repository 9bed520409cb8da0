// The guarantees of docs/systems/news.md, one test for each. `cases.ts` generates what happens, and
// `model.ts` is the service as one sequential program.

import fc from 'fast-check';
import { expect } from 'vitest';
import { news } from '../../../protocols/news/index.ts';
import { describeCall, guarantee } from '../../support/protocols/model-based.ts';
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
  numRuns: 40,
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
  numRuns: 100,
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
  numRuns: 50,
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
  numRuns: 20,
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
