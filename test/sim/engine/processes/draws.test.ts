/** Selectors against a plain model of sets, and in each place of a scenario that has them. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { indices, sumOf } from '../../../../sim/base/collections.ts';
import type { Engine } from '../../../../sim/engine/engine.ts';
import { resolve, resolveSides } from '../../../../sim/engine/processes/selection.ts';
import { Simulation } from '../../../../sim/index.ts';
import { Streams } from '../../../../sim/random/streams.ts';
import { zSelector } from '../../../../sim/scenario/language/units.ts';
import { listTargets } from '../../../../sim/tools/model-check/targets.ts';
import { loadText } from '../../../support/load-text.ts';

function run(lines: string, system = 'superpeer') {
  const simulation = new Simulation(loadText(`system: ${system}\nduration: 1m\n${lines}`).plan);
  simulation.runUntil(1);
  return (simulation as unknown as { engine: Engine }).engine;
}

const regions = (placement: string) =>
  `regions: { names: [ eu, us ], placement: { ${placement} }, latency: [ [ 1ms, 9ms ], [ 9ms, 1ms ] ] }`;

const engine = run(`config: { balancer: false }
participants: { hubs: { role: superpeer, count: 3 }, riders: { count: 5 }, sharers: { count: 4, host: lab } }
network: { ${regions("eu: [ hubs-1, '6-9' ], us: rest")} }
faults: { at: 0, crash: [ 4, 9 ] }`);

const SETS: Record<string, number[]> = {
  all: indices(12),
  superpeer: [0, 1, 2],
  riders: [3, 4, 5, 6, 7],
  lab: [8, 9, 10, 11],
  eu: [0, 6, 7, 8, 9],
  us: [1, 2, 3, 4, 5, 10, 11],
  '2-5': [2, 3, 4, 5],
  'riders-1': [3],
};
const minus = (set: number[], other: number[]) => set.filter((each) => !other.includes(each));
const liveIn = (name: string) => minus(SETS[name], [4, 9]);

function select(sides: readonly unknown[], seed = 1, { members } = engine): number[][] {
  const selectors = sides.map((side) => zSelector.parse(side));
  const found = resolveSides(selectors, members, new Streams(String(seed)).faults);
  return found.map(({ addresses }) => [...addresses].sort((a, b) => a - b));
}

const pools = fc.constantFrom(...Object.keys(SETS));
const names = pools.filter((name) => name !== 'all');

test('draws are live members of their sets, disjoint, and complete if there are enough; `rest` has the others', async () => {
  const draws = fc.array(fc.tuple(fc.integer({ min: 1, max: 3 }), pools), { minLength: 1, maxLength: 3 });
  await fc.assert(
    fc.property(names, draws, fc.nat(), (name, draws, seed) => {
      const candidates = draws.map(([, pool]) => minus(liveIn(pool), SETS[name]));
      fc.pre(candidates.every(({ length }) => length > 0));
      const [named, rest, ...drawn] = select([name, 'rest', ...draws.map(([n, pool]) => `any ${n} of ${pool}`)], seed);
      expect(named).toEqual(SETS[name]);
      expect([...named, ...rest, ...drawn.flat()].sort((a, b) => a - b)).toEqual(SETS.all);
      for (const [i, [count]] of draws.entries()) {
        expect(minus(drawn[i], candidates[i])).toEqual([]);
        expect(drawn[i].length).toBeLessThanOrEqual(count);
      }
      // By Hall's theorem, the only shortage is that of the subset of draws that lacks most candidates.
      const subsets = indices(8).map((bits) => indices(draws.length).filter((i) => (bits >> i) & 1));
      const demand = (subset: number[]) => sumOf(subset, (i) => draws[i][0]);
      const shortages = subsets.map((subset) => demand(subset) - new Set(subset.flatMap((i) => candidates[i])).size);
      expect(drawn.flat()).toHaveLength(demand(indices(draws.length)) - Math.max(...shortages));
    }),
    { numRuns: 300 },
  );
});

test('a share is the nearest number of live members, and at least one', async () => {
  await fc.assert(
    fc.property(pools, fc.integer({ min: 1, max: 100 }), (pool, percent) => {
      const [drawn] = select([`any ${percent}% of ${pool}`]);
      expect(Math.abs(drawn.length - Math.max(1, (liveIn(pool).length * percent) / 100))).toBeLessThanOrEqual(0.5);
    }),
  );
});

test.each([
  [['any 4', 'any 6'], '4 6'],
  [[['any 4', 'any 6']], '10'],
  [['any 7', 'any 3 of superpeer'], '7 3'],
  [['any 33%', 'any 33%', 'any 34%'], '3 4 3'],
  [['any 10', 'any 10'], '9 1'],
  [['any 3 of lab', 'any 3 of superpeer', 'any of 8-11'], '2 3 1'],
  [['any 0%', 'rest'], '0 12'],
  [['any 2', 'all'], '2 12'],
  [['any of superpeer', 'superpeer'], '1 3'],
])('of ten live processes, %j has the sizes %s', (sides, sizes) => {
  for (const seed of indices(10))
    expect(
      select(sides, seed)
        .map(({ length }) => length)
        .join(' '),
    ).toBe(sizes);
});

test.each(
  [
    ['eu'],
    ['any 50% of riders'],
    ['any 2 of superpeer', 'any 4 of eu'],
    ['any of eu', 'any of superpeer', 'hubs-2'],
  ].map((terms) => [terms]),
)('the model checker tries exactly the draws that the engine can make of %j', (terms) => {
  const who = zSelector.parse(terms);
  const random = new Streams('1').faults;
  const drawn = indices(200).map(() => resolve(who, engine.members, random).join());
  const tried = listTargets({ kind: 'crash', who, restartAfterUs: null, guard: false }, engine.world, engine.plan);
  expect(new Set(tried.map(String))).toEqual(new Set(drawn));
});

const listPairs = (size: number) => indices(size).flatMap((a) => indices(a).map((b) => [a, b]));

test.each([
  'faults: { at: 0, partition: [ any 2, any 3 ] }',
  'faults: { at: 0, degrade: { between: [ any 2, any 3 ], loss: 100% } }',
  'network: { links: [ { between: [ any 2, any 3 ], loss: 100% } ] }',
])('%s cuts six links of five nodes', (lines) => {
  const countCut = (seed: number) => {
    const { world, network } = run(`nodes: 5\nseed: ${seed}\n${lines}`, 'greeters');
    return listPairs(5).filter(([a, b]) => !world.reachable(a, b) || network.link(a, b).loss === 1).length;
  };
  expect(indices(5).map(countCut)).toEqual([6, 6, 6, 6, 6]);
});

test('regions have the shares of their placement', () => {
  const placed = run(`nodes: 20\nnetwork: { ${regions('us: any 30%, eu: any 70%')} }`, 'greeters');
  expect(select(['us', 'eu'], 1, placed).map(({ length }) => length)).toEqual([6, 14]);
});

test.each(['any 2', 'any 100%', '[ a-2, any ]'])('crashHost: %s crashes both hosts of eight processes', (nodes) => {
  const participants = 'participants: { a: { count: 7, host: lab }, b: {} }';
  for (const seed of indices(3)) {
    const { members } = run(`seed: ${seed}\n${participants}\nfaults: { at: 0, crashHost: ${nodes} }`, 'gossip');
    expect(members.live).toEqual([]);
  }
});
