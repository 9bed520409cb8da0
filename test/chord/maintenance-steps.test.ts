/** What a peer does in each step that keeps its tables right. `-u` writes the new text. */
import { expect, test } from 'vitest';
import {
  ALONE,
  asked,
  conversations,
  datagram,
  files,
  type Given,
  LOST,
  meanwhile,
  NEWCOMER,
  neighbours,
  OK,
  PONG,
  p,
  REFUSED,
  request,
  SILENCE,
  timer,
} from './conversation.ts';

const ROUND = timer({ kind: 'stabilize', cursor: 0 });
const round = (cursor: number) => timer({ kind: 'stabilize', cursor });
const step = (kind: 'stabilize' | 'notify' | 'reconcile' | 'update' | 'flush') => asked({ kind });
const fix = (index: number) => timer({ kind: 'fixFingers', index });
const notify = (id: number) => datagram({ kind: 'notify', peer: p(id) });
const told = (id: number) => datagram({ kind: 'newPredecessor', peer: p(id) });
const CHECK = timer({ kind: 'checkPredecessor' });
const PING = timer({ kind: 'pingSuccessor' });
const QUERY = request({ kind: 'getNeighbours' });
const CORRECT: Given = { variant: 'correct' };
const DESCRIBED: Given = { variant: 'described', list: [32] };
/** Its rounds ask no successor while it is busy, so only the other entry is seen. */
const ONE: Given = { settings: { refresh: 'one' }, traits: { delaysQueries: true }, busy: true };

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
  await expect(text).toMatchFileSnapshot('steps/stabilize.txt');
});

test('refresh: one goes through the list and the fingers', async () => {
  const text = conversations({
    'two entries, two fingers, and again': [ONE, ...[0, 1, 2, 3, 4].map(round)],
    'a short list has fewer entries to ask': [{ ...ONE, list: [32] }, round(0), round(1)],
    'nothing to refresh': [{ ...ONE, list: [56], settings: { refresh: 'one', successors: 1 } }, round(3)],
    'a peer that is alone has one entry, and no finger to refresh': [{ ...ONE, ...ALONE }, round(3)],
    'only one entry': [{ ...ONE, list: [56] }, round(3)],
    'no successor': [{ ...ONE, ...LOST }, round(3), meanwhile({ list: [-33, 38] }), round(3)],
    'neither the peer itself nor padding is asked': [
      { ...ONE, list: [32, 21] },
      round(1),
      meanwhile({ list: [32, -33] }),
      round(1),
    ],
    'a newcomer gets its place in the list': [ONE, round(0), neighbours(21, 35), round(1), neighbours(32, 36)],
    'entries that were skipped go': [ONE, round(0), neighbours(21, 42)],
    'the list ends with the peer itself, and never goes past it': [
      ONE,
      round(0),
      neighbours(21, 26),
      round(0),
      neighbours(21),
      round(0),
      neighbours(21, 21),
    ],
    'an entry that has left the list meanwhile': [ONE, round(1), meanwhile({ list: [32, 42] }), neighbours(32, 40)],
    'an entry that has become the last one': [ONE, round(1), meanwhile({ list: [26, 32, 38] }), neighbours(32, 40)],
    'a silent entry is dropped': [ONE, round(1), SILENCE],
  });
  await expect(text).toMatchFileSnapshot('steps/refresh-one.txt');
});

test('the corrected stabilize and rectify', async () => {
  const text = conversations({
    'queries wait for the end of a step, and no second step begins': [
      CORRECT,
      ROUND,
      QUERY,
      ROUND,
      neighbours(21, 35),
      QUERY,
    ],
    'a successor that does not know this peer is notified': [
      CORRECT,
      ROUND,
      neighbours(null, 38, 42),
      ROUND,
      neighbours(14, 38, 42),
    ],
    'a candidate is taken with its list': [CORRECT, ROUND, neighbours(26, 38, 42), neighbours(14, 32, 38)],
    'but not if it is dead': [CORRECT, ROUND, neighbours(26, 38, 42), SILENCE],
    'nor if the successor has changed': [
      CORRECT,
      ROUND,
      neighbours(26, 38, 42),
      meanwhile({ list: [24] }),
      neighbours(14, 32),
    ],
    'an answer of a former successor only ends the step': [
      CORRECT,
      ROUND,
      meanwhile({ list: [26] }),
      neighbours(21, 35),
    ],
    'a silent successor is pinged': [CORRECT, ROUND, SILENCE, PONG, ROUND, SILENCE, SILENCE],
    'the ping decides nothing during another step': [CORRECT, ROUND, SILENCE, meanwhile({ busy: true }), SILENCE],
    'nor about a former successor': [CORRECT, ROUND, SILENCE, meanwhile({ list: [26] }), SILENCE],
    'without atomic steps, silence is death': [
      { ...CORRECT, traits: { delaysQueries: false } },
      ROUND,
      neighbours(21, 38, 42),
      ROUND,
      SILENCE,
    ],
    'padding is last + 1, round the circle': [{ ...CORRECT, list: [32, 63] }, ROUND, REFUSED, REFUSED],
    'a list of one is padded behind its head': [{ ...CORRECT, list: [32] }, ROUND, REFUSED],
    'padding at the head is dropped': [{ ...CORRECT, list: [-33, 38] }, ROUND],
    'a peer that is alone begins no step': [{ ...CORRECT, ...ALONE }, ROUND],
    'the steps of the paper run what replaced them': [
      CORRECT,
      step('flush'),
      step('reconcile'),
      neighbours(21, 35),
      step('update'),
    ],
    'news of a closer successor begins a round': [CORRECT, told(26)],
    'a padded list alone keeps the unchecked stabilize': [
      { traits: { padsList: true }, list: [-33, 38] },
      step('stabilize'),
      neighbours(26, 42),
    ],
    'an unchecked stabilize ends its atomic step too': [
      { traits: { delaysQueries: true } },
      ROUND,
      QUERY,
      neighbours(21, 35),
      ROUND,
    ],
    'a checked stabilize needs no other trait': [{ traits: { adoptsUnchecked: false } }, ROUND, neighbours(26, 38, 42)],
    'rectify takes a closer peer without a ping': [
      { ...CORRECT, before: null },
      notify(21),
      notify(8),
      notify(14),
      notify(14),
      notify(21),
    ],
    'a peer from further back replaces only a dead one': [CORRECT, notify(8), PONG, notify(8), SILENCE],
    'a predecessor that came meanwhile is asked too': [CORRECT, notify(8), meanwhile({ before: 10 }), REFUSED],
  });
  await expect(text).toMatchFileSnapshot('steps/correct.txt');
});

test('the described variant pings its successor, and passes updates round the ring', async () => {
  const joined = (id: number, origin = id) =>
    request({ kind: 'ringUpdate', origin: p(origin), joined: p(id), gone: null, heir: null });
  const gone = (id: number, heir: number) =>
    request({ kind: 'ringUpdate', origin: p(heir), joined: null, gone: p(id), heir: p(heir) });
  const text = conversations({
    'a live successor stays': [DESCRIBED, PING, PONG],
    'so does a new one': [DESCRIBED, PING, meanwhile({ list: [26] }), REFUSED],
    'the nearest live finger replaces a dead one': [
      { ...DESCRIBED, fingers: [32, 38, null, 38, 48, 56] },
      PING,
      REFUSED,
      SILENCE,
      PONG,
    ],
    'unless another successor has come': [DESCRIBED, PING, REFUSED, meanwhile({ list: [26] }), PONG],
    'no finger lives': [{ ...DESCRIBED, fingers: [32, 32, 32, 32, 32, 32] }, PING, REFUSED],
    'the peer itself is the next finger': [
      { ...DESCRIBED, before: 32, fingers: [32, 32, 32, 32, 21, 21] },
      PING,
      REFUSED,
      PING,
    ],
    'and keeps another predecessor': [{ ...DESCRIBED, fingers: [32, 32, 32, 32, 21, 21] }, PING, REFUSED],
    'a newcomer becomes each finger that it is the first peer of': [
      DESCRIBED,
      joined(36),
      joined(37),
      joined(53),
      joined(52),
    ],
    'and each finger that is not known': [
      { ...DESCRIBED, fingers: [32, 32, 32, 32, null, 56] },
      joined(21),
      joined(60),
    ],
    'a finger at its own start stays': [{ ...DESCRIBED, fingers: [32, 32, 32, 32, 37, 56] }, joined(38)],
    'the heir replaces a peer that is gone': [{ ...DESCRIBED, fingers: [32, 32, 32, 32, 38, null] }, gone(38, 42)],
    'an update ends before its origin': [DESCRIBED, joined(32), joined(26)],
    'an update that gets no answer is lost': [DESCRIBED, joined(60), OK, joined(60), SILENCE, joined(60), REFUSED],
    'an update ends where there is no other successor': [
      { ...DESCRIBED, ...ALONE },
      gone(38, 21),
      meanwhile({ list: [] }),
      gone(38, 21),
      meanwhile({ list: [-33] }),
      gone(38, 21),
    ],
    'neighbours are set as told': [
      DESCRIBED,
      request({ kind: 'setSuccessor', peer: p(48) }),
      request({ kind: 'setPredecessor', peer: p(8) }),
      request({ kind: 'setPredecessor', peer: p(8) }),
    ],
    'a newcomer is inserted only behind the predecessor': [
      DESCRIBED,
      ...[8, 14, 20].map((id) => request({ kind: 'insert', peer: p(id) })),
    ],
    'a peer that is alone inserts any newcomer': [{ ...DESCRIBED, ...ALONE }, request({ kind: 'insert', peer: p(40) })],
  });
  await expect(text).toMatchFileSnapshot('steps/described.txt');
});
