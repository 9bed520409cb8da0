import { fc, test as property } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { holdersOf } from '../../../protocols/common/holder-index.ts';
import { addressesIn, get } from '../../../protocols/common/trie.ts';
import type { SupernodeTypes } from '../../../protocols/supernode/types.ts';
import type { Effect } from '../../../sim/index.ts';
import { idFor, linesOf, supernodeAt } from '../../support/protocols/supernode/harness.ts';

const a = idFor('a');
const b = idFor('b');

describe('a supernode', () => {
  test('answers from its own index without asking the group', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a');
    expect(linesOf(s.isAsked(7, 3, 'a'))).toEqual([
      'reply 7 {"kind":"searched","answers":[{"id":"#a","locations":["http://n2:8000/files/a"],"via":"index"}]}',
    ]);
    expect(s.state.searches).toEqual([]);
  });

  test('asks the group if a file is not in its index, and waits', () => {
    const s = supernodeAt('described');
    expect(linesOf(s.isAsked(7, 3, 'a'))).toEqual([
      'multicast supernode-1;20;#a',
      'note multicast',
      'setTimer searchDeadline 1',
    ]);
    expect(linesOf(s.hears(`supernode-2;21;http://n5:8000/files/a`))).toEqual([
      'cancelTimer searchDeadline 1',
      'reply 7 {"kind":"searched","answers":[{"id":"#a","locations":["http://n5:8000/files/a"],"via":"group"}]}',
    ]);
  });

  test('searches for several ids at once, and answers when all have an answer', () => {
    const s = supernodeAt('described');
    s.registers(2, 'b');
    expect(linesOf(s.isAsked(7, 3, 'a', 'b', 'c'))).toEqual([
      'multicast supernode-1;20;#a',
      'note multicast',
      'multicast supernode-1;20;#c',
      'note multicast',
      'setTimer searchDeadline 1',
    ]);
    expect(linesOf(s.hears(`supernode-2;22;${idFor('c')}`))).toEqual([]);
    expect(linesOf(s.hears('supernode-2;21;http://n5:8000/files/a'))).toEqual([
      'cancelTimer searchDeadline 1',
      'reply 7 {"kind":"searched","answers":[' +
        '{"id":"#a","locations":["http://n5:8000/files/a"],"via":"group"},' +
        '{"id":"#b","locations":["http://n2:8000/files/b"],"via":"index"},' +
        '{"id":"#c","locations":[],"via":"group"}]}',
    ]);
  });

  test('crossed answers: uses an answer without an id for the oldest search that waits', () => {
    const s = supernodeAt('described');
    s.isAsked(7, 3, 'a');
    s.isAsked(8, 4, 'b');
    expect(linesOf(s.hears('supernode-2;21;http://n5:8000/files/b'))[1]).toBe(
      'reply 7 {"kind":"searched","answers":[{"id":"#a","locations":["http://n5:8000/files/b"],"via":"group"}]}',
    );
  });

  test('hardened: uses an answer only for its id', () => {
    const s = supernodeAt('hardened');
    for (const node of [3, 4]) s.registers(node);
    s.isAsked(7, 3, 'a');
    s.isAsked(8, 4, 'b');
    expect(linesOf(s.hears(`supernode-2;21;http://n5:8000/files/b;${b}`))[1]).toBe(
      'reply 8 {"kind":"searched","answers":[{"id":"#b","locations":["http://n5:8000/files/b"],"via":"group"}]}',
    );
    expect(s.state.searches.map(({ asker }) => asker)).toEqual([{ kind: 'node', request: 7 }]);
  });

  test('answers a query with 21 or 22', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a');
    expect(linesOf(s.hears(`supernode-2;20;${a}`))[0]).toBe('multicast supernode-1;21;http://n2:8000/files/a');
    expect(linesOf(s.hears(`supernode-2;20;${b}`))[0]).toBe('multicast supernode-1;22;#b');
  });

  test('hardened: answers with all its locations, each with the id', () => {
    const s = supernodeAt('hardened');
    s.registers(2, 'a');
    s.registers(3, 'a');
    expect(linesOf(s.hears(`supernode-2;20;${a}`)).filter((text) => text.startsWith('multicast'))).toEqual([
      'multicast supernode-1;21;http://n2:8000/files/a;#a',
      'multicast supernode-1;21;http://n3:8000/files/a;#a',
    ]);
  });

  test('ignores its own multicasts', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a');
    expect(s.hears(`supernode-1;20;${a}`)).toEqual([]);
    s.isAsked(7, 3, 'b');
    expect(s.hears(`supernode-1;22;${b}`)).toEqual([]);
    expect(s.state.loopbacks).toBe(2);
    expect(s.state.searches).toHaveLength(1);
  });

  test('drops a malformed datagram and counts it', () => {
    const s = supernodeAt('described');
    expect(linesOf(s.hears('supernode-2;20;no hash'))).toEqual(['note malformed']);
    s.hears('');
    expect(s.state.malformed).toBe(2);
  });

  test('a lost query: answers "not found" at the deadline, even if a datagram was lost', () => {
    const s = supernodeAt('described');
    s.isAsked(7, 3, 'a');
    expect(linesOf(s.gets({ kind: 'timer', timer: { kind: 'searchDeadline', search: 1 } }))).toEqual([
      'reply 7 {"kind":"searched","answers":[{"id":"#a","locations":[],"via":"group"}]}',
    ]);
  });

  test('hardened: asks again up to `retries` times, only for the missing ids', () => {
    const s = supernodeAt('hardened');
    s.registers(3);
    s.isAsked(7, 3, 'a', 'b');
    s.hears(`supernode-2;21;http://n5:8000/files/b;${b}`);
    const deadline = { kind: 'timer', timer: { kind: 'searchDeadline', search: 1 } } as const;
    const again = ['multicast supernode-1;20;#a', 'note multicast', 'setTimer searchDeadline 1'];
    expect(linesOf(s.gets(deadline))).toEqual(again);
    expect(linesOf(s.gets(deadline))).toEqual(again);
    expect(linesOf(s.gets(deadline))[0]).toMatch(/^reply 7/);
    expect(linesOf(s.gets(deadline))).toEqual([]);
  });

  test('a node that misses two checks in a row is removed, with every location', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a', 'b');
    const tag = { kind: 'check', node: 2, registration: 1, operation: null, reported: false } as const;
    const missed = { kind: 'failure', to: 2, reason: 'timeout', tag } as const;
    const answered = { kind: 'reply', from: 2, message: { kind: 'healthy' }, tag } as const;
    expect(linesOf(s.gets({ kind: 'timer', timer: { kind: 'evaluate' } }))).toEqual([
      'request health of 2',
      'setTimer evaluate 0',
    ]);
    expect(linesOf(s.gets(missed))).toEqual(['note missed']);
    // An answer in between: the misses are not in a row.
    expect(linesOf(s.gets(answered))).toEqual([]);
    expect(linesOf(s.gets(missed))).toEqual(['note missed']);
    expect(linesOf(s.gets(missed))).toEqual(['note missed', 'note removed']);
    expect([s.state.registrations, s.state.index]).toEqual([null, { byHolder: null, byKey: null }]);
  });

  test('ignores a check that was sent before the node registered again', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a');
    s.registers(2, 'a', 'b');
    const tag = { kind: 'check', node: 2, registration: 1, operation: null, reported: false } as const;
    expect(linesOf(s.gets({ kind: 'failure', to: 2, reason: 'refused', tag }))).toEqual([]);
    expect(s.state.strikes).toBeNull();
  });

  test('completes an evaluation when all its checks have ended', () => {
    const s = supernodeAt('described');
    s.registers(2, 'a');
    s.registers(3);
    expect(linesOf(s.gets({ kind: 'operation', id: 9, operation: { kind: 'evaluate' } }))).toEqual([
      'request health of 2',
      'request health of 3',
    ]);
    const check = (node: number) =>
      ({ kind: 'check', node, registration: node - 1, operation: 9, reported: false }) as const;
    expect(linesOf(s.gets({ kind: 'reply', from: 2, message: { kind: 'healthy' }, tag: check(2) }))).toEqual([]);
    expect(linesOf(s.gets({ kind: 'failure', to: 3, reason: 'timeout', tag: check(3) }))).toEqual([
      'note missed',
      'complete 9 {"kind":"aliveNodes","nodes":[2,3]}',
    ]);
    expect(s.state.evaluations).toEqual([]);
  });

  test('counts a failed check at the next evaluation if the setting says so', () => {
    const s = supernodeAt('described', {}, { missCounted: 'atNextEvaluation', strikes: 1 });
    s.registers(2, 'a');
    const tag = { kind: 'check', node: 2, registration: 1, operation: null, reported: false } as const;
    expect(linesOf(s.gets({ kind: 'failure', to: 2, reason: 'timeout', tag }))).toEqual([]);
    expect(linesOf(s.gets({ kind: 'timer', timer: { kind: 'evaluate' } }))).toEqual([
      'note missed',
      'note removed',
      'setTimer evaluate 0',
    ]);
  });

  test('hardened: does not know a node that is not registered', () => {
    expect(linesOf(supernodeAt('hardened').isAsked(7, 3, 'a'))).toEqual(['reply 7 {"kind":"unknownNode"}']);
  });

  test('hardened: checks a node at once when its location was reported, but only once', () => {
    const s = supernodeAt('hardened');
    const location = 'http://host-2:8000/files/a';
    const resources = [{ key: a, location }];
    s.gets({ kind: 'request', from: 2, id: 1, message: { kind: 'register', name: 'node-1', version: 1, resources } });
    const report = { kind: 'request', from: 3, id: 5, message: { kind: 'report', location } } as const;
    expect(linesOf(s.gets(report))).toEqual(['reply 5 {"kind":"reportTaken"}', 'request health of 2']);
    expect(linesOf(s.gets(report))).toEqual(['reply 5 {"kind":"reportTaken"}']);
  });

  test('hardened: ignores an older registration that arrives late', () => {
    const s = supernodeAt('hardened');
    const registration = (version: number, location: string) =>
      ({
        kind: 'request',
        from: 2,
        id: version,
        message: { kind: 'register', name: 'node-1', version, resources: [{ key: a, location }] },
      }) as const;
    s.gets(registration(5, 'http://host-2:8000/files/new'));
    const before = s.state;
    expect(linesOf(s.gets(registration(4, 'http://host-2:8000/files/old')))).toEqual(['reply 4 {"kind":"registered"}']);
    expect(s.state).toBe(before);
  });
});

const reasonsOf = (effects: readonly Effect<SupernodeTypes>[]) =>
  effects.map(({ kind, value }) => (kind === 'complete' ? (value as { reason?: string }).reason : kind));

test('a supernode refuses what only a node can do', () => {
  const operation = { kind: 'list' } as const;
  expect(reasonsOf(supernodeAt('described').gets({ kind: 'operation', id: 1, operation }))).toEqual([
    'only a node can do that',
  ]);
});

// A supernode's index, led by random inputs, against a plain map of who registered what last and how often it was missed.

const NAMES = ['a', 'b', 'c', 'd'];
const node = fc.integer({ min: 2, max: 5 });
const input = fc.oneof(
  fc.record({ kind: fc.constant('registers' as const), node, names: fc.subarray(NAMES) }),
  fc.record({ kind: fc.constant('misses' as const), node }),
  fc.record({ kind: fc.constant('answers' as const), node }),
  fc.record({ kind: fc.constant('left' as const), node }),
);

property.prop([fc.array(input, { maxLength: 60 }), fc.integer({ min: 1, max: 3 })])(
  'the index is what a map says',
  (inputs, strikes) => {
    const s = supernodeAt('hardened', {}, { strikes });
    const model = new Map<number, { names: readonly string[]; misses: number }>();
    for (const one of inputs) {
      const registration = get(s.state.registrations, one.node)?.number ?? -1;
      const tag = { kind: 'check', node: one.node, registration, operation: null, reported: false } as const;
      const known = model.get(one.node);
      switch (one.kind) {
        case 'registers':
          s.registers(one.node, ...one.names);
          model.set(one.node, { names: one.names, misses: 0 });
          break;
        case 'misses':
          s.gets({ kind: 'failure', to: one.node, reason: 'timeout', tag });
          if (known !== undefined) known.misses += 1;
          if (known?.misses === strikes) model.delete(one.node);
          break;
        case 'answers':
          s.gets({ kind: 'reply', from: one.node, message: { kind: 'healthy' }, tag });
          if (known !== undefined) known.misses = 0;
          break;
        case 'left':
          s.gets({ kind: 'reply', from: one.node, message: { kind: 'registeredElsewhere' }, tag });
          model.delete(one.node);
      }
      expect(addressesIn(s.state.registrations)).toEqual([...model.keys()].sort());
      for (const name of NAMES) {
        const holders = holdersOf(s.state.index, idFor(name)).map((held) => held.holder);
        const wanted = [...model].filter(([, { names }]) => names.includes(name)).map(([one]) => one);
        expect(holders.toSorted()).toEqual(wanted.toSorted());
      }
      for (const [address, { misses }] of model) expect(get(s.state.strikes, address) ?? 0).toBe(misses);
    }
  },
);
