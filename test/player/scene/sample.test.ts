import { expect, test } from 'vitest';
import { limitLinks, limitNodes, sampleProcesses } from '../../../player/scene/sample.ts';
import { times } from '../fixtures.ts';

const SERVERS = [70_001, 70_002];
const sampleOf = (size: number, named: readonly number[] = []) => {
  const process = (address: number) => ({ address, role: SERVERS.includes(address) ? 'server' : 'client' });
  return sampleProcesses({ size, process }, size, named);
};
const addressesOf = (size: number, named?: readonly number[]) => sampleOf(size, named).map(({ address }) => address);

test('a thousand nodes need no sample', () => {
  expect(sampleOf(1024)).toBeUndefined();
});

test('a sample is small, and has the named nodes and the rare roles', () => {
  const sample = addressesOf(100_000, [54_321]);
  expect(sample.length).toBeLessThan(1000);
  expect(sample).toEqual(expect.arrayContaining([...SERVERS, 54_321]));
});

test.each([2, 3, 4, 5])('clients that take turns among %i servers are sampled evenly', (servers) => {
  const sample = addressesOf(100_000);
  for (const share of times(servers, (i) => sample.filter((address) => address % servers === i).length / sample.length))
    expect(share).toBeCloseTo(1 / servers, 1);
});

test('a sample hardly changes when nodes join', () => {
  const later = addressesOf(10_100);
  expect(addressesOf(10_000).filter((address) => !later.includes(address)).length).toBeLessThan(10);
});

const path = {
  marks: times(10_000, (process) => ({ process, at: 0, isNamed: process === 9000 })),
  links: times(9999, (from) => ({ from, to: from + 1, kind: 'normal' })),
};

test.each(['circle', 'graph'])('a %s of all nodes is cut, and keeps its named ones', (form) => {
  const { marks, links } = limitNodes({ ...path, form }, sampleOf(10_000, [8000]), new Set([8000]));
  const kept = new Set(marks.map(({ process }) => process));
  expect(kept.size).toBeLessThan(3000);
  expect([kept.has(8000), kept.has(9000)]).toEqual([true, true]);
  expect(links).toEqual(path.links.filter(({ from, to }) => kept.has(from) && kept.has(to)));
  if (form === 'graph') expect(links.length).toBeGreaterThan(0.9 * kept.size);
});

test('of too many links, those of the selected node stay, and a fact says so', () => {
  const { links, facts } = limitLinks({ ...path, form: 'graph' }, 77);
  expect(links.length).toBeLessThan(5000);
  expect(links.filter(({ from, to }) => from === 77 || to === 77)).toHaveLength(2);
  expect(String(facts)).toMatch(/of 9,?999 links/);
});
