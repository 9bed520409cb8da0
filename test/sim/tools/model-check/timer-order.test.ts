/** `check` fires the timers of a process in the orders that a run can have, and in no other. */
import { expect } from 'vitest';
import { defineMachine, defineSystem, MILLISECOND, SECOND } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { Search } from '../../../../sim/tools/model-check/search.ts';
import { buildModel } from '../../../../sim/tools/model-check/start.ts';
import { fault } from '../../../support/engine/scripted-runs.ts';
import { loadText } from '../../../support/load-text.ts';
import { fc, test } from '../../../support/property.ts';

/** One process, whose state is the names of its timers and failed requests so far. A second one never responds. */
function planWith(react: (on: string, ctx) => void, more = {}, check = (_order: string) => null) {
  const step = (order: string, on: string, ctx) => {
    if (ctx.self === 0) react(on, ctx);
    return order + on;
  };
  const peer = defineMachine({
    start: (_boot, _saved, ctx) => step('', '', ctx),
    onTimer: (order, { timer }, ctx) => step(order, timer.kind, ctx),
    onFailure: (order, { tag }, ctx) => step(order, tag, ctx),
  });
  const properties = { seen: { description: 'Collects.', check: (world) => check(world.process(0).state) } };
  const systems = new Map([['timers', defineSystem({ name: 'timers', roles: { peer }, properties })]]);
  const scenario = { system: 'timers', nodes: 2, duration: '1m', expect: [{ seen: 'always' }], ...more };
  return loadText(JSON.stringify(scenario), { systems }).plan;
}

/** The complete orders that `check` visits. */
function listOrders(react, { scenario = {}, ...bounds } = {}): string[] {
  const orders = new Set<string>();
  const plan = planWith(react, scenario, (order) => void orders.add(order) ?? null);
  const { model, starts } = buildModel(plan, {
    rounds: 1,
    losses: 0,
    duplicates: 0,
    timeouts: 0,
    afterUs: 0,
    ...bounds,
  });
  const search = new Search(model, starts, { depth: 99, states: 10_000 });
  search.run(Infinity);
  expect(search.result().ending).toBe('covered');
  return [...orders].filter((order) => ![...orders].some((other) => other !== order && other.startsWith(order))).sort();
}

const set = (ctx, kind: string, seconds: number) => ctx.setTimer({ kind }, seconds * SECOND);
const ask = (ctx, tag: string, seconds: number) => ctx.request(1, { kind: 'question' }, tag, seconds * SECOND);

/** The order in a run that pauses the process for these seconds after its first timers. */
function runWithPauses(plan, pausesS: readonly number[]): string {
  const simulation = new Simulation(plan);
  const order = () => simulation.world.process(0).state;
  for (const [count, seconds] of pausesS.entries()) {
    while (order().length < count && simulation.step());
    if (seconds > 0) simulation.inject(fault('pause', { nodes: 0, for: `${seconds}s` }), 'pause');
  }
  simulation.run();
  return order();
}

const NAMES = ['a', 'b', 'c', 'd'];
const PAUSES = [0, 1, 2, 4].flatMap((x, _, all) => all.flatMap((y) => all.map((z) => [x, y, z])));

/** For each timer: the earlier timer, or the start, that sets it, and its delay. */
const programs = fc.tuple(
  ...NAMES.map((_, i) => fc.tuple(fc.constantFrom('', '', ...NAMES.slice(0, i)), fc.integer({ min: 0, max: 3 }))),
);

test.prop([programs], { numRuns: 25 })('the orders are exactly those of the engine with any pauses', (program) => {
  const react = (on: string, ctx) => {
    for (const [index, [cause, seconds]] of program.entries()) if (cause === on) set(ctx, NAMES[index], seconds);
  };
  const plan = planWith(react);
  expect(listOrders(react)).toEqual([...new Set(PAUSES.map((pauses) => runWithPauses(plan, pauses)))].sort());
});

const atStart = (act) => (on: string, ctx) => on === '' && act(ctx);

test.each([
  ['constants', () => [20, 1], ['ba']],
  ['jitter that cannot close the gap', (random) => [20, 1 + random.double()], ['ba']],
  ['a large draw', (random) => [20, random.int(30_000) / 1_000], ['ab', 'ba']],
  ['a small draw', (random) => [20, 10 * random.int(4)], ['ab', 'ba']],
  ['a coin', (random) => [20, random.chance(0.5) ? 1 : 30], ['ab', 'ba']],
  ['two real numbers', (random) => [random.uniform(1, 2), random.uniform(1, 2)], ['ab', 'ba']],
  ['the same jitter', (random) => [60 * random.double()].flatMap((jitter) => [20 + jitter, 1 + jitter]), ['ba']],
  ['a short distribution', (random) => [20, random.sampleUs({ kind: 'uniform', lowUs: 1, highUs: 19 })], ['ba']],
  ['an endless distribution', (random) => [20, random.sampleUs({ kind: 'exponential', meanUs: 1 })], ['ab', 'ba']],
])('two delays from %s', (_, draw, orders) => {
  const react = atStart((ctx) => {
    for (const [index, seconds] of draw(ctx.random).entries()) set(ctx, NAMES[index], seconds);
  });
  expect(listOrders(react)).toEqual(orders);
});

test('a timer that has fired has used up the time of the others', () => {
  const react = (on: string, ctx) =>
    on === '' ? [set(ctx, 'a', 10), set(ctx, 'b', 15)] : on === 'a' && set(ctx, 'c', 5);
  expect(listOrders(react)).toEqual(['abc']);
});

test.each([
  [1, 20, ['ra']],
  [20, 1, ['ar']],
])('a timeout of %i s and a timer of %i s keep their order', (timeout, delay, orders) => {
  const react = atStart((ctx) => [ask(ctx, 'r', timeout), set(ctx, 'a', delay)]);
  expect(listOrders(react, { timeouts: 1 })).toEqual(orders);
});

test('a periodic timer that has had its round does not hide the longer timers behind it', () => {
  const next = { a: 'b', b: 'c' };
  const react = (on: string, ctx) => {
    if (on === '' || on === 't') set(ctx, 't', 1);
    if (on !== 't' && on !== 'c') set(ctx, next[on] ?? 'a', 5);
  };
  expect(listOrders(react)).toEqual(['tatbtc']);
});

test('the search ends if a periodic timer keeps putting off another one', () => {
  expect(listOrders((_, ctx) => [set(ctx, 't', 1), set(ctx, 'a', 5)])).toEqual(['tt']);
});

test('timers of one synchronous round fire in the order in which they were set', () => {
  const react = atStart((ctx) => [set(ctx, 'a', 20), set(ctx, 'b', 1)]);
  const scenario = { network: { rounds: '30s' } };
  expect(listOrders(react, { scenario })).toContain(runWithPauses(planWith(react, scenario), []));
});

test('a search that starts later knows when the pending timers are due', () => {
  const react = (on: string, ctx) =>
    on === '' ? [set(ctx, 'a', 10), set(ctx, 'b', 1)] : on === 'b' && set(ctx, 'c', 5);
  expect(listOrders(react, { afterUs: 1_500 * MILLISECOND })).toEqual(['bca']);
});
