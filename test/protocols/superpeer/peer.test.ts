import { describe, expect, test } from 'vitest';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { linesOf, peerAt } from '../../support/protocols/superpeer/harness.ts';
import {
  add,
  assigned,
  atHome,
  GOODBYE,
  PARTNERS,
  REGISTERED,
  registering,
  search,
  withPartners,
} from './peer-harness.ts';

describe('a peer', () => {
  test('asks the balancer, saves its superpeer, and registers there', () => {
    const p = peerAt('described');
    expect(linesOf(p.start as never)).toEqual(['save', 'setTimer keepAlive 0.001ms', 'request assign of 4']);
    expect(linesOf(p.isAssigned(2))).toEqual(['save', 'request register of 2']);
    p.isRegistered(2);
    expect(p.state).toMatchObject({ phase: 'home', wasRegistered: true });
  });

  test('uses its list without a balancer', () => {
    expect(linesOf(peerAt('described', { balancer: false }).start as never)).toContain('request register of 0');
  });

  test('sends its superpeer keep-alives', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    p.isRegistered(2);
    expect(linesOf(p.keepsAlive())).toEqual(['setTimer keepAlive 2000ms', 'request keepAlive of 2']);
  });

  test('described: shuts down when its superpeer refuses connections', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    p.isRegistered(2);
    expect(linesOf(p.loses(2, 'refused'))).toEqual(['note shutDown', 'exit']);
  });

  test('described: shuts down after two time-outs in a row, not after one', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    p.isRegistered(2);
    expect(linesOf(p.loses(2, 'timeout'))).toEqual([]);
    p.gets({ kind: 'reply', from: 2, message: { kind: 'stillHere' }, tag: { kind: 'keepAlive', epoch: 1 } });
    expect(linesOf(p.loses(2, 'timeout'))).toEqual([]);
    expect(linesOf(p.loses(2, 'timeout'))).toEqual(['note shutDown', 'exit']);
  });

  test('described: shuts down when its superpeer has restarted and does not know it', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    p.isRegistered(2);
    const unknown = {
      kind: 'reply',
      from: 2,
      message: { kind: 'unknownPeer' },
      tag: { kind: 'keepAlive', epoch: 1 },
    } as const;
    expect(linesOf(p.gets(unknown))).toEqual(['note shutDown', 'exit']);
  });

  test('hardened: registers again when its superpeer does not know it', () => {
    const p = peerAt('hardened');
    p.isAssigned(2);
    p.isRegistered(2);
    const unknown = {
      kind: 'reply',
      from: 2,
      message: { kind: 'unknownPeer' },
      tag: { kind: 'keepAlive', epoch: 1 },
    } as const;
    expect(linesOf(p.gets(unknown))).toEqual(['request register of 2']);
  });

  test('hardened: looks for another superpeer at once when its own is certainly dead', () => {
    const p = peerAt('hardened');
    p.isAssigned(2);
    p.isRegistered(2);
    expect(linesOf(p.loses(2, 'refused'))).toEqual(['note orphaned', 'request assign of 4']);
    expect(linesOf(p.isAssigned(3))).toEqual(['save', 'request register of 3']);
  });

  test('hardened: waits until its old registration must have ended if the superpeer only does not answer', () => {
    const p = peerAt('hardened');
    p.isAssigned(2);
    p.isRegistered(2);
    // The superpeer has learned of it last by a ping at 10 s; two periods of 2 s, a time-out and a request's time later it has forgotten it.
    p.gets({ kind: 'request', from: 2, id: 1, message: { kind: 'ping' } }, 10_000_000);
    p.loses(2, 'timeout', 1, 12_000_000);
    expect(linesOf(p.loses(2, 'timeout', 1, 13_000_000))).toEqual(['note orphaned', 'setTimer seek 3000ms']);
    // And if it hears of it meanwhile, it tells it.
    expect(linesOf(p.gets({ kind: 'request', from: 2, id: 2, message: { kind: 'ping' } }))).toEqual([
      'reply 2 {"kind":"notYours"}',
    ]);
    expect(linesOf(p.gets({ kind: 'timer', timer: { kind: 'seek' } }))).toEqual(['request assign of 4']);
  });

  test('hardened: ignores a failure from before the last registration', () => {
    const p = peerAt('hardened');
    p.isAssigned(2);
    p.isRegistered(2);
    p.gets({ kind: 'operation', id: 1, operation: { kind: 'addResource', name: 'x' } });
    p.isRegistered(2, 2);
    expect(p.loses(2, 'reset', 1)).toEqual([]);
    expect(p.state.partners[0]).toMatchObject({ lost: false, misses: 0 });
  });

  test('hardened: returns to its old superpeer after a restart', () => {
    const p = peerAt('hardened', {}, { resources: ['own'], starts: 3, home: [2] });
    expect(linesOf(p.start as never)).toEqual(['save', 'setTimer keepAlive 0.001ms', 'save', 'request register of 2']);
    expect(p.state.version).toBe(4_000_000);
  });

  test('registers with both partners, and searches through the live one', () => {
    const p = peerAt('hardened', { redundancy: 2 });
    expect(linesOf(p.isAssigned(2, 3))).toEqual(['save', 'request register of 2', 'request register of 3']);
    p.isRegistered(2);
    p.isRegistered(3);
    expect(linesOf(p.loses(2, 'refused'))).toEqual([]);
    expect(linesOf(p.gets({ kind: 'operation', id: 1, operation: { kind: 'search', name: 'a' } }))).toEqual([
      'request search of 3',
    ]);
    // It is tried again with each keep-alive: it may come back.
    expect(linesOf(p.keepsAlive())).toEqual([
      'setTimer keepAlive 2000ms',
      'request keepAlive of 3',
      'request register of 2',
    ]);
  });

  test('completes a change when all live partners have registered it', () => {
    const p = peerAt('hardened', { redundancy: 2 });
    p.isAssigned(2, 3);
    p.isRegistered(2);
    p.isRegistered(3);
    expect(linesOf(p.gets({ kind: 'operation', id: 1, operation: { kind: 'addResource', name: 'x' } }))).toEqual([
      'save',
      'request register of 2',
      'request register of 3',
    ]);
    expect(linesOf(p.isRegistered(2, 2))).toEqual([]);
    expect(linesOf(p.isRegistered(3, 2))).toEqual(['complete 1 {"kind":"indexed"}']);
  });

  test('unregisters before it leaves, after the registration that is on its way', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    expect(p.gets({ kind: 'leave' })).toEqual([]);
    expect(linesOf(p.isRegistered(2))).toEqual(['request unregister of 2']);
    const gone = { kind: 'reply', from: 2, message: { kind: 'unregistered' }, tag: { kind: 'unregister' } } as const;
    expect(linesOf(p.gets(gone))).toEqual(['exit']);
  });

  test('downloads from the peer that was found, which takes the transfer time', () => {
    const p = peerAt('described');
    p.isAssigned(2);
    p.isRegistered(2);
    const [search] = p.gets({ kind: 'operation', id: 1, operation: { kind: 'download', name: 'a' } });
    const hit = {
      kind: 'reply',
      from: 2,
      message: { kind: 'hit', peer: 12, superpeer: 2 },
      tag: search.tag as never,
    } as const;
    expect(linesOf(p.gets(hit))).toEqual(['note answered', 'request fetch of 12']);
    const file = { kind: 'file', name: 'a', bytes: 1 } as const;
    const fetched = { kind: 'reply', from: 12, message: file, tag: { kind: 'fetch', operation: 1 } } as const;
    expect(linesOf(p.gets(fetched))).toEqual(['complete 1 {"kind":"downloaded","from":12}']);
    expect(linesOf(p.gets({ kind: 'request', from: 13, id: 6, message: { kind: 'fetch', name: 'own' } }))).toEqual([
      'setTimer transferred 200ms',
    ]);
    const transferred = { kind: 'transferred', request: 6, name: 'own' } as const;
    expect(linesOf(p.gets({ kind: 'timer', timer: transferred }))).toEqual([
      'reply 6 {"kind":"file","name":"own","bytes":1000000}',
    ]);
  });
});

// A peer, step by step, with all its effects. The superpeers are 0 to 3, and the balancer is 4.

const CLIENTS = {
  'refuses changes that make no sense': () =>
    atHome('described')
      .client(add('own'))
      .client({ kind: 'removeResource', name: 'a' })
      .client({ kind: 'changeResource', from: 'a', to: 'b' }),
  'completes each change when its version is registered': () =>
    atHome('hardened')
      .client(add('a'))
      .client({ kind: 'changeResource', from: 'own', to: 'a' })
      .client({ kind: 'removeResource', name: 'a' })
      .hears(0, 'register', REGISTERED)
      .hears(0, 'register', REGISTERED),
  'a change waits for both partners, until one is lost': () =>
    withPartners('described').client(add('a')).hears(0, 'register', REGISTERED).fails(1, 'register', 'refused'),
  'a change waits for a partner that has confirmed nothing yet': () =>
    atHome('described', { settings: PARTNERS }).client(add('a')).hears(0, 'register', REGISTERED),
  'cannot ask before it is registered': () =>
    registering('described').client(search('a')).client({ kind: 'listResources' }).client({ kind: 'whichSuperpeer' }),
  'asks the partners in turn': () =>
    withPartners('hardened')
      .client(search('a'))
      .hears(0, 'search', { kind: 'hit', peer: 7, superpeer: 2 })
      .client(search('b'))
      .hears(1, 'search', { kind: 'miss', incomplete: true })
      .client(search('c'))
      .fails(0, 'search')
      .fails(1, 'search')
      .client(search('c'))
      .hears(0, 'search', { kind: 'miss', incomplete: false }),
  'a search asks two superpeers at most, even if the peer has a third one by then': () =>
    withPartners('hardened')
      .client(search('a'))
      .fails(0, 'search', 'refused')
      .datagram(1, GOODBYE)
      .hears(4, 'assign', assigned(2, 3))
      .hears(2, 'register', REGISTERED)
      .given('a search has failed at 0, and is on its way to 1; the peer is registered with 2 now')
      .fails(1, 'search'),
  'downloads from the peer that was found': () =>
    ['file', 'noSuchFile', 'reset'].reduce((peer, end) => {
      peer.client({ kind: 'download', name: 'a' }).hears(0, 'search', { kind: 'hit', peer: 7, superpeer: 0 });
      if (end === 'reset') return peer.fails(7, 'fetch', end);
      return peer.hears(7, 'fetch', end === 'file' ? { kind: end, name: 'a', bytes: 1 } : { kind: 'noSuchFile' });
    }, atHome('described')),
  'passes uploads and lists on to its superpeer': () =>
    atHome('described')
      .client({ kind: 'upload', name: 'a' })
      .fails(0, 'upload')
      .client({ kind: 'upload', name: 'a' })
      .hears(0, 'upload', { kind: 'uploadFailed', reason: 'no room' })
      .client({ kind: 'upload', name: 'a' })
      .hears(0, 'upload', { kind: 'uploaded', peer: 7 })
      .client({ kind: 'listResources' })
      .hears(0, 'listResources', { kind: 'resources', entries: [{ name: 'own', peers: [5] }] })
      .client({ kind: 'listSuperpeers' })
      .hears(0, 'listSuperpeers', { kind: 'superpeers', active: [0], silent: [1] })
      .client({ kind: 'listSuperpeers' })
      .hears(0, 'listSuperpeers', { kind: 'unknownPeer' }),
  'uploads only its own files if the setting says so': () =>
    atHome('described', { settings: { uploads: 'own' } })
      .client({ kind: 'upload', name: 'a' })
      .client({ kind: 'upload', name: 'own' }),
  'sends a file after the transfer time': () =>
    atHome('described')
      .asked(7, { kind: 'fetch', name: 'a' })
      .asked(7, { kind: 'fetch', name: 'own' })
      .timer({ kind: 'transferred', request: 2, name: 'own' }),
  'or at once, without one': () =>
    atHome('described', { settings: { transferTime: '0s' } }).asked(7, { kind: 'fetch', name: 'own' }),
  'hardened: stores a file once, and tells its version': () =>
    atHome('hardened')
      .asked(0, { kind: 'store', name: 'own', bytes: 1 })
      .asked(0, { kind: 'store', name: 'a', bytes: 1 }),
  'described: tells no version': () => atHome('described').asked(0, { kind: 'store', name: 'own', bytes: 1 }),
};

test('how a peer serves its clients and other peers', async () => {
  await expect(dialogues(CLIENTS)).toMatchFileSnapshot('testdata/peer-clients.txt');
});
