/** All famous systems, for a command whose files name more than one. */
export { lastWriteWins } from './newer-write-loses/last-write-wins.ts';
export { dnsPlans } from './old-plan-wins/dns-plans.ts';
export { payments } from './paid-twice/payments.ts';
export { paxos } from './paxos-forgotten-promise/paxos.ts';
export { raft } from './raft/raft.ts';
export { retries } from './retry-storm/retries.ts';
export { fencing } from './two-holders/fencing.ts';
export { failover } from './two-main-databases/failover.ts';
export { twoPhaseCommit } from './two-phase-commit/two-phase-commit.ts';
