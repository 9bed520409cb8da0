/** The engine skips checks. It must still report what a check after every event would find. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { raft } from '../../../../docs/examples/famous/raft/raft.ts';
import { kademlia } from '../../../../docs/examples/kademlia/kademlia.ts';
import { register } from '../../../../docs/examples/register.ts';
import * as protocol from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';
import { systems } from '../../../../protocols/registry.ts';
import { hashText } from '../../../../sim/base/hash.ts';
import { copyView } from '../../../../sim/contract/copy-view.ts';
import { guardForPlan } from '../../../../sim/contract/planned-code.ts';
import { checkProperty } from '../../../../sim/contract/violation.ts';
import { type Plan, Simulation, type System, type World } from '../../../../sim/index.ts';
import { temporaryFolder } from '../../../support/cli/fake-shell.ts';
import { writeFiles } from '../../../support/cli/outside.ts';
import { anyParts, randomPlan } from '../../../support/engine/random-plans.ts';
import {
  at,
  does,
  expecting,
  joins,
  MS,
  planFor,
  runToEnd,
  withProperty,
} from '../../../support/engine/scripted-runs.ts';
import { remark } from '../../../support/engine/scripted-system.ts';
import { isFull } from '../../../support/long.ts';
import { planFrom } from '../../../support/protocols/scenarios.ts';
import { anyProperty, PUBLIC_FIELDS, type Style, withStyle } from './generated-properties.ts';

/** The plan with these properties, all of them checked after each event. */
function watchingAll(plan: Plan, system: System): Plan {
  const expect = Object.keys(system.properties).flatMap((name) => expecting(name));
  return { ...plan, system, expect, check: 'event' };
}

/**
 * Runs for that many events, calls every check after each of them, and compares the results with
 * those of the engine. Time alone does not make a check due, so a property that reads the time is
 * compared only when the engine has checked it.
 */
function compareAfterEachEvent(run: Simulation, events: number, readsTime = new Set<string>()): void {
  for (let left = events; left > 0; left--) {
    const before = run.monitors;
    if (!run.step()) break;
    run.monitors.forEach(({ name, holds, lastViolation, checks, checkedUs }, index) => {
      const property = run.plan.system.properties[name];
      const world = noticingTime(run.world, () => readsTime.add(name));
      const found = checkProperty(property, world, run.judged);
      if (readsTime.has(name) && (checks === before[index].checks || checkedUs < run.nowUs)) return;
      // `touchedBy` promises the result, but not its message.
      const isSame = holds
        ? found === null
        : found !== null && (property.touchedBy || found.message === lastViolation?.message);
      if (isSame) return;
      const reported = holds ? 'holds' : lastViolation?.message;
      expect.fail(
        `"${name}" after event ${run.events}: ${found?.message ?? 'holds'}, but the engine says: ${reported}`,
      );
    });
  }
  expect(run.contractViolation).toBeNull();
}

function noticingTime(world: World, notice: () => void): World {
  const get = () => {
    notice();
    return world.nowUs;
  };
  return Object.create(world, { nowUs: { get } });
}

describe('the engine reports the violations that a check after every event finds', () => {
  test.each<Style>(['strict', 'not strict', 'mutating', 'judge with a Map'])(
    'in generated systems: %s',
    async (style) => {
      const properties = fc.array(anyProperty, { minLength: 20, maxLength: 20 });
      await fc.assert(
        fc.property(anyParts, properties, fc.nat(60), (parts, properties, rewindAfter) => {
          const plan = { ...randomPlan(parts), strict: style === 'strict' || style === 'judge with a Map' };
          const run = new Simulation(watchingAll(plan, withStyle(plan.system, style, properties)));
          const readsTime = new Set<string>();
          compareAfterEachEvent(run, rewindAfter, readsTime);
          // Only immutable states can go back to a checkpoint.
          if (style === 'strict' || style === 'not strict') {
            const checkpoint = run.snapshot();
            compareAfterEachEvent(run, 30, readsTime);
            run.restore(checkpoint);
          }
          compareAfterEachEvent(run, 200, readsTime);
        }),
        { numRuns: isFull ? 100 : 15 },
      );
    },
  );

  const FAULTS = `network: { latency: { exponential: 30ms }, loss: 5% }, faults: [
    { rate: 0.5/s, crash: { nodes: any, restart: after 2s } },
    { rate: 0.2/s, pause: { nodes: any, for: 2s } },
    { rate: 0.3/s, isolate: { nodes: any, for: 3s } } ]`;

  test.each([...systems.values(), raft as unknown as System].map((system) => [system.name, system] as const))(
    'in %s, with and without `touchedBy`',
    async (_, system) => {
      const operations = Object.keys(system.operations).filter((name) => !system.operations[name].step);
      const workload = operations.map((name) => `${name}: { rate: 1/s }`).join(', ');
      const unhinted = Object.entries(system.properties).map(([name, { touchedBy: _, ...rest }]) => [name, rest]);
      const config = system.name === 'gossip' ? ', config: { pushSum: { every: 1s } }' : '';
      const variants = fc.constantFrom(...Object.keys(system.variants));
      await fc.assert(
        fc.property(fc.nat(), variants, (seed, variant) => {
          const head = `seed: ${seed}, variant: ${variant}, duration: 1m, nodes: 9, strict: true${config}`;
          const plan = planFrom(system, `${head}, workload: [ ${workload} ], ${FAULTS}`);
          for (const properties of [system.properties, Object.fromEntries(unhinted)])
            compareAfterEachEvent(new Simulation(watchingAll(plan, { ...system, properties })), 700);
        }),
        { numRuns: isFull ? 8 : 1 },
      );
    },
  );
});

describe('a run with all shortcuts has the states and verdicts of a plain run', () => {
  const folder = temporaryFolder();
  const viewsOf = ({ world }: Simulation) => Array.from({ length: world.size }, (_, at) => copyView(world.process(at)));

  /**
   * The plain run freezes nothing and watches nothing: this function calls each check after each event.
   * The two may differ only from a mutation on, and then the other run must report it.
   */
  function compareWithPlainRun(makePlan: () => Plan, events: number): Simulation {
    const plan = makePlan();
    const run = new Simulation(watchingAll(plan, plan.system));
    const plain = new Simulation({ ...makePlan(), strict: false, expect: [] });
    const readsTime = new Set<string>();
    for (let left = events; left > 0 && run.step() && run.contractViolation?.rule !== 'no mutation'; left--) {
      plain.step();
      expect(run.contractViolation).toBeNull();
      if (!isDeepStrictEqual([viewsOf(run), run.judged], [viewsOf(plain), plain.judged]))
        expect([viewsOf(run), run.judged]).toEqual([viewsOf(plain), plain.judged]);
      for (const { name, holds } of run.monitors) {
        const world = noticingTime(plain.world, () => readsTime.add(name));
        const found = checkProperty(plain.plan.system.properties[name], world, plain.judged);
        if (!readsTime.has(name) && !found?.gaveUp && holds !== (found === null))
          expect.fail(`"${name}" after event ${run.events}: ${found?.message ?? 'holds'}, but the engine differs`);
      }
    }
    return run;
  }

  const FAULTS = `network: { latency: { exponential: 30ms }, loss: 5% }, faults: [
    { at: 0, disk: { nodes: any 2, latency: 40ms } },
    { rate: 0.5/s, crash: { nodes: any, restart: after 1s } },
    { rate: 0.3/s, pause: { nodes: any, for: 1s } },
    { at: 3s, leave: any } ]`;

  /** One check for each public field and each of two values, as a copy of a property that has a `touchedBy`. */
  function withFieldChecks(system: System): System {
    const { old } = guardForPlan({ ...system, properties: { old: UNTOUCHED } }).properties;
    const added = PUBLIC_FIELDS.flatMap((field) =>
      [0, 1].map((bit) => {
        const read = (world: World) => Array.from({ length: world.size }, (_, at) => world.process(at)[field]);
        return [`${field} ${bit}`, { ...old, check: (world) => hashText(JSON.stringify(read(world))) % 2 === bit }];
      }),
    );
    return guardForPlan({ ...system, properties: { ...system.properties, ...Object.fromEntries(added) } });
  }
  const UNTOUCHED = { description: '', check: () => null, touchedBy: () => false };

  test.each([...systems.values(), raft, register, kademlia].map((each) => [each.name, each as System] as const))(
    'in %s, also with checks of each public field',
    async (_, given) => {
      const system = withFieldChecks(given);
      const operations = Object.keys(system.operations).filter((name) => !system.operations[name].step);
      const workload = operations.map((name) => `${name}: { rate: 2/s }`).join(', ');
      const config = system.name === 'gossip' ? ', config: { pushSum: { every: 1s } }' : '';
      await fc.assert(
        fc.property(fc.nat(), (seed) => {
          const text = `seed: ${seed}, duration: 1m, nodes: 5${config}, workload: [ ${workload} ], ${FAULTS}`;
          expect(compareWithPlainRun(() => planFrom(system, text), 250).contractViolation).toBeNull();
        }),
        { numRuns: isFull ? 8 : 1 },
      );
    },
  );

  test('in a system that calls a package which is not strict, and that may change a state', async () => {
    writeFiles(folder, {
      'node_modules/helper/index.js': 'exports.set = function (object, key, value) { object[key] = value; };',
      'system.cjs': `'use strict';
        const { set } = require('helper');
        exports.define = ({ defineSystem, defineMachine }, mutatesAt) => defineSystem({ name: 'sloppy', roles: { peer: defineMachine({
          start: (_boot, _saved, ctx) => ctx.setTimer({ kind: 'tick' }, 1000) ?? { ticks: 0, vote: { for: 0 } },
          onTimer({ ticks, vote }, { timer }, ctx) {
            const next = ticks === mutatesAt ? vote : { ...vote };
            set(next, 'for', 1 + ctx.random.int(1e6));
            ctx.setTimer(timer, 1000);
            return { ticks: ticks + 1, vote: next };
          } }) } });`,
    });
    const { define } = createRequire(import.meta.url)(join(folder, 'system.cjs'));
    await fc.assert(
      fc.property(fc.nat(100), (mutatesAt) => {
        const makePlan = () => simulate(define(protocol, mutatesAt), { nodes: 2 }).simulation.plan;
        const { contractViolation } = compareWithPlainRun(makePlan, 100);
        expect(contractViolation?.rule).toBe(mutatesAt < 50 ? 'no mutation' : undefined);
      }),
      { numRuns: 10 },
    );
  });
});

describe('a check', () => {
  interface Counter {
    readonly steps: number;
    readonly role: string;
    readonly log: readonly number[];
  }
  const FIRST: Counter = { steps: 0, role: 'follower', log: [] };
  const STEPS = 200;

  /** Process 0 has many steps, which change only its counter and that of the judge. */
  function runWith(check: (world: World, judged: Counter) => unknown, strict = true, hints = {}) {
    let calls = 0;
    const count = (state: Counter) => ({ ...state, steps: state.steps + 1 });
    const system = {
      roles: { peer: { machine: { start: () => (strict ? FIRST : { ...FIRST, log: [] }), handle: count } } },
      judge: { init: () => ({ ...FIRST }), observe: count },
      properties: { sure: { check: (world: World, judged: Counter) => ++calls && check(world, judged), ...hints } },
      gauges: () => ({}),
    };
    const actions = Array.from({ length: STEPS }, (_, step) => does(step + 1, 0));
    const run = new Simulation(planFor({ system, strict, expect: expecting('sure'), actions }));
    run.run();
    expect(run.monitors[0].checks).toBeGreaterThan(STEPS);
    return { calls, monitor: run.monitors[0] };
  }
  const stateOf = (world: World, address = 0) => world.process(address).state as Counter;

  test.each<[string, boolean, (world: World, judged: Counter) => boolean]>([
    ['another field', false, (world) => stateOf(world).role === 'follower'],
    ['another process', false, (world) => stateOf(world, 1).log.length === 0],
    ['another field of the judge', false, (_, { role }) => role === 'follower'],
    ['a list that stays the same', true, (world, { log }) => stateOf(world).log.length === log.length],
  ])('is not called for each step if it reads %s', (_, strict, check) => {
    expect(runWith(check, strict).calls).toBeLessThan(STEPS / 10);
  });

  test('is not called for a step that `touchedBy` rules out, although the judge changes too', () => {
    const touchedBy = (before: Counter, after: Counter) => before.role !== after.role;
    const { calls } = runWith((world) => stateOf(world).role === 'follower', false, { touchedBy });
    expect(calls).toBeLessThan(STEPS / 10);
  });

  test('is rarely called twice if what it reads changes in each step', () => {
    expect(runWith((world) => stateOf(world).steps >= 0).calls).toBeLessThan(1.2 * STEPS);
  });

  test.each<[string, (world: World) => boolean]>([
    ['compares a state with a constant', (world) => stateOf(world) === FIRST],
    [
      'compares a state with a constant, and then reads a field',
      (world) => stateOf(world) === FIRST || !stateOf(world).role,
    ],
    ['clones a state, which no proxy allows', (world) => structuredClone(stateOf(world)).steps === 0],
  ])('sees the first step if it %s', (_, check) => {
    expect(runWith(check).monitor).toMatchObject({ holds: false, sinceUs: MS });
  });

  test('sees the process of a skipped join, which never starts', () => {
    const run = runToEnd(withProperty((world) => world.size === 2, { actions: [at(1, 'skip', 1), joins(2)] }));
    expect(run.monitors[0]).toMatchObject({ holds: false, sinceUs: 2 * MS });
  });

  test('is due after a restore for what it had read at the checkpoint', () => {
    const check = (world: World) => world.alive(1) || world.pending().length === 0;
    const slow = [at(0, 'disk', { nodes: 'p0', latency: '5ms' }), does(3, 0, { ...remark(1), kind: 'save' })];
    const actions = [...slow, at(1, 'crash', { nodes: 'p1', restart: '20ms' })];
    const run = new Simulation(planFor(withProperty(check, { actions })));
    run.runUntil(2 * MS);
    const checkpoint = run.snapshot();
    run.run();
    run.restore(checkpoint);
    run.run();
    expect(run.monitors[0].firstViolation?.timeUs).toBe(3 * MS);
  });

  test('that reads something outside of the run is called again at the end', () => {
    let calls = 0;
    expect(runWith(() => ++calls <= 2).monitor.holds).toBe(false);
  });
});
