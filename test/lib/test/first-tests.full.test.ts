/** Correct systems pass tests as a beginner writes them, without a tuned deadline or latency. */
import { chord, gossip, news, supernode, superpeer } from '../../../lib/systems.ts';
import { fuzz } from '../../../lib/test.ts';

const runs = 20;

fuzz('the state of chord converges after faults', chord, {
  nodes: [4, 12],
  faults: ['crash', 'join'],
  eventually: ['ideal ring'],
  runs,
});

fuzz('the lookups of chord become correct after faults', chord, {
  nodes: [4, 12],
  loss: '5%',
  faults: ['crash', 'join', 'leave'],
  operations: { lookup: '1/s' },
  calm: '20s',
  eventually: ['correct results', 'progress'],
  runs,
});

fuzz('the state of gossip converges after faults', gossip, {
  nodes: [3, 8],
  loss: '10%',
  faults: ['partition'],
  writes: { addFile: '0.5/s' },
  eventually: ['all up to date'],
  runs,
});

fuzz('the lookups of gossip become correct after faults', gossip, {
  nodes: [3, 8],
  loss: '10%',
  faults: ['crash'],
  writes: { addFile: '0.5/s' },
  operations: { whoHas: '1/s' },
  eventually: ['correct results'],
  within: '2m',
  runs,
});

fuzz('the state of supernode converges after faults', supernode, {
  variant: 'hardened',
  nodes: [5, 10],
  loss: '5%',
  faults: ['restart', 'partition'],
  writes: { addResource: '0.5/s' },
  eventually: ['indexes accurate', 'every live node registered'],
  runs,
});

fuzz('the lookups of supernode become correct after faults', supernode, {
  variant: 'hardened',
  nodes: [5, 10],
  loss: '5%',
  faults: ['crash'],
  operations: { find: '1/s' },
  calm: '20s',
  always: ['no wrong location'],
  eventually: ['correct results', 'progress'],
  runs,
});

fuzz('the state of superpeer converges after faults', superpeer, {
  variant: 'hardened',
  nodes: [6, 12],
  loss: '5%',
  faults: ['restart', 'partition'],
  writes: { addResource: '0.5/s' },
  eventually: ['indexes accurate', 'every live peer registered'],
  runs,
});

fuzz('the lookups of superpeer become correct after faults', superpeer, {
  variant: 'hardened',
  nodes: [6, 12],
  loss: '5%',
  faults: ['crash'],
  operations: { search: '1/s' },
  calm: '20s',
  always: ['no wrong peer'],
  eventually: ['correct results', 'progress'],
  runs,
});

fuzz('the state of news converges after faults', news, {
  variant: 'hardened',
  nodes: [2, 5],
  loss: '5%',
  faults: ['restart', 'partition'],
  writes: { publish: '0.5/s' },
  eventually: ['every area is served', 'no area is served by two nodes'],
  runs,
});

fuzz('the reads of news become correct after faults', news, {
  variant: 'hardened',
  nodes: [2, 5],
  loss: '5%',
  faults: ['restart'],
  operations: { read: '1/s', publish: '0.5/s' },
  calm: '20s',
  always: ['area histories are linearizable'],
  eventually: ['correct results', 'progress'],
  runs,
});

fuzz('a small Chord ring converges and gives correct lookups, although the test sets no fault-free period', chord, {
  nodes: [5, 10],
  config: { idBits: 8 },
  faults: ['crash', 'join'],
  operations: { lookup: '1/s' },
  eventually: ['ideal ring', 'correct results'],
  runs,
});
