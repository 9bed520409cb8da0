/** What a user can rely on after shrinking. Sizes are read from plain runs, and not from the shrinker's profile. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ContractViolationError } from '../../../../sim/contract/contract-violation.ts';
import { allProcesses } from '../../../../sim/contract/helpers.ts';
import { markTested } from '../../../../sim/contract/strictness.ts';
import { MINUTE, Simulation } from '../../../../sim/index.ts';
import { planFromRaw, runScenario } from '../../../../sim/tools/runs/run.ts';
import { eventBudget } from '../../../../sim/tools/runs/time-limit.ts';
import { minimize } from '../../../../sim/tools/shrink/minimize.ts';
import { firstFailure } from '../../../../sim/tools/shrink/shrinker.ts';
import { plainOf } from '../../../support/cli/commands.ts';
import { SYSTEMS } from '../../../support/load-text.ts';
import { runs } from '../../../support/long.ts';
import { copies } from '../../../support/systems/copies.ts';

const ALL = new Map([...SYSTEMS, ['copies', copies]]);

/** Null if the scenario does not fail. */
function shrink(keys: string, events = 1_000_000, systems = ALL) {
  const failing = firstFailure(plainOf(`{ ${keys} }`), { systems, hasTime: () => true });
  return failing && minimize(failing, { systems, budget: eventBudget(events), isQuick: true });
}

/** `copies` with one invariant instead of its own property. */
const copiesWith = (check: unknown, more = {}) =>
  new Map([['copies', { ...copies, properties: { fine: { description: 'The invariant.', check } }, ...more }]]);

function measure(scenario) {
  const run = new Simulation(planFromRaw(scenario, ALL));
  run.run();
  const all = allProcesses(run.world);
  return [all.length, all.filter(({ status }) => status !== 'up').length, run.plan.durationUs];
}

const chordScenarios = fc
  .record({
    seed: fc.nat(999),
    nodes: fc.integer({ min: 3, max: 6 }),
    faults: fc.constantFrom(
      'churn: { crashes: 20/min, until: 6s }',
      'churn: { crashes: 20/min, joins: 20/min, until: 6s }',
      'faults: { rate: 20/min, until: 6s, crash: any }',
      'faults: { at: 2s, crash: any 2 }',
    ),
  })
  .map(
    ({ seed, nodes, faults }) => `system: chord, duration: 8s, seed: ${seed}, nodes: ${nodes}, config: { idBits: 6 },
      ${faults}, workload: { lookup: { rate: 5/s } }, expect: [ correct results: always ]`,
  );

test('after shrinking, there are no more processes, victims or time than before', { timeout: 60_000 }, async () => {
  const property = fc.property(chordScenarios, fc.integer({ min: 1, max: 12 }), async (keys, budget) => {
    const small = await shrink(keys, budget * 50_000);
    fc.pre(small !== null);
    const before = measure(plainOf(`{ ${keys} }`));
    for (const [index, size] of measure(small.scenario).entries()) expect(size).toBeLessThanOrEqual(before[index]);
  });
  await fc.assert(property, { numRuns: runs(4) });
});

test('a shrunk ring keeps its list of members, and its small identifiers', async () => {
  const { scenario } = await shrink(`system: chord, duration: 3s, config: { idBits: 8, ids: [ 9, 32, 201 ] },
    faults: [ { at: 1s, crash: 32 } ], expect: [ ideal ring: always ]`);
  expect(scenario.config.idBits).toBeLessThanOrEqual(8);
  expect(scenario.config.ids.length).toBeLessThanOrEqual(3);
});

describe('a shrunk fault has no needless victim', () => {
  const PEERS = 'participants: { a: {}, b: {}, c: {}, d: {}, e: {}, f: {} }';
  const shrinkFault = async (fault: string, isHit: (world, name: string) => boolean) => {
    // Only `b` and `e` matter, and the shrinker must not get rid of the others by removing them.
    const isViolated = (world) => world.size === 6 && isHit(world, 'b') && isHit(world, 'e');
    const systems = copiesWith((world) => (isViolated(world) ? { message: 'both are hit', processes: [] } : null));
    const keys = `system: copies, duration: 2s, ${PEERS}, faults: [ { at: 1s, ${fault} } ], expect: [ fine: always ]`;
    const [{ at: _, ...small }] = (await shrink(keys, 400_000, systems)).scenario.faults;
    return small;
  };

  test.each(['[ a, b, c, e ]', '1-5', 'any 6', 'any 100%', 'peer', 'all'])('crash: %s', async (targets) => {
    const small = await shrinkFault(`crash: ${targets}`, (world, name) => world.named(name).status === 'down');
    expect(small.crash.toSorted()).toEqual(['b', 'e']);
  });

  test.each([
    ['[ [ a, c ], [ b, d, e ] ]', ['a', ['b', 'e']]],
    ['[ a, 1-4, f ]', ['a', ['b', 'e']]],
    ['[ rest, [ b, d, e ] ]', ['rest', ['b', 'e']]],
  ])('partition: %s', async (sides, partition) => {
    const isCutOff = (world, name) => !world.reachable(0, world.named(name).address);
    expect(await shrinkFault(`partition: ${sides}`, isCutOff)).toEqual({ partition });
  });
});

test('a scenario of a built-in system is not shrunk to one in which a gauge ends the run first', async () => {
  const gauges = (world) => {
    if (world.size < 3) throw new ContractViolationError('no exception', 'too few nodes');
    return {};
  };
  const systems = copiesWith(
    (world) => (world.process(0).state.value > 0 ? { message: 'written', processes: [] } : null),
    { gauges },
  );
  markTested(systems.get('copies'));
  const keys =
    'system: copies, nodes: 5, duration: 9s, script: [ { at: 5s, write: { node: 0 } } ], expect: [ fine: always ]';
  expect((await shrink(keys, 400_000, systems)).scenario.nodes).toBe(3);
});

describe('a failure with a postponed deadline', () => {
  test('is shrunk within a budget that allows few long runs, and keeps that deadline', async () => {
    const { scenario, size } = await shrink(
      `system: copies, nodes: 2, duration: 10m10s, workload: [ echo: { every: 100ms, reply: wrong }, write: { every: 100ms } ],
      expect: [ correct results: stable by 5m5s ]`,
      250_000,
    );
    expect(size.before.operations).toBeGreaterThan(12_000);
    expect(size.after.operations).toBe(1);
    expect(runScenario(scenario, { systems: ALL }).failures).toMatchObject([{ text: expect.stringContaining('5m5s') }]);
  });

  test('is not shrunk to a run that misses only the first deadline', async () => {
    const { scenario, size, isShrunk } = await shrink(`system: copies, nodes: 4, duration: 6m, config: { delay: 2m },
      script: [ { at: 1s, write: { node: 0 } } ], faults: [ { at: 2s, isolate: 1 } ], expect: [ converged: stable by 6m ]`);
    expect({ isShrunk, ...size.after }).toEqual({ isShrunk: true, faults: 1, operations: 1 });
    expect(planFromRaw(scenario, ALL).durationUs).toBeGreaterThan(5 * MINUTE);
  });
});
