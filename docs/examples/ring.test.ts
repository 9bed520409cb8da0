import { chord } from 'peerscope/systems';
import { fuzz } from 'peerscope/test';

fuzz('after crashes and joins, the ring converges and lookups are correct', chord, {
  nodes: [5, 10],
  config: { idBits: 8 },
  loss: '1%',
  faults: ['crash', 'join'],
  operations: { lookup: '1/s' },
  eventually: ['ideal ring', 'correct results', 'progress'],
  within: '2m',
  runs: 10,
});
