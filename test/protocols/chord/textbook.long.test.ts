// Tables and routes of small rings against the textbooks' definitions, which are written out here.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { chord } from '../../../protocols/chord/index.ts';
import type { JudgeState } from '../../../protocols/chord/judge/state.ts';
import type { SceneTable } from '../../../sim/protocol.ts';
import { Ring } from './ring.ts';

const upTo = (count: number) => Array.from({ length: count }, (_, i) => i);

/** A ring on paper. */
function defineRing(bits: number, nodes: readonly number[]) {
  const size = 2 ** bits;
  const succ = (id: number): number => (nodes.includes(id % size) ? id % size : succ(id + 1));
  const starts = (p: number) => upTo(bits).map((i) => (p + 2 ** i) % size);
  const table = (p: number) => starts(p).map(succ);
  const ahead = (p: number, id: number) => ((id - p + size - 1) % size) + 1;

  /** Each step is a node, and the row that it uses. The last one is the owner. */
  function route(p: number, key: number, rule: 'van Steen' | 'paper' | 'successors'): (readonly [number, number?])[] {
    const fingers = table(p);
    if (rule === 'van Steen' && succ(key) === p) return [[p]];
    if (ahead(p, key) <= ahead(p, fingers[0])) return fingers[0] === p ? [[p]] : [[p, 1], [fingers[0]]];
    // Van Steen and Tanenbaum: FT[j] ≤ k < FT[j + 1]. The paper: the highest finger in (p, k).
    const limit = ahead(p, key) - Number(rule === 'paper');
    const j = rule === 'successors' ? 0 : fingers.findLastIndex((finger) => ahead(p, finger) <= limit);
    return [[p, j + 1], ...route(fingers[j], key, rule)];
  }
  return { starts, table, route };
}

const smallRings = fc.integer({ min: 3, max: 6 }).chain((bits) => {
  const id = fc.integer({ min: 0, max: 2 ** bits - 1 });
  return fc.record({
    bits: fc.constant(bits),
    nodes: fc.uniqueArray(id, { minLength: 1, maxLength: 8, size: 'max' }),
    ids: fc.array(id, { minLength: 4, maxLength: 4 }),
  });
});

/** The tables in the picture, by node, while it follows the last operation. */
function drawTables(ring: Ring): ReadonlyMap<number, SceneTable['rows']> {
  const { world, judged } = ring.simulation;
  const focus = { selected: null, isHeld: false, arrows: [], answers: [], named: new Set<number>(), shown: [] };
  const { tables = [] } = chord.scene?.(world, judged as JudgeState, { ...focus, followed: ring.last ?? null }) ?? {};
  return new Map(tables.map(({ process, rows }) => [world.process(process).boot.me.id, rows]));
}

test('the picture has the table of the definition for each node', async () => {
  await fc.assert(
    fc.property(smallRings, ({ bits, nodes }) => {
      const book = defineRing(bits, nodes);
      const tables = drawTables(Ring.manual('paper', bits, nodes));
      for (const p of nodes) {
        const rows = upTo(bits).map((i) => ({ cells: [i + 1, book.starts(p)[i], book.table(p)[i]].map(String) }));
        expect(tables.get(p)).toEqual(rows);
      }
    }),
    { numRuns: 40 },
  );
});

describe.each(['iterative', 'recursive'])('%s lookups have the route, the hops and the rows of', (routing) => {
  test.each([
    ['van Steen', { routeBy: 'fingers', resolve: 'owner' }],
    ['paper', { routeBy: 'fingers' }],
    ['successors', { routeBy: 'successor' }],
  ] as const)('the rule "%s"', async (rule, settings) => {
    await fc.assert(
      fc.property(smallRings, ({ bits, nodes, ids }) => {
        const ring = Ring.manual('paper', bits, nodes, { routing, ...settings });
        // The conventions differ most for keys that are nodes.
        for (const key of [...ids, ...nodes.slice(0, 3)]) {
          const steps = defineRing(bits, nodes).route(nodes[0], key, rule);
          const { judgement } = ring.at(nodes[0], 'lookup', { key, expect: steps.map(([p]) => p) }).last;
          const hops = Math.max(0, steps.length - (rule === 'van Steen' ? 1 : 2));
          expect(judgement).toMatchObject({ verdict: 'correct', measures: { 'path length': hops } });
          const used = [...drawTables(ring)].flatMap(([p, rows]) =>
            rows.flatMap(({ isUsed }, i) => (isUsed ? [[p, i + 1]] : [])),
          );
          expect(used.sort()).toEqual(steps.slice(0, -1).sort());
        }
      }),
      { numRuns: 20 },
    );
  });
});

test('a join or a crash changes the rows in which the tables of the definition differ', async () => {
  await fc.assert(
    fc.property(smallRings, ({ bits, nodes, ids: [id] }) => {
      fc.pre(nodes.length >= 3);
      const after = nodes.includes(id) ? nodes.filter((p) => p !== id) : [...nodes, id];
      const [old, book] = [defineRing(bits, nodes), defineRing(bits, after)];
      const stay = nodes.filter((p) => p !== id);
      const changed = (p: number) => upTo(bits).filter((i) => old.table(p)[i] !== book.table(p)[i]);
      const ring = new Ring({ settings: { idBits: bits, ids: nodes, stabilize: '1s', fixFingers: '1s' } });
      if (nodes.includes(id)) ring.fail(id);
      else ring.join(id);
      ring.simulation.runUntil(ring.simulation.nowUs + 16_000_000);

      const rows = Object.fromEntries(stay.map((p) => [p, changed(p).map((i) => i + 1)]));
      expect(ring.at(stay[0], 'fingerChanges', { expect: rows }).last.judgement).toEqual({ verdict: 'correct' });
      const tables = drawTables(ring);
      for (const p of stay) {
        const marked = tables.get(p)?.flatMap(({ state, note }, i) => (state === undefined ? [] : [[i, state, note]]));
        expect(marked).toEqual(changed(p).map((i) => [i, 'changed', [[`was ${old.table(p)[i]}`, 'right']]]));
      }
    }),
    { numRuns: 10 },
  );
});

describe.each(['iterative', 'recursive'])("with van Steen and Tanenbaum's %s routing", (routing) => {
  const NODES = [1, 4, 9, 11, 14, 18, 20, 21, 28];
  const settings = { routing, routeBy: 'fingers', resolve: 'owner' };

  test('the successor list still leads round a dead successor', () => {
    const ring = Ring.manual('paper', 5, NODES, settings);
    ring.fail(11);
    ring.at(9, 'update').at(9, 'lookup', { key: 12 });
    expect(ring.last).toMatchObject({ outcome: { owner: { id: 14 } }, judgement: { verdict: 'correct' } });
  });

  test.each([1, 18, 26, 28])('a file with key %i is stored with its replicas, and found', (key) => {
    const ring = Ring.manual('paper', 5, NODES, settings).at(1, 'upload', { file: 'a', key });
    expect(ring.violation('keys in place')).toBeNull();
    expect(NODES.map((node) => ring.at(node, 'download', { file: 'a', key }).last.outcome?.kind)).toEqual(
      NODES.map(() => 'fetched'),
    );
  });

  test('a peer that returns does not find itself', () => {
    const ring = Ring.manual('paper', 5, NODES, settings);
    ring.fail(18);
    // Node 11 still has 18 as a finger.
    ring.at(14, 'update').do({ kind: 'join', arguments: { name: 18, via: 11 }, count: 1 });
    expect(ring.list(18)[0]).toBe(20);
  });
});

test('a ring that is too large for all tables has those on the route', () => {
  const nodes = upTo(32).map((i) => 8 * i);
  const ring = Ring.manual('paper', 8, nodes, { routeBy: 'fingers' }).at(0, 'lookup', { key: 100 });
  expect([...drawTables(ring).keys()]).toEqual([0, 64, 96]);
});

test.each([
  [{}, 'through 21 (1 hop, owner not counted)'],
  [{ routeBy: 'fingers' }, 'through 18, 20, 21 (3 hops, owner not counted)'],
  [{ routeBy: 'fingers', resolve: 'owner' }, 'through 18, 20, 21, 28 (4 hops, owner counted)'],
  [{ routeBy: 'successor', resolve: 'owner', paths: false }, '8 hops, owner counted'],
])('with %j, a route says how it counts: %s', (settings, text) => {
  const ring = Ring.manual('paper', 5, [1, 4, 9, 11, 14, 18, 20, 21, 28], settings);
  expect(ring.at(1, 'lookup', { key: 26 }).outcome).toBe(`successor(26) = 28, ${text}`);
});

test('the 8-bit ring of a public quiz has its published table', () => {
  const ring = Ring.manual('paper', 8, [45, 32, 132, 234, 99, 199]);
  expect(ring.at(45, 'fingerTable', { expect: [99, 99, 99, 99, 99, 99, 132, 199] }).verdict).toBe('correct');
});

test.each([
  ['lookup', { key: 2, expect: [1, 6] }, 'expected [1, 6], the result was [1, 4]'],
  ['fingerTable', { expect: [4, 4, 4] }, 'expected [4, 4, 4], the result was [4, 4, 6]'],
  ['fingerChanges', { expect: { 4: [2, 1] } }, 'expected {4: [1, 2]}, the result was {}'],
])('a %s that differs from its `expect` says how', (operation, args, why) => {
  const { judgement } = Ring.manual('paper', 3, [1, 4, 6]).at(1, operation, args).last;
  expect(judgement).toMatchObject({ verdict: 'unexpected', why });
});
