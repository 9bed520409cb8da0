/** The verdicts, at the exact moments where they change. */

import { describe, expect, test } from 'vitest';
import type { SuperpeerOperation } from '../../../../protocols/superpeer/types.ts';
import { MILLISECOND as MS, SECOND } from '../../../../sim/index.ts';
import { ANA, ASLEEP, moment, RESTART } from './fixture.ts';

const CORRECT = { verdict: 'correct' };
const INDEXED = { kind: 'indexed' } as const;

describe('"not found"', () => {
  const nothing = [
    { kind: 'search', name: 'a' },
    { kind: 'notFound', incomplete: false },
  ] as const;

  test('is a false negative from the moment at which an index has the file', () => {
    const { rate } = moment(SECOND);
    expect(rate(...nothing, 150 * MS - 1).verdict).toBe('unregistered');
    expect(rate(...nothing, 150 * MS)).toEqual({
      verdict: 'false negative',
      why: 'a was not found, but zoe had it all the time',
    });
  });

  test('is right if the peer has unregistered, although it still runs', () => {
    expect(moment(1_150 * MS, '{ at: 1s, leave: zoe }').rate(...nothing)).toEqual(CORRECT);
  });
});

describe('a list of resources', () => {
  const list = (names: readonly string[], superpeer = 0) =>
    [
      { kind: 'listResources' },
      { kind: 'resources', superpeer, entries: names.map((name) => ({ name, peers: [] })) },
    ] as const;

  test('must have all that its peers had registered when the question was asked', () => {
    const { rate } = moment(SECOND);
    expect(rate(...list(['a', 'b', 'z']))).toEqual(CORRECT);
    expect(rate(...list(['b']), 150 * MS - 1)).toEqual(CORRECT);
    expect(rate(...list(['b']), 150 * MS)).toEqual({
      verdict: 'false negative',
      why: 'its peers had a, z all the time',
    });
  });

  test('may leave out a peer that did not yet know of its registration then', () => {
    expect(moment(SECOND).rate(...list([]), 150 * MS, moment(150 * MS).judged)).toEqual(CORRECT);
  });

  test('may leave out a dead peer, even if a peer of another superpeer has its file', () => {
    const script = '{ at: 1s, addResource: { node: eva, resource: b } }, { at: 2s, crash: ana }';
    expect(moment(3 * SECOND, script).rate(...list(['a', 'z']))).toEqual(CORRECT);
  });

  test('is stale with a file that only dead peers have', () => {
    const script = '{ at: 1s, addResource: { node: ana, resource: a } }, { at: 2s, crash: zoe }';
    const why = 'none of its live peers has z';
    expect(moment(3 * SECOND, script).rate(...list(['a', 'b', 'z']))).toEqual({ verdict: 'stale', why });
  });

  test('of a superpeer that has restarted has forgotten its peers', () => {
    const why = 'its peers had a, b, z all the time';
    expect(moment(2 * SECOND, `${ASLEEP}, ${RESTART}`).rate(...list([]))).toEqual({ verdict: 'forgotten', why });
  });

  test('must come from a superpeer', () => {
    expect(moment(SECOND).rate(...list([], ANA))).toEqual({ verdict: 'wrong', why: 'no superpeer answered' });
  });
});

describe('a change that the index does not have yet', () => {
  const SWAP = '{ at: 1s, changeResource: { node: zoe, resource: a, into: new } }';
  const lost = (name: string) => ({ verdict: 'lost', why: `a live superpeer does not know that zoe changed ${name}` });

  test.each<[SuperpeerOperation, object]>([
    [{ kind: 'removeResource', name: 'a' }, lost('a')],
    [{ kind: 'addResource', name: 'new' }, lost('new')],
    [{ kind: 'changeResource', from: 'a', to: 'new' }, lost('a')],
    [{ kind: 'changeResource', from: 'other', to: 'new' }, lost('new')],
    // The peer has changed this again since.
    [{ kind: 'addResource', name: 'a' }, CORRECT],
    // This changes nothing.
    [{ kind: 'changeResource', from: 'a', to: 'a' }, CORRECT],
  ])('%j', (operation, judgement) => {
    expect(moment(1_150 * MS - 1, SWAP).rate(operation, INDEXED)).toEqual(judgement);
    expect(moment(1_150 * MS, SWAP).rate(operation, INDEXED)).toEqual(CORRECT);
  });

  test.each<[SuperpeerOperation, string]>([
    [{ kind: 'addResource', name: 'other' }, 'lost'],
    [{ kind: 'removeResource', name: 'z' }, 'lost'],
    [{ kind: 'search', name: 'a' }, 'wrong'],
  ])('%j, which the peer has never made, is %s', (operation, verdict) => {
    expect(moment(1_150 * MS, SWAP).rate(operation, INDEXED).verdict).toBe(verdict);
  });

  test('is lost if no live superpeer has the peer', () => {
    const why = 'no live superpeer has registered zoe';
    expect(moment(SECOND, RESTART).rate({ kind: 'addResource', name: 'a' }, INDEXED)).toEqual({ verdict: 'lost', why });
  });
});

test.each([
  [[1, 0], '', 'redundancy: 2', null],
  [[0], '', 'redundancy: 2', 'superpeer-1, superpeer-2 have'],
  [[0, 2], '', 'redundancy: 2', 'superpeer-1, superpeer-2 have'],
  [[0, 1], '', '', 'superpeer-1 has'],
  [[0], RESTART, '', 'no live superpeer has'],
  [[], RESTART, '', null],
])('a peer names %j as its superpeers, with the script "%s" and "%s"', (superpeers, script, config, who) => {
  const judgement = moment(SECOND, script, config).rate({ kind: 'whichSuperpeer' }, { kind: 'home', superpeers });
  expect(judgement).toEqual(who === null ? CORRECT : { verdict: 'stale', why: `${who} registered it` });
});

test('a list of superpeers is stale with each one that it is wrong about', () => {
  const rate = (active: number[], silent: number[]) =>
    moment(SECOND, RESTART).rate({ kind: 'listSuperpeers' }, { kind: 'superpeers', active, silent });
  expect([rate([1], [0]), rate([0], [1])]).toEqual([
    CORRECT,
    { verdict: 'stale', why: 'wrong about superpeer-1, superpeer-2' },
  ]);
});

test('an operation without an outcome has failed', () => {
  expect(moment(0).rate({ kind: 'listResources' }, null)).toEqual({ verdict: 'failed', why: 'there is no outcome' });
});
