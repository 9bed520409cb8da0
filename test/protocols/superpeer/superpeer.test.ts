import { describe, expect, test } from 'vitest';
import { holdersOf } from '../../../protocols/common/holder-index.ts';
import { linesOf, superpeerAt } from '../../support/protocols/superpeer/harness.ts';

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

// A superpeer gets an answer of another kind than it asked for, or from one that it no longer waits for.

const STRAY = { kind: 'unknownPeer' } as const;

test('any answer to a ping is a sign of life, but only a pong has a number of peers', () => {
  const hub = superpeerAt('described');
  hub.gets({ kind: 'reply', from: 1, message: { kind: 'pong', peers: 4 }, tag: { kind: 'ping' } }, 5);
  hub.gets({ kind: 'reply', from: 1, message: STRAY, tag: { kind: 'ping' } }, 9);
  expect(hub.state.others[0]).toEqual({ superpeer: 1, active: true, lastAnsweredUs: 9, peers: 0 });
});

test('an answer without an index ends the wait for the partner, and registers no peer', () => {
  const hub = superpeerAt('hardened', { redundancy: 2 });
  const before = hub.state;
  expect(hub.gets({ kind: 'reply', from: 1, message: STRAY, tag: { kind: 'copyIndex' } })).toEqual([]);
  expect([before.ready, hub.state]).toEqual([false, { ...before, ready: true }]);
});

test('an upload is not confirmed by a peer that does not say that it has stored the file', () => {
  const hub = superpeerAt('described');
  hub.registers(9, []);
  const before = hub.state;
  const tag = { kind: 'store', request: 5, name: 'a', peer: 9 } as const;
  expect(hub.gets({ kind: 'reply', from: 9, message: STRAY, tag })).toEqual([]);
  expect(hub.state).toBe(before);
});

test('a second miss of the same superpeer does not move a search on', () => {
  const hub = superpeerAt('described');
  const miss = { kind: 'miss', incomplete: false } as const;
  hub.isAsked(7, 'a');
  expect(linesOf(hub.hears(1, miss, 1))).toEqual(['request lookup of 2']);
  const before = hub.state;
  expect([hub.hears(1, miss, 1), hub.misses(3, 1)]).toEqual([[], []]);
  expect(hub.state).toBe(before);
});
