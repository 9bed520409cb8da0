// Single steps of the three machines, as transcripts.

import { describe, expect, test } from 'vitest';
import { holdersOf } from '../../protocols/common/holder-index.ts';
import { balancerAt, linesOf, peerAt, superpeerAt } from '../support/protocols/superpeer/harness.ts';

describe('the balancer', () => {
  test('assigns peers to the live superpeers in turn', () => {
    const b = balancerAt();
    expect([b.hands(), b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[0], [1], [2], [3], [0]]);
    expect(linesOf(b.loses(1))).toEqual(['note dropped']);
    expect([b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[2], [3], [0], [2]]);
    expect(linesOf(b.hears(1, 0))).toEqual(['note back']);
    expect([b.hands(), b.hands(), b.hands()]).toEqual([[3], [0], [1]]);
  });

  test('or to the one with the fewest peers, including those assigned since the last ping', () => {
    const b = balancerAt({ balance: 'leastLoaded' });
    [5, 2, 3, 9].forEach((peers, superpeer) => {
      b.hears(superpeer, peers);
    });
    expect([b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[1], [1], [2], [1]]);
  });

  test('assigns peers to a group while one of its partners is alive', () => {
    const b = balancerAt({ redundancy: 2 });
    b.loses(0);
    expect([b.hands(), b.hands(), b.hands()]).toEqual([
      [0, 1],
      [2, 3],
      [0, 1],
    ]);
    b.loses(1);
    expect([b.hands(), b.hands()]).toEqual([
      [2, 3],
      [2, 3],
    ]);
  });

  test('answers that there is no live superpeer', () => {
    const b = balancerAt({ superpeers: 1 });
    b.loses(0);
    expect(b.hands()).toBeNull();
  });
});

describe('a superpeer', () => {
  test('answers from its own index', () => {
    const s = superpeerAt('described');
    s.registers(9, ['a']);
    expect(linesOf(s.isAsked(7, 'a'))).toEqual(['reply 7 {"kind":"hit","peer":9,"superpeer":0}']);
  });

  test('described: asks the others in turn, the first hit wins', () => {
    const s = superpeerAt('described');
    expect(linesOf(s.isAsked(7, 'a'))).toEqual(['note forwarded', 'request lookup of 1']);
    expect(linesOf(s.hears(1, { kind: 'miss', incomplete: false }, 1))).toEqual(['request lookup of 2']);
    expect(linesOf(s.hears(2, { kind: 'hit', peer: 12, superpeer: 2 }, 1))).toEqual([
      'note foundElsewhere',
      'cancelTimer searchDeadline',
      'reply 7 {"kind":"hit","peer":12,"superpeer":2}',
    ]);
    expect(s.state.searches).toEqual([]);
  });

  test('described: waits a full time-out for each dead superpeer, one after the other', () => {
    const s = superpeerAt('described');
    s.isAsked(7, 'a');
    expect(linesOf(s.misses(1, 1))).toEqual(['request lookup of 2']);
    expect(linesOf(s.misses(2, 1))).toEqual(['request lookup of 3']);
    // Nothing says that no superpeer was reached.
    expect(linesOf(s.misses(3, 1))).toContain('reply 7 {"kind":"miss","incomplete":false}');
  });

  test('hardened: asks all at once, with a deadline, and says if the answer is incomplete', () => {
    const s = superpeerAt('hardened');
    expect(linesOf(s.isAsked(7, 'a'))).toEqual([
      'note forwarded',
      'setTimer searchDeadline 2000ms',
      'request lookup of 1',
      'request lookup of 2',
      'request lookup of 3',
    ]);
    s.hears(1, { kind: 'miss', incomplete: false }, 1);
    expect(linesOf(s.gets({ kind: 'timer', timer: { kind: 'searchDeadline', search: 1 } }))).toContain(
      'reply 7 {"kind":"miss","incomplete":true}',
    );
    // What comes later changes nothing.
    expect(s.hears(2, { kind: 'hit', peer: 12, superpeer: 2 }, 1)).toEqual([]);
  });

  test('hardened: "not found" is complete if all have answered', () => {
    const s = superpeerAt('hardened');
    s.isAsked(7, 'a');
    for (const other of [1, 2]) s.hears(other, { kind: 'miss', incomplete: false }, 1);
    expect(linesOf(s.hears(3, { kind: 'miss', incomplete: false }, 1))).toContain(
      'reply 7 {"kind":"miss","incomplete":false}',
    );
  });

  test('does not ask one that did not answer a ping, until it answers again', () => {
    const s = superpeerAt('hardened');
    expect(linesOf(s.gets({ kind: 'failure', to: 2, reason: 'timeout', tag: { kind: 'ping' } }))).toEqual([
      'note dropped',
    ]);
    expect(linesOf(s.isAsked(7, 'a')).slice(2)).toEqual(['request lookup of 1', 'request lookup of 3']);
    for (const other of [1, 3]) s.hears(other, { kind: 'miss', incomplete: false }, 1);
    expect(s.state.searches).toEqual([]);
    const pong = { kind: 'reply', from: 2, message: { kind: 'pong', peers: 4 }, tag: { kind: 'ping' } } as const;
    expect(linesOf(s.gets(pong, 77))).toEqual(['note back']);
    expect(s.state.others[1]).toEqual({ superpeer: 2, active: true, lastAnsweredUs: 77, peers: 4 });
    expect(linesOf(s.isAsked(8, 'a')).slice(2)).toContain('request lookup of 2');
  });

  test('looks only in its own index for another superpeer', () => {
    const s = superpeerAt('described');
    s.registers(9, ['a']);
    const query = { origin: 1, startedAtUs: 0, number: 1 };
    const lookup = (name: string) =>
      s.gets({ kind: 'request', from: 1, id: 5, message: { kind: 'lookup', name, ttl: 1, query } });
    expect(linesOf(lookup('a'))).toEqual(['reply 5 {"kind":"hit","peer":9,"superpeer":0}']);
    expect(linesOf(lookup('b'))).toEqual(['reply 5 {"kind":"miss","incomplete":false}']);
  });

  test('forwards a query once, to all except its sender, if the ttl allows it', () => {
    const s = superpeerAt('hardened', { ttl: 3, topology: 'ring' });
    const query = { origin: 1, startedAtUs: 0, number: 1 };
    const lookup = (from: number) =>
      s.gets({ kind: 'request', from, id: 5, message: { kind: 'lookup', name: 'a', ttl: 2, query } });
    expect(linesOf(lookup(1)).filter((text) => text.startsWith('request'))).toEqual([
      'request lookup of 2',
      'request lookup of 3',
    ]);
    expect(linesOf(lookup(3))).toEqual(['reply 5 {"kind":"miss","incomplete":false}']);
  });

  test('asks both partners before it answers "not found"', () => {
    const s = superpeerAt('hardened', { redundancy: 2 });
    s.gets({ kind: 'reply', from: 1, message: { kind: 'indexCopy', registrations: [] }, tag: { kind: 'copyIndex' } });
    const asked = linesOf(s.isAsked(7, 'a')).filter((text) => text.startsWith('request'));
    expect(asked).toEqual(['request lookup of 1', 'request lookup of 3']);
    s.hears(1, { kind: 'miss', incomplete: false }, 1);
    expect(linesOf(s.hears(3, { kind: 'miss', incomplete: false }, 1))).toEqual(['request lookup of 2']);
    expect(linesOf(s.hears(2, { kind: 'miss', incomplete: false }, 1))).toContain(
      'reply 7 {"kind":"miss","incomplete":false}',
    );
  });

  test('described: asks one of two partners, and the other only if the first does not answer', () => {
    const s = superpeerAt('described', { redundancy: 2 });
    expect(linesOf(s.isAsked(7, 'a'))).toEqual(['note forwarded', 'request lookup of 3']);
    expect(linesOf(s.misses(3, 1))).toEqual(['request lookup of 2']);
    expect(linesOf(s.hears(2, { kind: 'miss', incomplete: false }, 1))).toContain(
      'reply 7 {"kind":"miss","incomplete":false}',
    );
  });

  test('copies the index of its partner after a restart, and answers "incomplete" until then', () => {
    const s = superpeerAt('hardened', { redundancy: 2, superpeers: 2 });
    expect(linesOf(s.start as never)).toContain('request copyIndex of 1');
    s.isAsked(7, 'a');
    expect(linesOf(s.hears(1, { kind: 'miss', incomplete: false }, 1))).toContain(
      'reply 7 {"kind":"miss","incomplete":true}',
    );
    s.registers(9, ['new'], 6);
    const registrations = [
      { peer: 8, name: 'peer-8', version: 3, resources: ['a'] },
      { peer: 9, name: 'peer-9', version: 5, resources: ['old'] },
    ];
    s.gets({ kind: 'reply', from: 1, message: { kind: 'indexCopy', registrations }, tag: { kind: 'copyIndex' } });
    expect(['a', 'new', 'old'].map((name) => holdersOf(s.state.index, name).length)).toEqual([1, 1, 0]);
    s.isAsked(8, 'b');
    expect(linesOf(s.hears(1, { kind: 'miss', incomplete: false }, 2))).toContain(
      'reply 8 {"kind":"miss","incomplete":false}',
    );
  });

  test('stores an upload on the peer with the fewest files, and updates its index before it answers', () => {
    const s = superpeerAt('described');
    s.registers(9, ['a', 'b']);
    s.registers(10, ['c']);
    s.registers(11, []);
    const upload = { kind: 'upload', name: 'new', bytes: 1 } as const;
    const [store] = s.gets({ kind: 'request', from: 11, id: 5, message: upload });
    expect(linesOf([store])).toEqual(['request store of 10']);
    const stored = { kind: 'stored', version: null, resources: ['c', 'new'] } as const;
    const effects = s.gets({ kind: 'reply', from: 10, message: stored, tag: store.tag as never });
    expect(linesOf(effects)).toEqual(['reply 5 {"kind":"uploaded","peer":10}']);
    expect(holdersOf(s.state.index, 'new').map(({ holder }) => holder)).toEqual([10]);
  });

  test('hardened: pings its peers, and removes one that misses two pings or has another superpeer', () => {
    const s = superpeerAt('hardened');
    s.registers(9, ['a'], 1);
    s.registers(10, ['a'], 1);
    expect(linesOf(s.gets({ kind: 'timer', timer: { kind: 'pingPeers' } }))).toEqual([
      'request ping of 9',
      'request ping of 10',
      'setTimer pingPeers 2000ms',
    ]);
    const tag = (peer: number) => ({ kind: 'pingPeer', peer, registration: peer - 8 }) as const;
    expect(linesOf(s.gets({ kind: 'reply', from: 10, message: { kind: 'notYours' }, tag: tag(10) }))).toEqual([
      'note released',
    ]);
    s.gets({ kind: 'failure', to: 9, reason: 'timeout', tag: tag(9) });
    expect(linesOf(s.gets({ kind: 'failure', to: 9, reason: 'timeout', tag: tag(9) }))).toEqual(['note removed']);
    expect([s.state.registrations, s.state.index.byKey, s.state.strikes]).toEqual([null, null, null]);
  });

  test('described: pings superpeers only', () => {
    expect(linesOf(superpeerAt('described').start as never)).toEqual(['setTimer ping 1000ms']);
  });

  test('says goodbye when it leaves', () => {
    const s = superpeerAt('described');
    s.registers(9, ['a']);
    expect(linesOf(s.gets({ kind: 'leave' }))).toEqual([
      'send goodbye to 9',
      'send goodbye to 1',
      'send goodbye to 2',
      'send goodbye to 3',
      'send goodbye to 4',
      'exit',
    ]);
  });
});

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
