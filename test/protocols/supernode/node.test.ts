import { describe, expect, test } from 'vitest';
import { defaultContent } from '../../../protocols/supernode/resources.ts';
import type { PendingSearch } from '../../../protocols/supernode/state.ts';
import type { SupernodeOperation, SupernodeTypes } from '../../../protocols/supernode/types.ts';
import type { Effect } from '../../../sim/index.ts';
import { idFor, linesOf, nodeAt } from '../../support/protocols/supernode/harness.ts';

const a = idFor('a');

describe('a node', () => {
  test('saves its files and registers when it starts', () => {
    const n = nodeAt('described');
    expect(linesOf(n.start)).toEqual(['save', 'request register of 0']);
    expect(linesOf(n.isRegistered())).toEqual([]);
    expect(n.state.registered).toBe(true);
  });

  test('finds its own files without asking its supernode', () => {
    const n = nodeAt('described');
    expect(linesOf(n.isAskedFor(1, 'own.txt'))).toEqual([
      'note answered',
      'complete 1 {"kind":"found","location":"http://host-2:8000/files/own.txt","via":"own"}',
    ]);
  });

  test('asks its supernode for other files, and answers with the first location', () => {
    const n = nodeAt('described');
    const [ask] = n.isAskedFor(1, 'own.txt', 'a');
    expect(linesOf([ask])).toEqual(['request search of 0']);
    expect(ask.value).toEqual({ kind: 'search', ids: [a], except: [] });
    const pending = (ask.tag as { readonly pending: PendingSearch }).pending;
    const answers = [
      { id: a, locations: ['http://host-3:8000/files/a', 'http://host-3:8001/files/a'], via: 'index' },
    ] as const;
    const tag = { kind: 'search', pending } as const;
    expect(linesOf(n.gets({ kind: 'reply', from: 0, message: { kind: 'searched', answers }, tag }))).toEqual([
      'note answered',
      'complete 1 {"kind":"foundMany","findings":[' +
        '{"id":"#own.txt","location":"http://host-2:8000/files/own.txt"},' +
        '{"id":"#a","location":"http://host-3:8000/files/a"}]}',
    ]);
  });

  test('hardened: tries the location first, reports a dead one, tries the next', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    const [ask] = n.isAskedFor(1, 'a');
    const answers = [
      { id: a, locations: ['http://host-3:8000/files/a', 'http://host-3:8001/files/a'], via: 'index' },
    ] as const;
    const [first] = n.gets({
      kind: 'reply',
      from: 0,
      message: { kind: 'searched', answers },
      tag: ask.tag as never,
    });
    expect(linesOf([first])).toEqual(['request fetch of 3']);
    const tried = n.gets({ kind: 'failure', to: 3, reason: 'refused', tag: first.tag as never });
    expect(linesOf(tried)).toEqual(['note deadLocation', 'request report of 0', 'request fetch of 4']);
    const content = 'content of a';
    const file = { kind: 'reply', from: 4, message: { kind: 'file', content }, tag: tried[2].tag as never } as const;
    expect(linesOf(n.gets(file))).toEqual([
      'note answered',
      'complete 1 {"kind":"found","location":"http://host-3:8001/files/a","via":"index"}',
    ]);
  });

  test('hardened: a location with another content fails, and when all have failed it asks again without them', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    const [ask] = n.isAskedFor(1, 'a');
    const answers = [{ id: a, locations: ['http://host-3:8000/files/a'], via: 'group' }] as const;
    const [first] = n.gets({ kind: 'reply', from: 0, message: { kind: 'searched', answers }, tag: ask.tag as never });
    const message = { kind: 'file', content: 'content of b' } as const;
    const again = n.gets({ kind: 'reply', from: 3, message, tag: first.tag as never });
    expect(linesOf(again)).toEqual(['note deadLocation', 'request report of 0', 'request search of 0']);
    expect(again[2].value).toEqual({ kind: 'search', ids: [a], except: ['http://host-3:8000/files/a'] });
    const none = [{ id: a, locations: [], via: 'group' }] as const;
    const last = {
      kind: 'reply',
      from: 0,
      message: { kind: 'searched', answers: none },
      tag: again[2].tag as never,
    } as const;
    expect(linesOf(n.gets(last))).toEqual(['note answered', 'complete 1 {"kind":"notFound"}']);
  });

  test('no fail-over: a supernode that is down is a failure', () => {
    const n = nodeAt('described');
    n.isRegistered();
    const [ask] = n.isAskedFor(1, 'a');
    expect(linesOf(n.gets({ kind: 'failure', to: 0, reason: 'refused', tag: ask.tag as never }))).toEqual([
      'note answered',
      'complete 1 {"kind":"failed","reason":"its supernode did not answer: refused"}',
    ]);
  });

  test('hardened: changes to the next supernode, registers, and continues the search', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    const [ask] = n.isAskedFor(1, 'a');
    expect(linesOf(n.gets({ kind: 'failure', to: 0, reason: 'refused', tag: ask.tag as never }))).toEqual([
      'request register of 1',
    ]);
    expect(linesOf(n.isRegistered(1))).toEqual([
      'cancelTimer register 0',
      'setTimer forgotten 0',
      'request search of 1',
    ]);
    expect(n.state.paused).toEqual([]);
  });

  test('hardened: registers again when its supernode does not know it, and continues the search', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    const [ask] = n.isAskedFor(1, 'a');
    const unknown = { kind: 'reply', from: 0, message: { kind: 'unknownNode' }, tag: ask.tag as never } as const;
    expect(linesOf(n.gets(unknown))).toEqual(['request register of 0']);
    expect(linesOf(n.isRegistered())).toContain('request search of 0');
  });

  test('hardened: registers again when it got no health check for too long', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    expect(linesOf(n.gets({ kind: 'timer', timer: { kind: 'forgotten' } }))).toEqual(['request register of 0']);
    expect(n.state.registered).toBe(false);
  });

  test('never has two registrations on their way', () => {
    const n = nodeAt('described');
    const add = (id: number, name: string) =>
      n.gets({ kind: 'operation', id, operation: { kind: 'addResource', file: { name, content: name } } });
    expect(linesOf(add(1, 'x'))).toEqual(['save']);
    expect(linesOf(add(2, 'y'))).toEqual(['save']);
    const effects = n.isRegistered();
    expect(linesOf(effects)).toEqual(['request register of 0']);
    expect((effects[0].value as { readonly resources: readonly unknown[] }).resources).toHaveLength(3);
    expect(linesOf(n.isRegistered()).map((text) => text.slice(0, 27))).toEqual([
      'complete 1 {"kind":"added",',
      'complete 2 {"kind":"added",',
    ]);
  });

  test('hardened: answers a supernode that it has left with "registered elsewhere"', () => {
    const n = nodeAt('hardened');
    n.isRegistered();
    const health = (from: number) => n.gets({ kind: 'request', from, id: 5, message: { kind: 'health' } });
    expect(linesOf(health(0))).toEqual(['reply 5 {"kind":"healthy"}', 'setTimer forgotten 0']);
    expect(linesOf(health(1))).toEqual(['reply 5 {"kind":"registeredElsewhere"}']);
  });
});

const sought = { id: idFor('a'), name: 'a' };
const reasonsOf = (effects: readonly Effect<SupernodeTypes>[]) =>
  effects.map(({ kind, value }) => (kind === 'complete' ? (value as { reason?: string }).reason : kind));

test.each<[SupernodeOperation, string]>([
  [{ kind: 'search', ...sought }, 'only a supernode can do that'],
  [{ kind: 'searchMany', files: [sought] }, 'only a supernode can do that'],
  [{ kind: 'evaluate' }, 'only a supernode can do that'],
  [{ kind: 'removeResource', name: 'a' }, 'it has no file a'],
  [
    { kind: 'addResource', file: { name: 'own.txt', content: defaultContent('own.txt') } },
    'it has a file own.txt already',
  ],
])('a node refuses %j', (operation, reason) => {
  expect(reasonsOf(nodeAt('described').gets({ kind: 'operation', id: 1, operation }))).toEqual([reason]);
});

test('a node says why its supernode did not tell it who is alive', () => {
  const tag = { kind: 'alive', operation: 1 } as const;
  const effects = nodeAt('described').gets({ kind: 'failure', to: 0, reason: 'timeout', tag });
  expect(reasonsOf(effects)).toEqual(['timeout']);
});
