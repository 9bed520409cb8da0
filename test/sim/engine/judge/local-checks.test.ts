/** A property that is checked only where something has changed, against one that visits all processes. */
import { expect } from 'vitest';
import { defineMachine, defineSystem, eachLive, localProperty } from '../../../../lib/protocol.ts';
import { Simulation } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';
import { fc, test } from '../../../support/property.ts';
import { travel, travels } from '../../../support/protocols/time-travel.ts';

/** Each second or so, a process points at another one, and picks a colour. */
function createMachine(changesInPlace: boolean) {
  const pick = ({ random, config }) => ({ to: random.int(config.nodes), colour: random.int(8) });
  const wait = (ctx) => ctx.setTimer({ kind: 'tick' }, 1 + ctx.random.int(2_000_000));
  return defineMachine({
    start: (_boot, _saved, ctx) => wait(ctx) ?? pick(ctx),
    onTimer: (state, _input, ctx) => wait(ctx) ?? Object.assign(changesInPlace ? state : {}, pick(ctx)),
  });
}

const next = ({ state }, world) => world.process(state.to);
const PROBLEMS = {
  'a neighbour': (process, world) => next(process, world).state.colour === process.state.colour,
  "a neighbour's neighbour": (process, world) => next(next(process, world), world).state.colour === 0,
  faults: (process, world) =>
    next(process, world).status !== 'up' || !world.reachable(process.address, process.state.to),
  'the time': ({ state }, world) => state.colour < 2 && Math.floor(world.nowUs / 3_000_000) % 2 === state.colour,
};

function start(hasProblem, changesInPlace: boolean, scenario: string, touchedBy?) {
  const problemOf = (process, world) => (hasProblem(process, world) ? `points at ${process.state.to}` : null);
  const properties = {
    local: localProperty('', problemOf, touchedBy),
    plain: { description: '', check: (world) => eachLive(world, (process) => problemOf(process, world)) },
  };
  const system = defineSystem({ name: 'pointers', roles: { peer: createMachine(changesInPlace) }, properties });
  const text = `{ system: pointers, strict: ${!changesInPlace}, ${scenario} }`;
  return { system, run: new Simulation(loadText(text, { systems: new Map([['pointers', system]]) }).plan) };
}

const FAULTS = `duration: 1m, churn: { joins: 4/min, leaves: 2/min }, faults: [
  { rate: 6/min, crash: { nodes: any, restart: after 2s } }, { rate: 6/min, pause: { nodes: any, for: 2s } },
  { rate: 6/min, isolate: { nodes: any, for: 2s } }]`;
const cases = [fc.constantFrom(...Object.values(PROBLEMS)), fc.boolean(), fc.nat()];

test.prop(cases, { numRuns: 12 })(
  'is true in the same periods, with the same violations',
  (hasProblem, inPlace, seed) => {
    const expectations = 'expect: [{ local: stable after 1s }, { plain: stable after 1s }]';
    const { run } = start(hasProblem, inPlace, `seed: ${seed}, nodes: 4, ${FAULTS}, ${expectations}`);
    run.run();
    const [local, plain] = run.monitors.map(({ trueIntervals, lastViolation }) => ({ trueIntervals, lastViolation }));
    expect(local).toEqual(plain);
    expect(plain.lastViolation).not.toBeNull();
  },
);

test.prop([...cases, travels], { numRuns: 12 })(
  'has the same result after a jump in time',
  (hasProblem, _, seed, moves) => {
    const { run, system } = start(hasProblem, false, `seed: ${seed}, nodes: 4, ${FAULTS}`);
    const { local, plain } = system.properties;
    travel(run, moves, () => expect(local.check(run.world, null)).toEqual(plain.check(run.world, null)));
  },
);

test('a step costs a few calls, however many processes there are', () => {
  let calls = 0;
  const count = (process, world) => ++calls < 0 || next(process, world).state.colour < 0;
  const { run } = start(count, false, 'nodes: 300, duration: 5s, expect: { local: always }');
  run.run();
  expect(calls).toBeLessThan(4 * run.events);
});

test('only the changes that it names are checked again', () => {
  const isNewColour = (before, after) => before.colour !== after.colour;
  const count = (touchedBy?) => {
    let calls = 0;
    const hasProblem = ({ state }) => ++calls > 0 && state.colour === 0;
    const { run } = start(hasProblem, false, 'nodes: 4, duration: 1m, expect: { local: sometimes }', touchedBy);
    run.run();
    return { calls, periods: run.monitors[0].trueIntervals };
  };
  const [all, named] = [count(), count(isNewColour)];
  expect(named.periods).toEqual(all.periods);
  expect(named.calls).toBeLessThan(all.calls);
});
