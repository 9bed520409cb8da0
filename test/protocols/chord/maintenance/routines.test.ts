/** What a peer does in each step that keeps its tables right. `-u` writes the new text. */

import { expect, test } from 'vitest';
import {
  ALONE,
  asked,
  conversations,
  datagram,
  files,
  LOST,
  meanwhile,
  NEWCOMER,
  neighbours,
  PONG,
  p,
  REFUSED,
  request,
  SILENCE,
  timer,
} from '../conversation.ts';

const ROUND = timer({ kind: 'stabilize', cursor: 0 });
const step = (kind: 'stabilize' | 'notify' | 'reconcile' | 'update' | 'flush') => asked({ kind });
const fix = (index: number) => timer({ kind: 'fixFingers', index });
const notify = (id: number) => datagram({ kind: 'notify', peer: p(id) });
const told = (id: number) => datagram({ kind: 'newPredecessor', peer: p(id) });
const CHECK = timer({ kind: 'checkPredecessor' });
const QUERY = request({ kind: 'getNeighbours' });

test('the routines of the paper', async () => {
  const text = conversations({
    'a quiet round changes nothing': [{}, ROUND, neighbours(21, 38, 42, 48)],
    'a round takes the list, and notifies a successor that does not know this peer': [
      {},
      ROUND,
      neighbours(null, 35, 38, 42),
      ROUND,
      neighbours(14, 35),
    ],
    'in a small ring the list ends with the peer itself': [{}, ROUND, neighbours(21, 21, 32)],
    'a closer successor is asked for its list': [{}, ROUND, neighbours(26, 38), neighbours(21, 32, 35)],
    'if it is dead, it is dropped': [{}, ROUND, neighbours(26, 38), REFUSED],
    'answers of a former successor are ignored': [
      {},
      ROUND,
      meanwhile({ list: [26] }),
      REFUSED,
      step('reconcile'),
      meanwhile({ list: [32] }),
      neighbours(21, 48),
    ],
    'a single step changes only the head': [
      {},
      step('stabilize'),
      neighbours(21, 35),
      step('stabilize'),
      neighbours(26, 35),
    ],
    'so does refresh: one': [{ settings: { refresh: 'one' } }, ROUND, neighbours(21, 35), ROUND, neighbours(26, 35)],
    'dead successors are dropped one by one, then the nearest finger follows': [
      {},
      ROUND,
      SILENCE,
      REFUSED,
      REFUSED,
      REFUSED,
    ],
    'in a ring of two, a dead successor is no predecessor either': [{ before: 32, list: [32, 21] }, ROUND, REFUSED],
    'without rejoining it stays the predecessor': [
      { before: 32, traits: { rejoinsWhenIsolated: false } },
      ROUND,
      REFUSED,
    ],
    'a peer that is alone takes its first predecessor as successor': [
      ALONE,
      ROUND,
      CHECK,
      fix(0),
      step('notify'),
      step('reconcile'),
      step('update'),
      notify(21),
      notify(40),
      ROUND,
    ],
    'a peer without a list': [LOST, ROUND, fix(3), step('notify'), step('reconcile'), step('update'), told(26)],
    'a notify is believed if it is closer': [
      { settings: { tellOldPredecessor: true }, before: null },
      notify(8),
      notify(8),
      notify(1),
      notify(14),
      asked({ kind: 'rectify', peer: p(20) }),
    ],
    'news of a closer successor': [{}, told(35), told(32), told(26)],
    'a dead predecessor is forgotten': [{}, CHECK, PONG, step('flush'), SILENCE],
    'a new predecessor is not': [{}, CHECK, meanwhile({ before: 20 }), REFUSED],
    'fingers behind the successor are fixed in turn': [{}, fix(3), fix(4), fix(5), fix(6)],
    'a successor at the start of a finger is that finger': [
      { list: [37], fingers: [37, 37, 37, 37, 37, null] },
      fix(0),
    ],
    'a successor half a circle away is all fingers': [{ list: [53] }, fix(2)],
    'the steps of a script': [
      {},
      step('notify'),
      step('reconcile'),
      neighbours(21, 35),
      step('reconcile'),
      REFUSED,
      step('update'),
      PONG,
      step('update'),
      REFUSED,
    ],
    'an update of a former successor': [{}, step('update'), meanwhile({ list: [26] }), REFUSED],
    'an update drops padding without a ping': [{ traits: { padsList: true }, list: [-33, 38] }, step('update')],
    'a member answers questions about itself': [
      { store: [20], directory: { shared: files(1), downloaded: files(2) } },
      QUERY,
      request({ kind: 'ping' }),
      request({ kind: 'getFingers' }),
      asked({ kind: 'info' }),
      asked({ kind: 'files' }),
      asked({ kind: 'fingerTable' }),
    ],
    'routines end at the given time': [
      { settings: { maintenance: { until: '1s' } } },
      ROUND,
      fix(4),
      step('stabilize'),
      SILENCE,
    ],
    'and run until then': [{ settings: { maintenance: { until: '1001ms' } } }, CHECK],
    'a random period is drawn for each round': [{ settings: { checkPredecessor: { uniform: ['1s', '9s'] } } }, CHECK],
    'a routine that is off has no next round': [{ settings: { checkPredecessor: 'off' } }, CHECK],
    'only members run routines': [NEWCOMER, ROUND],
  });
  await expect(text).toMatchFileSnapshot('testdata/stabilize.txt');
});
