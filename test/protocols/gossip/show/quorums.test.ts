// The picture of quorums: the first W peers write, and the last R peers read.

import { expect, test } from 'vitest';
import { plainText } from '../../../../player/wording/rich-text.ts';
import { at, openScenario } from '../../../support/ui/open-scenario.ts';

const range = (from: number, to: number) => Array.from({ length: Math.max(0, to - from) }, (_, i) => from + i);

function readAfterWrite(n: number, r: number, w: number, more = '') {
  const run = openScenario(`system: gossip
nodes: ${n}
duration: 4s
config: { strategy: none, quorums: consecutive, publishers: 1, updates: once }
script:
  - { at: 1s, publish: { node: n0, quorum: ${w} } }
  - { at: 2s, filesOf: { node: n${n - r}, peer: n0, quorum: ${r} } }
${more}`);
  run.press(...at('4s'));
  return run.view();
}

test.each([
  [12, 3, 10],
  [12, 7, 6],
  [12, 1, 12],
  [12, 6, 6],
  [5, 5, 1],
  [3, 1, 1],
])('with N = %i, R = %i and W = %i, the sets share R + W − N peers, and only then is the read fresh', (n, r, w) => {
  const { scene, followed } = readAfterWrite(n, r, w);
  expect(scene.sets.map(({ members }) => members.toSorted((a, b) => a - b))).toEqual([range(0, w), range(n - r, n)]);
  expect(scene.marks.filter(({ word }) => word === 'overlap').map(({ process }) => process)).toEqual(range(n - r, w));
  expect(followed.judgement.verdict === 'fresh').toBe(r + w > n);
  expect(plainText(scene.detail).includes('always overlap')).toBe(r + w > n);
  expect(plainText(scene.detail).includes('two write sets')).toBe(w <= n / 2);
});

test('a crashed peer is replaced in the read set', () => {
  const { scene } = readAfterWrite(5, 2, 3, '  - { at: 1500ms, crash: n4 }\nnetwork: { latency: 10ms }\n');
  expect(scene.sets[1].members).toHaveLength(2);
  expect(scene.sets[1].members).not.toContain(4);
});

test.each([1, 70])('the rule uses the configured W, although the write reached more peers (%i reads)', (count) => {
  const reads = Array(count).fill('{ at: 19s, filesOf: { node: n4, peer: n0, quorum: 2 } }');
  const run = openScenario(`{ system: gossip, nodes: 5, duration: 30s, config: { strategy: none },
    network: { requests: { transport: udp } }, faults: { at: 0.5s, dropMessage: { message: write } },
    script: [{ at: 1s, publish: { node: n0, quorum: 2 } }, ${reads}] }`);
  run.press(...at('25s'));
  const { sets, facts, detail } = run.view().scene;
  expect(sets[0].members.length).toBeGreaterThan(3);
  expect(facts.map(plainText)).toContain('W = 2');
  expect(plainText(detail)).not.toContain('always overlap');
});

test('a write that has asked further peers keeps its W, and names the silent one', () => {
  const run = openScenario(`{ system: gossip, nodes: 5, duration: 30s, config: { strategy: none, quorums: consecutive },
    script: { at: 1s, publish: { node: n0, quorum: 2 } }, faults: { at: 0.5s, pause: n1 } }`);
  run.press(...at('12s'));
  expect(run.screen()).toMatch(/W = 2.*n1 \(no response\)/s);
});
