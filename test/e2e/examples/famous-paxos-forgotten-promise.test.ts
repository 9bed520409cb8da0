import { paxos } from '../../../docs/examples/famous/paxos-forgotten-promise/paxos.ts';
// The tests of the example run here.
import { variations } from '../../../docs/examples/famous/paxos-forgotten-promise/paxos-forgotten-promise.test.ts';
import { testEntry } from './famous-entry.ts';

testEntry('paxos-forgotten-promise', paxos, variations, 'chose');
