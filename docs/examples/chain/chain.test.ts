import { fuzz } from 'peerscope/test';
import { chain } from './system.ts';

fuzz('the chain is linearizable, also if its master is cut off', chain, {
  participants: { master: { role: 'master' }, s: { role: 'server', count: [2, 5] }, c: { role: 'client', count: 3 } },
  loss: '5%',
  faults: ['crash', 'restart', 'pause', 'partition', 'isolate'],
  operations: { read: '3/s', write: '2/s' },
  always: ['linearizable'],
  runs: 40,
});

fuzz('the chain replaces servers that restart', chain, {
  participants: { master: { role: 'master' }, s: { role: 'server', count: [2, 5] }, c: { role: 'client', count: 3 } },
  faults: ['restart', 'join'],
  operations: { read: '3/s', write: '2/s' },
  always: ['linearizable'],
  eventually: ['progress'],
  runs: 10,
});
