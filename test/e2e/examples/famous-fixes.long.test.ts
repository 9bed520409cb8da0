/** One row for each famous bug: where its fix acts. `famous-fix.ts` says what is checked. */
import { lastWriteWins } from '../../../docs/examples/famous/newer-write-loses/last-write-wins.ts';
import { dnsPlans } from '../../../docs/examples/famous/old-plan-wins/dns-plans.ts';
import { payments } from '../../../docs/examples/famous/paid-twice/payments.ts';
import { paxos } from '../../../docs/examples/famous/paxos-forgotten-promise/paxos.ts';
import { raft } from '../../../docs/examples/famous/raft/raft.ts';
import { retries } from '../../../docs/examples/famous/retry-storm/retries.ts';
import { fencing } from '../../../docs/examples/famous/two-holders/fencing.ts';
import { failover } from '../../../docs/examples/famous/two-main-databases/failover.ts';
import { twoPhaseCommit } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.ts';
import type { Run } from '../../../lib/test.ts';
import { testFix } from './famous-fix.ts';

/** The messages in flight to or from a process. */
function inFlight(run: Run, end: 'from' | 'to', name: string) {
  const all = run.simulation.world.inFlight();
  return all.filter((each) => each[end] === run.node(name).address).map(({ message }) => message);
}

testFix(payments, {
  entry: 'paid-twice',
  fix: 'the bank acknowledges the retry without a second charge',
  between: ['2.04s', '2.06s'],
  observe: (run) => ({
    charges: run.node('bank').state.length,
    arriving: inFlight(run, 'to', 'bank'),
    leaving: inFlight(run, 'from', 'bank'),
  }),
  before: { charges: 1, arriving: [{ kind: 'book', payment: { order: 1 } }] },
  broken: { charges: 2, leaving: [{ kind: 'booked' }] },
  fixed: { charges: 1, leaving: [{ kind: 'booked' }] },
});

testFix(fencing, {
  entry: 'two-holders',
  fix: 'the storage rejects the write with the stale token',
  between: ['6.94s', '6.96s'],
  observe: (run) => ({
    storage: run.node('storage').state,
    arriving: inFlight(run, 'to', 'storage'),
    leaving: inFlight(run, 'from', 'storage'),
  }),
  before: { storage: { counter: 1 }, arriving: [{ kind: 'write', token: 1 }] },
  broken: { leaving: [{ kind: 'written' }] },
  fixed: { leaving: [{ kind: 'refused' }] },
});

testFix(lastWriteWins, {
  entry: 'newer-write-loses',
  fix: 'the new write gets a later timestamp than the one from the fast clock',
  between: ['2.49s', '2.7s'],
  observe: (run) => run.node('true-clock').state.held,
  before: { value: 'old', stampUs: 3_000_000 },
  broken: { value: 'old', stampUs: 3_000_000 },
  fixed: { value: 'new', stampUs: 3_001_000 },
});

testFix(failover, {
  entry: 'two-main-databases',
  fix: 'the isolated primary does not acknowledge its next write',
  between: ['40.5s', '41.5s'],
  observe(run) {
    const writes = run.operations.filter(({ issuer }) => issuer === run.node('east').address);
    return {
      primaries: run.nodes.filter(({ state }) => state.duty === 'main').map(({ name }) => name),
      nextWrite: writes.find(({ startUs }) => startUs > 40_500_000)?.status ?? 'none',
    };
  },
  before: { primaries: ['east', 'west'], nextWrite: 'none' },
  broken: { nextWrite: 'completed' },
  fixed: { nextWrite: 'pending' },
});

testFix(dnsPlans, {
  entry: 'old-plan-wins',
  fix: 'the DNS rejects the stale plan',
  between: ['9.34s', '9.36s'],
  observe: (run) => ({
    dns: run.node('dns').state,
    arriving: inFlight(run, 'to', 'dns'),
    leaving: inFlight(run, 'from', 'dns'),
  }),
  before: { dns: { inUse: 6 }, arriving: [{ kind: 'apply', plan: 2 }] },
  broken: { dns: { inUse: 2 }, leaving: [{ kind: 'applied' }] },
  fixed: { dns: { inUse: 6 }, leaving: [{ kind: 'refused' }] },
});

testFix(retries, {
  entry: 'retry-storm',
  fix: 'the frontend gives up requests that it could still retry',
  between: ['9s', '11s'],
  observe(run) {
    const failed = run.operations.filter(({ outcome }) => outcome?.kind === 'gave up');
    // Four attempts take four seconds.
    return {
      server: run.node('server').status,
      gaveUpEarly: failed.some(({ startUs, endUs }) => endUs - startUs < 4_000_000),
    };
  },
  before: { server: 'paused', gaveUpEarly: false },
  broken: { server: 'up', gaveUpEarly: false },
  fixed: { server: 'up', gaveUpEarly: true },
});

testFix(twoPhaseCommit, {
  entry: 'two-phase-commit',
  fix: 'the banks abort without the coordinator',
  between: ['2s', '6s'],
  observe: (run) => ({
    coordinator: run.node('coordinator').status,
    banks: ['payer-bank', 'payee-bank'].map((name) => {
      const { lock, decided } = run.node(name).state;
      return lock === null ? decided[0] : 'prepared';
    }),
  }),
  before: { coordinator: 'down', banks: ['prepared', 'prepared'] },
  broken: { coordinator: 'down', banks: ['prepared', 'prepared'] },
  fixed: { coordinator: 'down', banks: ['cancel', 'cancel'] },
});

testFix(paxos, {
  entry: 'paxos-forgotten-promise',
  fix: 'the restarted acceptor ignores the lower ballot',
  between: ['3.99s', '4.01s'],
  observe(run) {
    const { incarnation, state } = run.node('middle');
    const arriving = inFlight(run, 'to', 'middle').map(({ kind, number }) => `${kind} ${number}`);
    return { incarnation, accepted: state.accepted, arriving };
  },
  before: { incarnation: 2, accepted: null, arriving: ['accept 1', 'accept 2'] },
  broken: { accepted: { value: 'tea' }, arriving: ['accept 2'] },
  fixed: { accepted: null, arriving: ['accept 2'] },
});

testFix(raft, {
  entry: 'raft-forgotten-vote',
  fix: 'the restarted server refuses a second vote in the same term',
  between: ['5.29s', '5.31s'],
  observe: (run) => ({
    voter: run.node('S3'),
    arriving: inFlight(run, 'to', 'S3'),
    leaving: inFlight(run, 'from', 'S3'),
  }),
  before: { voter: { incarnation: 2, state: { term: 1 } }, arriving: [{ kind: 'request vote', term: 1 }] },
  broken: { arriving: [], leaving: [{ kind: 'vote', term: 1 }] },
  fixed: { arriving: [], leaving: [] },
});

testFix(raft, {
  entry: 'raft-figure-8',
  fix: 'the leader has the entry of an older term on a majority, and does not commit it',
  between: ['8.69s', '8.71s'],
  observe(run) {
    const { role, term, matched, commit } = run.node('S1').state;
    const holders = run.nodes.filter(({ state }) => state.log[1]?.term === 2).map(({ name }) => name);
    return { role, term, holders, copies: Object.values(matched).filter((index) => index === 2).length, commit };
  },
  before: { role: 'leader', term: 4, holders: ['S1', 'S2', 'S3'], copies: 1, commit: 0 },
  broken: { role: 'leader', copies: 3, commit: 2 },
  fixed: { role: 'leader', copies: 3, commit: 0 },
});

testFix(raft, {
  entry: 'raft-deaf-server',
  fix: 'the server that has timed out keeps its term, and the leader stays',
  between: ['2.2s', '2.3s'],
  observe: (run) => run.nodes.map(({ state }) => `${state.role} ${state.term}`),
  before: ['follower 1', 'leader 1', 'follower 1'],
  broken: ['candidate 2', 'follower 2', 'follower 2'],
  fixed: ['asking 1', 'leader 1', 'follower 1'],
});

testFix(raft, {
  entry: 'raft-stale-read',
  fix: 'the deposed leader does not respond to the read',
  between: ['5.99s', '6.2s'],
  observe: (run) => ({
    leaders: run.nodes.filter(({ state }) => state.role === 'leader').map(({ name }) => name),
    results: run.operations.filter(({ operation }) => operation.kind === 'read').map(({ outcome }) => outcome),
    waiting: run.node('S1').state.waiting.length,
  }),
  before: { leaders: ['S1', 'S2'], waiting: 0 },
  broken: { leaders: ['S1', 'S2'], results: [{ value: 1 }], waiting: 0 },
  fixed: { leaders: ['S1', 'S2'], waiting: 1 },
});

testFix(raft, {
  entry: 'raft-two-removals',
  fix: 'the leader without a commit in its term refuses the second removal',
  between: ['3.99s', '4.2s'],
  observe: (run) => ({
    first: run.node('S1').state.log.at(-1)?.command,
    leader: run.node('S2').state,
    second: run.operations.find(({ issuer, operation }) => issuer === 1 && operation.kind === 'remove')?.outcome,
  }),
  before: { first: { kind: 'remove' }, leader: { role: 'leader', term: 2, commit: 0 } },
  broken: { second: { kind: 'done' } },
  fixed: { second: { kind: 'refused' } },
});
