/** A superpeer gets an answer of another kind than it asked for, or from one that it no longer waits for. */
import { expect, test } from 'vitest';
import { linesOf, superpeerAt } from '../support/protocols/superpeer/harness.ts';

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
