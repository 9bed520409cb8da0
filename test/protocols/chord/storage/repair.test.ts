// Keys move to newcomers, and lost replicas are made again.

import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../../sim/index.ts';
import {
  ALONE,
  answer,
  asked,
  conversations,
  datagram,
  files,
  type Given,
  LOST,
  meanwhile,
  NEWCOMER,
  ownerIs,
  p,
  REFUSED,
  request,
  timer,
} from '../conversation.ts';
import { Script } from '../script.ts';

const IDS = [5, 15, 25, 35, 45, 55];

describe.each(['paper', 'correct'])('repair, %s', (variant) => {
  const running = (replicas = 3) =>
    new Script({
      variant,
      settings: {
        idBits: 6,
        ids: IDS,
        successors: 3,
        replicas,
        stabilize: '10s',
        repair: '10s',
        files: { perPeer: 3 },
      },
      network: { latency: { kind: 'constant', us: 1000 } },
    });
  const settle = (script: Script) => script.simulation.runUntil(script.simulation.nowUs + 120 * SECOND);

  test('makes the copies that a crash took', () => {
    const script = running();
    script.fail(25);
    expect(script.violation('keys in place')).not.toBe(null);
    settle(script);
    expect(script.violation('keys in place')).toBe(null);
    script.fail(35);
    settle(script);
    expect(script.violation('keys in place')).toBe(null);
    expect(script.violation('no stored key lost')).toBe(null);
  });

  test('a newcomer gets its keys, and those who have one copy too many drop it', () => {
    const script = running();
    script.join(30, 5);
    settle(script);
    expect(script.violation('ideal ring')).toBe(null);
    expect(script.violation('keys in place')).toBe(null);
    const { world } = script.simulation;
    let copies = 0;
    for (let address = 0; address < world.size; address++) copies += world.process(address).state.store.length;
    expect(copies).toBe((IDS.length + 1) * 3 * 3);
  });

  test('keys move without copies too', () => {
    const script = running(1);
    script.join(30, 5);
    settle(script);
    expect(script.violation('keys in place')).toBe(null);
    script.leave(30);
    settle(script);
    expect(script.violation('keys in place')).toBe(null);
  });

  test('f neighbours may crash together if there are f + 1 copies', () => {
    const script = running();
    script.fail(25);
    script.fail(35);
    expect(script.violation('no stored key lost')).toBe(null);
    settle(script);
    expect(script.violation('keys in place')).toBe(null);
  });
});

const store = (key: number, copies: number, first: number, forOwner = true) =>
  request({ kind: 'store', files: files(key), copies, first, forOwner });
const stored = (holders: number) => answer({ kind: 'stored', holders });
const missing = (keep: boolean, ...keys: readonly number[]) => answer({ kind: 'missing', files: files(...keys), keep });
const REPAIR = asked({ kind: 'repair' });
/** A file of 1000 bytes takes a second. */
const SLOW: Given = { settings: { bandwidth: '8kbit/s' } };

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
  await expect(text).toMatchFileSnapshot('testdata/repair.txt');
});
