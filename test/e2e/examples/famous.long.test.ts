/** The famous bugs other than Raft's. Importing the test file of an example runs its tests here. */
import { lastWriteWins } from '../../../docs/examples/famous/newer-write-loses/last-write-wins.ts';
import { variations as newerWriteLosesVariations } from '../../../docs/examples/famous/newer-write-loses/newer-write-loses.test.ts';
import { dnsPlans } from '../../../docs/examples/famous/old-plan-wins/dns-plans.ts';
import { variations as oldPlanWinsVariations } from '../../../docs/examples/famous/old-plan-wins/old-plan-wins.test.ts';
import { variations as paidTwiceVariations } from '../../../docs/examples/famous/paid-twice/paid-twice.test.ts';
import { payments } from '../../../docs/examples/famous/paid-twice/payments.ts';
import { paxos } from '../../../docs/examples/famous/paxos-forgotten-promise/paxos.ts';
import { variations as paxosForgottenPromiseVariations } from '../../../docs/examples/famous/paxos-forgotten-promise/paxos-forgotten-promise.test.ts';
import { retries } from '../../../docs/examples/famous/retry-storm/retries.ts';
import { variations as retryStormVariations } from '../../../docs/examples/famous/retry-storm/retry-storm.test.ts';
import { fencing } from '../../../docs/examples/famous/two-holders/fencing.ts';
import { variations as twoHoldersVariations } from '../../../docs/examples/famous/two-holders/two-holders.test.ts';
import { failover } from '../../../docs/examples/famous/two-main-databases/failover.ts';
import { variations as twoMainDatabasesVariations } from '../../../docs/examples/famous/two-main-databases/two-main-databases.test.ts';
import { variations as twoPhaseCommitVariations } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.test.ts';
import { twoPhaseCommit } from '../../../docs/examples/famous/two-phase-commit/two-phase-commit.ts';
import { testEntry } from './famous-entry.ts';

testEntry('newer-write-loses', lastWriteWins, newerWriteLosesVariations, 'was written later and acknowledged');
testEntry('old-plan-wins', dnsPlans, oldPlanWinsVariations, 'the DNS record is empty');
testEntry('paid-twice', payments, paidTwiceVariations, 'charged order');
testEntry('paxos-forgotten-promise', paxos, paxosForgottenPromiseVariations, 'chose');
testEntry('retry-storm', retries, retryStormVariations, 'but the timeout is');
testEntry('two-holders', fencing, twoHoldersVariations, 'had already done that');
testEntry('two-main-databases', failover, twoMainDatabasesVariations, 'no database has what');
testEntry('two-phase-commit', twoPhaseCommit, twoPhaseCommitVariations, 'has kept its account locked');
