/** What each fault that is given by its name reaches in 100 runs. */
import { describe, expect, test } from 'vitest';
import { news, superpeer } from '../../../../../lib/systems.ts';
import { systemsWith } from '../../../../../lib/test/scenario.ts';
import { indices } from '../../../../../sim/base/collections.ts';
import { ownDurationUs } from '../../../../../sim/faults/kinds.ts';
import { liveProcesses, SECOND } from '../../../../../sim/protocol.ts';
import { createHuntBase } from '../../../../../sim/tools/hunt/variation/swarm.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { createSystem, loadTest, ROLES, type Sighting, takeCensus } from './census.ts';

const census = (options: object, system?: object) => takeCensus(loadTest(options, system));
const sightingsOf = (runs: ReturnType<typeof census>) => runs.flatMap(({ sightings }) => sightings);
const countVictims = (runs: ReturnType<typeof census>) =>
  new Set(sightingsOf(runs).map(({ stopped }) => stopped.length));

/** `2|4` for sides of these sizes, or else the name of the shape. */
function nameShape({ reached }: Sighting): string {
  const isMutual = reached.every((tos, from) => tos.every((to) => reached[to].includes(from)));
  if (!isMutual) return 'one-way';
  const views = [...new Set(reached.map(String))].map((view) => view.split(',').length);
  const isDisjoint = views.reduce((sum, size) => sum + size) === reached.length;
  if (isDisjoint) return views.length > 2 ? `${views.length} sides` : views.sort().join('|');
  if (views.includes(reached.length)) return 'bridged';
  return views.every((size) => 2 * size > reached.length) ? 'overlapping majorities' : 'other';
}

/** The shapes of the first fault of each run, which no second one has mixed with. */
const listShapes = (runs: ReturnType<typeof census>) => runs.map(({ sightings }) => nameShape(sightings[0]));

describe('a partition', () => {
  test.each([
    [4, ['1|3', '2|2']],
    [5, ['1|4', '2|3']],
    [6, ['1|5', '2|4', '3|3']],
  ])('of %i nodes has the sizes %j, and each other shape', (nodes, sizes) => {
    const shapes = listShapes(census({ nodes, faults: ['partition'] }));
    expect(shapes).toEqual(expect.arrayContaining([...sizes, '3 sides', 'bridged', 'overlapping majorities']));
    expect(shapes.filter((shape) => shape === 'one-way').length).toBeGreaterThan(25);
  });

  test('is never one-way if `aim` excludes that', () => {
    expect(listShapes(census({ nodes: 5, faults: ['partition'], aim: [] }))).not.toContain('one-way');
  });

  test('that is written out keeps its sides and its length', () => {
    const runs = census({ nodes: 6, faults: [{ partition: { between: ['any 2', 'rest'], for: '10s' } }], aim: [] });
    expect(new Set(listShapes(runs))).toEqual(new Set(['2|4']));
    expect(Math.max(...runs.flatMap(({ plan }) => plan.actions.map(({ action }) => action.forUs)))).toBe(10 * SECOND);
  });

  test('often has a second fault on its smaller side', () => {
    const isHit = ({ stopped, reached }: Sighting) => {
      const side = reached.find((tos) => tos.length < 4 && tos.includes(stopped[0]) && tos.length > 1);
      return stopped.length === 1 && side !== undefined;
    };
    const runs = census({ nodes: 12, faults: ['partition', 'pause'], aim: [] });
    expect(runs.filter(({ sightings }) => sightings.some(isHit)).length).toBeGreaterThanOrEqual(3);
  });

  test('varies in a hunt too', () => {
    const system = createSystem();
    const scenario = { system: 'census', nodes: 4, duration: '1m', hunt: { faults: ['partition'] } };
    const base = { ...createHuntBase(scenario, planFromRaw(scenario, systemsWith(system))), asWritten: null };
    expect(listShapes(takeCensus({ base, system }))).toEqual(expect.arrayContaining(['1|3', '2|2', 'bridged']));
  });
});

test.each(['restart', 'pause'])('a %s hits each number of processes at once', (name) => {
  expect([...countVictims(census({ nodes: 5, faults: [name] }))]).toEqual(expect.arrayContaining([1, 2, 3, 4, 5]));
});

test.each(['crash', 'crashHost', 'leave'])('a %s hits at most two processes, of each role', (name) => {
  const victims = census({ ...ROLES, faults: [name] }).map(({ processes }) =>
    processes.filter(({ status }) => status !== 'up'),
  );
  expect(Math.max(...victims.map(({ length }) => length))).toBe(2);
  expect(new Set(victims.flat().map(({ role }) => role))).toEqual(new Set(['node', 'client', 'server']));
});

test.each(['crash', 'restart', 'pause'])('a %s often hits only the leader of 30 nodes', (name) => {
  const runs = census({ nodes: 30, faults: [name], aim: [] });
  expect(runs.filter(({ sightings }) => String(sightings[0].stopped) === '0').length).toBeGreaterThan(20);
});

test.each(['partition', 'isolate'])('a %s often cuts off only the leader of 30 nodes', (name) => {
  const runs = census({ nodes: 30, faults: [name], aim: [] });
  expect(runs.filter(({ sightings }) => sightings[0].reached[0].length === 1).length).toBeGreaterThan(5);
});

test('a join adds each role that can join, and no other', () => {
  const joined = census({ ...ROLES, faults: ['join'] }).flatMap(({ processes }) => processes.slice(6));
  expect(new Set(joined.map(({ role }) => role))).toEqual(new Set(['node', 'client']));
});

test.each([[['restart']], [['restart', 'crash', 'crashHost']]])(
  '%j stops no more processes than `mayFail` allows',
  (faults) => {
    const system = createSystem({ mayFail: (world) => liveProcesses(world).length > 3 });
    expect(Math.max(...countVictims(census({ nodes: 6, faults }, system)))).toBe(3);
  },
);

test.each(['restart', 'pause', 'isolate', 'partition'])('a %s lasts from below 200ms to above 40s', (name) => {
  const runs = census({ nodes: 3, faults: [name], aim: [] });
  const lengthsUs = runs.flatMap(({ plan }) => plan.actions.map(({ action }) => ownDurationUs(action)));
  expect(Math.min(...lengthsUs)).toBeLessThan(SECOND / 5);
  expect(Math.max(...lengthsUs)).toBeGreaterThan(40 * SECOND);
});

test('no fault outlasts `calm`, and a `duration` stays', () => {
  const faults = ['restart', 'pause', 'isolate', 'partition', { dropMessage: {} }, { rate: '0.2/s', dropMessage: {} }];
  for (const { plan, lastFaultUs } of census({
    nodes: 4,
    config: { beats: true },
    faults,
    calm: '12s',
    duration: '25s',
  })) {
    expect(lastFaultUs).toBeLessThanOrEqual(12 * SECOND);
    expect(plan.durationUs).toBe(25 * SECOND);
  }
});

test.each([
  { faults: [{ dropMessage: {} }] },
  { faults: [{ delayMessage: { by: '3s' } }] },
  { faults: [{ duplicateMessage: { by: '3s', to: '1-5' } }] },
  { aim: ['delay'] },
])('with %j, each receiver of a broadcast is hit', (options) => {
  const runs = census({ ...ROLES, config: { beats: true }, duration: '10s', ...options });
  const hit = runs.flatMap(({ processes }) => processes.filter(({ state }) => state.isDisturbed));
  expect(new Set(hit.map(({ address }) => address))).toEqual(new Set(indices(6).slice(1)));
});

test.each([
  [superpeer, ['peer', 'superpeer']],
  [news, ['client', 'node']],
])('a join adds each role that can join a built-in system: %#', (system, roles) => {
  const { base } = loadTest({ faults: ['join'], always: [], duration: '2s' }, system);
  const joined = takeCensus({ base, system }).flatMap(({ processes }) => processes.slice(base.targets.size));
  expect(new Set(joined.map(({ role }) => role))).toEqual(new Set(roles));
});
