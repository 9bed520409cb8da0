/** What a peer does in each step of storing, fetching and repairing files. `-u` writes the new text. */
import { expect, test } from 'vitest';
import {
  ALONE,
  answer,
  asked,
  conversations,
  datagram,
  file,
  files,
  fire,
  type Given,
  LOST,
  meanwhile,
  NEWCOMER,
  ownerIs,
  p,
  REFUSED,
  request,
  SILENCE,
  timer,
} from './conversation.ts';

const upload = (key: number) => asked({ kind: 'upload', file: file(key) });
const download = (key: number) => asked({ kind: 'download', key, name: `f${key}` });
const store = (key: number, copies: number, first: number, forOwner = true) =>
  request({ kind: 'store', files: files(key), copies, first, forOwner });
const fetch = (key: number) => request({ kind: 'fetch', key, name: `f${key}` });
const stored = (holders: number) => answer({ kind: 'stored', holders });
const elsewhere = (id: number) => answer({ kind: 'elsewhere', peer: p(id) });
const missing = (keep: boolean, ...keys: readonly number[]) => answer({ kind: 'missing', files: files(...keys), keep });
const NO_FILE = answer({ kind: 'noFile' });
const REPAIR = asked({ kind: 'repair' });
/** A file of 1000 bytes takes a second. */
const SLOW: Given = { settings: { bandwidth: '8kbit/s' } };

test('a file is stored along the chain of successors', async () => {
  const text = conversations({
    'an upload is saved, and sent to the owner': [SLOW, upload(30), stored(2), upload(30)],
    'the uploader is the owner': [{}, upload(20), ownerIs(21), stored(1)],
    'its copy fails': [{}, upload(20), ownerIs(21), REFUSED],
    'there is no peer for a copy': [ALONE, upload(20)],
    'the owner is not found': [LOST, upload(30)],
    'four redirects are followed': [
      {},
      upload(23),
      elsewhere(30),
      elsewhere(29),
      elsewhere(28),
      elsewhere(27),
      elsewhere(32),
    ],
    'the next candidate replaces a dead owner': [{}, upload(30), SILENCE, REFUSED, REFUSED],
    'four times at most': [{ list: [32, 33, 34, 35, 36, 37] }, upload(30), REFUSED, REFUSED, REFUSED, REFUSED, REFUSED],
    'a dead peer that is no candidate has no heir': [{}, upload(23), elsewhere(30), REFUSED],
    'by upload, a peer shares only what it has': [
      {
        ...ALONE,
        settings: { files: { shared: 'by upload' } },
        directory: { shared: [], downloaded: files(3), unshared: files(1, 2) },
      },
      upload(4),
      upload(1),
      upload(1),
      upload(3),
    ],
    'a file that is not published is tried again': [
      { ...LOST, directory: { shared: files(3, 30), downloaded: [] } },
      timer({ kind: 'publish', index: 0 }),
      timer({ kind: 'publish', index: 1 }),
    ],
    'the owner keeps it, and answers at the end of the chain': [
      { list: [-30, 32] },
      store(20, 3, 21),
      stored(2),
      store(20, 2, 21),
      SILENCE,
    ],
    'the chain ends with the last copy, or at its first peer': [{}, store(10, 1, 14, false), store(11, 2, 32, false)],
    'a key up to the predecessor belongs elsewhere': [{}, store(14, 1, 21), store(21, 1, 21)],
    'without a predecessor, any key is taken': [{ before: null }, store(14, 1, 21)],
    'a transfer takes its time': [SLOW, store(20, 2, 21), fire('transferred')],
  });
  await expect(text).toMatchFileSnapshot('steps/upload.txt');
});

test('a file is fetched from its owner, or from the peers around it', async () => {
  const has = (key: number) => answer({ kind: 'file', file: file(key) });
  const text = conversations({
    'a download is saved once': [SLOW, download(30), has(30), download(30), has(30)],
    'an own file is no download': [{ directory: { shared: files(30), downloaded: [] } }, download(30), has(30)],
    'the peer has it in its store': [{ ...ALONE, store: [30] }, download(30), download(31)],
    'it is the owner, and asks the next peer': [{}, download(20), ownerIs(21, [14, 21, 32]), NO_FILE],
    'the holders of copies are asked, and one more': [
      { list: [32, 38, 42, 48] },
      download(30),
      NO_FILE,
      NO_FILE,
      NO_FILE,
    ],
    'a silent peer might have had it': [{ list: [32, -33, 38] }, download(30), SILENCE, NO_FILE],
    'so might one that is gone, or no member': [
      { list: [32] },
      download(30),
      REFUSED,
      download(30),
      answer({ kind: 'notMember' }),
    ],
    'the owner is not found': [LOST, download(30)],
    'four redirects are followed': [
      {},
      download(23),
      elsewhere(30),
      elsewhere(29),
      elsewhere(28),
      elsewhere(27),
      elsewhere(26),
    ],
    'no peer is asked twice': [{}, download(30), NO_FILE, elsewhere(32)],
    'a holder answers with the file, with its predecessor, or with no': [
      { store: [10] },
      fetch(10),
      fetch(14),
      fetch(15),
    ],
    'the file takes its time': [{ ...SLOW, store: [20] }, fetch(20), fire('transferred')],
  });
  await expect(text).toMatchFileSnapshot('steps/download.txt');
});

test('keys move to newcomers, and repair keeps their copies in place', async () => {
  const joins = [timer({ kind: 'join', attempt: 0 }), ownerIs(32)];
  const newcomer: Given = { ...NEWCOMER, settings: { copyFingers: false, maintenance: 'off', bandwidth: '8kbit/s' } };
  const taken = (id: number, ...keys: readonly number[]) =>
    datagram({ kind: 'keysTaken', peer: p(id), files: files(...keys) });
  const compare = (from: number) => request({ kind: 'compare', files: files(15, 20) }, from);
  const text = conversations({
    'a newcomer gets all keys that are not behind it': [
      { ...SLOW, store: [10, 18, 19, 21, 22] },
      request({ kind: 'takeKeys', peer: p(18) }),
    ],
    'it keeps them, and says so': [newcomer, ...joins, answer({ kind: 'keys', files: files(20) })],
    'no keys need no word': [newcomer, ...joins, answer({ kind: 'keys', files: [] })],
    'nor does a dead successor': [newcomer, ...joins, REFUSED],
    'without replicas, they are dropped for the predecessor only': [
      { settings: { replicas: 1 }, store: [10, 12, 20] },
      taken(8, 10),
      taken(14, 9),
      taken(14, 9, 10, 12),
    ],
    'with replicas they stay': [{ store: [10] }, taken(14, 10)],
    'repair runs while there are files': [
      {},
      timer({ kind: 'repair' }),
      meanwhile({ store: [20] }),
      timer({ kind: 'repair' }),
    ],
    'and soon after a neighbour has changed': [
      { store: [20] },
      datagram({ kind: 'notify', peer: p(15) }),
      request({ kind: 'setSuccessor', peer: p(38) }),
      store(19, 1, 21),
    ],
    'but not if it is off': [{ store: [20], settings: { repair: 'off' } }, datagram({ kind: 'notify', peer: p(15) })],
    'nor while the peer leaves': [{ store: [20], phase: 'leaving' }, datagram({ kind: 'notify', peer: p(15) })],
    'an owner sends what its holders lack': [
      { store: [15, 20], list: [32, -33, 38, 42], settings: { replicas: 3 } },
      REPAIR,
      missing(false, 19, 20),
      stored(1),
      missing(false),
      REPAIR,
      REFUSED,
    ],
    'without a predecessor, no key is its own or foreign': [{ store: [10, 20], before: null }, REPAIR],
    'a peer that is alone owns all keys': [{ ...ALONE, store: [10], list: [21, 32] }, REPAIR],
    'each owner from the furthest copy on is asked': [
      { store: [1, 5, 8, 12, 20, 60], settings: { replicas: 1 } },
      REPAIR,
      ownerIs(1, [58, 1, 3, -5, 8, 21, 14]),
      missing(true),
      missing(false),
    ],
    'the furthest copy may be the first in the store': [{ store: [1, 5] }, REPAIR],
    'a copy is dropped only when its owner has it': [
      { store: [10] },
      REPAIR,
      ownerIs(14),
      missing(false, 10),
      REFUSED,
      REPAIR,
      ownerIs(14),
      missing(false, 10),
      stored(1),
    ],
    'the owner is not found': [{ ...LOST, store: [10] }, REPAIR],
    'a peer says what it lacks, and whether the asker should keep copies': [{ store: [15] }, compare(32), compare(38)],
  });
  await expect(text).toMatchFileSnapshot('steps/repair.txt');
});
