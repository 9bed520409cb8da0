/** The verdicts, at the exact moments where they change. */

import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { findLocation, isServing, servesNow } from '../../../../protocols/supernode/judge/ground-truth.ts';
import { MILLISECOND as MS, SECOND } from '../../../../sim/index.ts';
import { idFor, sought } from '../runs.ts';
import { at, EVA, find, found, moment, ZOE } from './fixture.ts';

const CORRECT = { verdict: 'correct' };

describe('a list of live nodes that is empty', () => {
  const none = [{ kind: 'alive' }, { kind: 'aliveNodes', nodes: [] }] as const;

  test('is wrong about the nodes that were registered when the question was asked', () => {
    const { rate } = moment(SECOND);
    const why = 'leaves out live, registered nodes: ana, zoe';
    expect(rate(0, ...none, 200 * MS - 1)).toEqual(CORRECT);
    expect(rate(0, ...none, 200 * MS)).toEqual({ verdict: 'false negative', why });
    expect(rate(EVA, ...none)).toEqual({ verdict: 'false negative', why: 'leaves out live, registered nodes: eva' });
  });

  test('and about those that were running, but never got registered', () => {
    const { rate } = moment(
      3 * SECOND,
      '{ at: 0s, crash: supernode-1 }, { at: 1s, crash: { nodes: ana, restart: after 1s } }',
    );
    const why = (names: string) => `leaves out live nodes that no supernode has registered: ${names}`;
    expect(rate(0, ...none, 2 * SECOND - 1)).toEqual({ verdict: 'unregistered', why: why('zoe') });
    expect(rate(0, ...none, 2 * SECOND)).toEqual({ verdict: 'unregistered', why: why('ana, zoe') });
  });
});

describe('a location', () => {
  test('is stale with the time since its node died, or without one if the node has only lost the file', () => {
    const { rate } = moment(
      3 * SECOND,
      '{ at: 1s, crash: eva }, { at: 1s, removeResource: { node: ana, resource: c } }',
    );
    expect(rate(ZOE, find('b'), found('eva', 'b'))).toEqual({
      verdict: 'stale',
      why: `${at('eva', 'b')} no longer serves b`,
      measures: { 'dead for': 2 * SECOND },
    });
    expect(rate(ZOE, find('c'), found('ana', 'c'))).toEqual({
      verdict: 'stale',
      why: `${at('ana', 'c')} no longer serves c`,
    });
  });

  test('serves a file only under its own name, at a node that exists', () => {
    const { world } = moment(SECOND, '{ at: 0s, join: { files: [a] } }');
    const locations = [
      at('zoe', 'a'),
      at('zoe', 'b'),
      at('guest-5', 'a'),
      at('guest-6', 'a'),
      'http://host-1:5000/files/a',
      'a',
    ];
    expect(locations.map((one) => servesNow(one, idFor('a'), world))).toEqual([true, false, true, false, false, false]);
    expect(locations.map((one) => findLocation(one, world)?.address)).toEqual([ZOE, ZOE, 5, undefined, 0, undefined]);
  });
});

test('of several findings the worst one counts', () => {
  const { rate } = moment(
    3 * SECOND,
    `{ at: 1s, crash: eva }, { at: 1s, crash: supernode-1 }, { at: 1s, addResource: { node: ana, resource: d } },
    { at: 1s, findMany: { node: zoe } }`,
  );
  const findings = [
    { id: idFor('a'), location: at('zoe', 'a') },
    { id: idFor('d'), location: null },
    { id: idFor('b'), location: at('eva', 'b') },
    { id: idFor('c'), location: null },
    { id: idFor('c'), location: at('zoe', 'a') },
  ];
  const verdicts = findings.map(
    (_, last) =>
      rate(ZOE, { kind: 'findMany', files: [] }, { kind: 'foundMany', findings: findings.slice(0, last + 1) }).verdict,
  );
  expect(verdicts).toEqual(['correct', 'unregistered', 'stale', 'false negative', 'wrong']);
});

describe('a change of the files', () => {
  const removal = [
    { kind: 'removeResource', name: 'a' },
    { kind: 'removed', ...sought('a') },
  ] as const;
  const remove = '{ at: 1s, removeResource: { node: zoe, resource: a } }';
  const copy = '{ at: 1s, addResource: { node: zoe, resource: copy, content: content of a } }';

  test('a removal is stale until the index has it', () => {
    const why = 'a live supernode still has it in its index for zoe';
    expect(moment(1_150 * MS - 1, remove).rate(ZOE, ...removal)).toEqual({ verdict: 'stale', why });
    expect(moment(1_150 * MS, remove).rate(ZOE, ...removal)).toEqual(CORRECT);
  });

  test('the index may keep the id if another file has the same content', () => {
    const other = '{ at: 1s, addResource: { node: zoe, resource: other } }';
    expect(moment(2 * SECOND, `${copy}, ${other}, ${remove}`).rate(ZOE, ...removal)).toEqual(CORRECT);
  });

  test('a file is served only by a live node, at the location that the index has', () => {
    const serves = (us: number, script: string, node = ZOE) => isServing(node, idFor('a'), moment(us, script).world);
    expect([serves(SECOND, ''), serves(SECOND, '', 0), serves(SECOND, '{ at: 1s, crash: zoe }')]).toEqual([
      true,
      false,
      false,
    ]);
    expect([serves(SECOND, `${copy}, ${remove}`), serves(2 * SECOND, `${copy}, ${remove}`)]).toEqual([false, true]);
  });
});

test('an operation without an outcome has failed', () => {
  expect(moment(0).rate(ZOE, find('a'), null)).toEqual({ verdict: 'failed', why: 'there is no outcome' });
});

test('a supernode has no list of its own files', () => {
  const why = 'this is not the list of resources of supernode-1';
  expect(moment(0).rate(0, { kind: 'list' }, { kind: 'listed', files: [] })).toEqual({ verdict: 'wrong', why });
});

describe('of two files with the same content,', () => {
  const copy = { name: 'copy', content: 'content of a' };
  const file = { id: idFor('a'), name: 'copy' };
  const add = "{ at: 1s, addResource: { node: zoe, resource: copy, content: 'content of a' } }";
  /** The moment when zoe has made the change at 2s, and her supernode has not heard of it. */
  const justAfter = (script: string) => moment(2 * SECOND + MS, script);

  test('an addition that is not in the index is lost', () => {
    const { rate } = justAfter(add.replace('1s', '2s'));
    expect(rate(ZOE, { kind: 'addResource', file: copy }, { kind: 'added', ...file }).verdict).toBe('lost');
  });

  test('a removal that is not in the index is stale', () => {
    const { world, judged } = justAfter(`${add}, { at: 2s, removeResource: { node: zoe, resource: copy } }`);
    const record = { ...world.pending()[0], outcome: { kind: 'removed', ...file } };
    expect(supernode.judge.verdict(judged, judged, record, world).verdict).toBe('stale');
  });

  test('a list with the name of the other file is wrong', () => {
    expect(justAfter('').rate(ZOE, { kind: 'list' }, { kind: 'listed', files: [file] }).verdict).toBe('wrong');
  });
});

test('a node that restarts with the earlier content of a file violates `files survive restarts`', () => {
  const script = `{ at: 1s, disk: { nodes: zoe, writes: lost } }, { at: 2s, removeResource: { node: zoe, resource: a } },
    { at: 3s, addResource: { node: zoe, resource: a, content: new } }, { at: 4s, crash: { nodes: zoe, restart: after 1s } }`;
  expect(moment(6 * SECOND, script).judged.lostWrite?.message).toBe('zoe restarted with other contents of a');
});

describe('a verdict names a file as the client does, also if the catalogue lacks it', () => {
  const ADD = '{ at: 1s, addResource: { node: ana, resource: rare } }';
  const REMOVE = '{ at: 2s, removeResource: { node: ana, resource: rare } }';
  const many = { kind: 'findMany', files: [sought('rare')] } as const;
  const none = { kind: 'foundMany', findings: [{ id: idFor('rare'), location: null }] } as const;

  test.each([
    [ADD, find('rare'), { kind: 'notFound' }, /^rare was not found/],
    [ADD, many, none, /^rare was not found/],
    ['{ at: 0s, crash: supernode-1 }', { ...find('c'), name: 'rare' }, { kind: 'notFound' }, /^rare was not found: /],
    [ADD, find('rare'), found('eva', 'b'), /never had rare$/],
    [`${ADD}, ${REMOVE}`, find('rare'), found('ana', 'rare'), /no longer serves rare$/],
  ])('after %s', (script, operation, outcome, why) => {
    expect(moment(3 * SECOND, script).rate(EVA, operation, outcome).why).toMatch(why);
  });
});
