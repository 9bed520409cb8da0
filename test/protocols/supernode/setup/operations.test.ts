import { expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { hashContent } from '../../../../protocols/supernode/resources.ts';
import { type Random, SECOND } from '../../../../sim/index.ts';
import { momentOf } from '../../../support/protocols/scenarios.ts';
import { idFor, sought } from '../runs.ts';

/** The catalogue has a, b and c. Node 3 gets files that have other contents than their names give. */
const FILES = `duration: 5s, config: { wanted: [c] }, participants: { ana: { files: [a, b] }, eva: {} }, script: [
  { at: 1s, addResource: { node: eva, resource: c, content: other } },
  { at: 1s, addResource: { node: eva, resource: first, content: one } },
  { at: 1s, addResource: { node: eva, resource: new, content: mine } }]`;
const NO_FILES = 'duration: 5s, participants: { ana: {} }';
const LAST = { pick: (all: readonly unknown[]) => all.at(-1) } as unknown as Random;
const UNKNOWN = 'f'.repeat(64);

/** @param draws the indexes that the workload draws; the last one repeats. */
function made(scenario: string, name: string, args: Record<string, unknown>, draws = [0], issuer = 2) {
  const { world, judged } = momentOf(supernode, scenario, 2 * SECOND);
  let drawn = 0;
  const index = () => draws[Math.min(drawn++, draws.length - 1)];
  return supernode.operations[name].make(args, { world, judged, issuer, random: LAST, index });
}

test.each([
  ['a name of the catalogue, even if a node has another content under it', { resource: 'c' }, sought('c')],
  ['a name that a node has added', { resource: 'new' }, { id: hashContent('mine'), name: 'new' }],
  ['a name that no node has', { resource: 'never' }, sought('never')],
  ['an id in the place of the name', { resource: idFor('b') }, sought('b')],
  ['an id, which comes before the name', { resource: 'a', id: idFor('b') }, sought('b')],
  ['an unknown id', { id: UNKNOWN }, { id: UNKNOWN, name: 'ffffffff' }],
  ['a drawn file', {}, sought('b')],
])('a search for %s', (_title, args, file) => {
  expect(made(FILES, 'find', args, [1])).toEqual({ kind: 'find', ...file });
});

test.each([
  [{ resources: ['b', 'a', idFor('b')] }, [0], ['b', 'a']],
  [{}, [2, 2, 1, 0], ['c', 'b']],
  [{ howMany: 1 }, [2, 1], ['c']],
])('a search for many with %j asks for each file once', (args, draws, names) => {
  expect(made(FILES, 'searchMany', args, draws, 0)).toEqual({ kind: 'searchMany', files: names.map(sought) });
});

test.each([
  [{ resource: 'x', content: 'mine' }, 'x', 'mine'],
  [{ resource: 'x' }, 'x', 'content of x'],
  // A file of the catalogue keeps its id.
  [{ content: 'mine' }, 'c', 'content of c'],
])('an addition with %j', (args, name, content) => {
  expect(made(FILES, 'addResource', args, [0, 1, 2])).toEqual({ kind: 'addResource', file: { name, content } });
});

test('an addition is skipped if the draws find only files that the node has', () => {
  expect(made(FILES, 'addResource', {})).toBeNull();
});

test('a removal takes the named file, or draws one of the node', () => {
  expect(made(FILES, 'removeResource', { resource: 'x' })).toEqual({ kind: 'removeResource', name: 'x' });
  expect(made(FILES, 'removeResource', {})).toEqual({ kind: 'removeResource', name: 'b' });
});

test.each(['find', 'findMany', 'addResource', 'removeResource'])('%s is skipped if there are no files', (name) => {
  expect(made(NO_FILES, name, {})).toBeNull();
});

test('a supernode has no files to draw from', () => {
  expect(() => made(FILES, 'removeResource', {}, [0], 0)).toThrow('only a node has resources');
});
