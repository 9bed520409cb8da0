/** The judge follows every message of a large run. So it reads only what has changed, and copies nothing else. */
import { expect, test } from 'vitest';
import { holdersByIndex, moveHolder } from '../../protocols/gossip/judge/ground-truth.ts';
import { watched } from '../support/protocols/news/watched.ts';
import { Village } from './village.ts';

const knowing = () => new Village().publish(0).publish(1).tell(0, 2).suspect(2, 0);

test('a new entry does not make the judge read the old ones', () => {
  const village = knowing();
  const [old] = village.stateOf(2).store;
  const entry = watched(old);
  village.world.patch('n2', { store: [entry.value] });
  village.patch(2, { store: [entry.value, { ...old, origin: 1, metadata: village.stateOf(1).own }] });
  expect([holdersByIndex(village.truthOf(1)), entry.reads]).toEqual([[1], []]);
});

test('a new version of a peer does not make the judge read its store or its suspicions', () => {
  const village = knowing();
  const [store, suspects] = [watched(village.stateOf(2).store), watched(village.stateOf(2).suspects)];
  village.world.patch('n2', { store: store.value, suspects: suspects.value });
  expect(village.publish(2).truthOf(2).made.length).toBe(1);
  expect([store.reads, suspects.reads]).toEqual([[], []]);
});

test('a copy of the version that a peer has changes nothing in the spread', () => {
  const village = knowing();
  const { origins } = village.judged;
  expect(village.store(2, { ...village.held(2, 0) }).judged.origins).toBe(origins);
  const truth = village.truthOf(0);
  expect(moveHolder(truth, { from: 0, to: 0, nowUs: 5, live: 3, startedAtUs: 0, known: -1 })).toBe(truth);
});

test('the properties list the origins once for all of them', () => {
  const village = knowing();
  const origins = watched(village.judged.origins!);
  village.judged = { ...village.judged, origins: origins.value };
  expect(village.check('all up to date')?.processes).toEqual([1, 0]);
  const reads = origins.reads.length;
  expect([village.check('convergence'), village.check('no zombie')]).toEqual([null, null]);
  expect([reads > 0, origins.reads.length]).toEqual([true, reads]);
});
