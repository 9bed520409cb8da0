/** Variations depend on what a scenario means, and have no worse outages than it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { entriesOf, type RawMap } from '../../../../../sim/scenario/syntax/raw.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../../support/cli/commands.ts';
import { runs } from '../../../../support/long.ts';
import { systems } from '../../../../support/systems/greeters.ts';
import { baseOf, scenarioWith, variationsOf } from '../toy-hunts.ts';

/** Each kind with its parts, the key of its duration, and its end. */
const KINDS = [
  ['crash', 'nodes: 0', 'restart', 'restart: 0'],
  ['crashHost', 'nodes: 1', 'restart', 'restartHost: 1'],
  ['pause', 'nodes: any 2', 'for', 'resume: all'],
  ['partition', 'between: [ 0, rest ]', 'for', 'heal: all'],
  ['degrade', 'nodes: any 2, loss: 0.5', 'for', 'heal: ALL'],
] as const;

const outages = fc.uniqueArray(
  fc.record({
    kind: fc.constantFrom(...KINDS),
    us: fc.oneof(fc.integer({ min: 1, max: 3000 }), fc.integer({ min: 1, max: 9_000_000 })),
    endsIn: fc.constantFrom('itself', 'faults', 'script'),
  }),
  { minLength: 1, selector: ({ kind }) => kind },
);
type Outages = typeof outages extends fc.Arbitrary<infer T> ? T : never;

function write(all: Outages, more = ''): RawMap {
  const faults = all.map(
    ({ kind: [name, parts, key], us, endsIn }, i) =>
      `{ at: ${10 * i}s, ${name}: { ${endsIn === 'itself' ? `${key}: ${us}us, ` : ''}${parts} } }`,
  );
  const ends = (list: string) =>
    all.flatMap(({ kind, us, endsIn }, i) => (endsIn === list ? `{ at: ${10 * i}s${us}us, ${kind[3]} }` : []));
  return scenarioWith(`nodes: 4, duration: 2m, faults: [ ${[...faults, ...ends('faults')]} ], script: [ ${ends('script')} ],
    expect: [ all are up: stable within 30s of the last fault ], ${more}`);
}

function plansOf(scenario: RawMap, count = 5) {
  return variationsOf(scenario, count).map((each) => {
    const { nodes, network, workload, actions, faultRates } = planFromRaw(each, systems);
    return { nodes, network, workload, actions, faultRates };
  });
}

test('quotes, units, upper case and the way to end a fault do not change the variations', async () => {
  const spellings = fc.record({
    loss: fc.constantFrom('0.4', '"0.4"', '40%'),
    latency: fc.constantFrom('20ms', '0.02s'),
    load: fc.constantFrom('rate: 60/min, per: NODE', 'rate: 1/s, per: node'),
    hunt: fc.constantFrom('aim: ALL, nodes: [ "3", 4 ]', 'aim: all, nodes: [ 3, 4 ]'),
  });
  const rest = ({
    loss = '0.4',
    latency = '20ms',
    load = 'rate: 1/s, per: node',
    hunt = 'aim: all, nodes: [ 3, 4 ]',
  }) => `network: { loss: ${loss}, latency: ${latency} }, workload: { greet: { ${load} } }, hunt: { ${hunt} }`;
  await fc.assert(
    fc.property(outages, spellings, (all, spelling) => {
      const plain = all.map((each) => ({ ...each, endsIn: 'itself' as const }));
      expect(plansOf(write(all, rest(spelling)))).toEqual(plansOf(write(plain, rest({}))));
    }),
    { numRuns: runs(24) },
  );
});

test.each([
  'faults: [ { up to: "4", degrade: { loss: "0.5", for: 1s } }, { join: "3" } ]',
  'vary: { network.loss: [ "0.4" ] }',
])('quotes do not matter in %s', (keys) => {
  const [quoted, plain] = [keys, keys.replaceAll('"', '')].map((each) => plansOf(scenarioWith(`hunt: { ${each} }`)));
  expect(quoted).toEqual(plain);
});

test('no variation has more or longer outages than the scenario allows', async () => {
  await fc.assert(
    fc.property(outages, fc.constantFrom(undefined, 3), (all, upTo) => {
      for (const { actions } of plansOf(write(all, upTo ? `hunt: { up to: ${upTo} }` : ''), 10))
        for (const { kind, us } of all) {
          const drawn = actions.flatMap(({ action }) => (action.kind === kind[0] ? (action as RawMap) : []));
          expect(drawn.length).toBeLessThanOrEqual(upTo ?? 1);
          for (const { forUs, restartAfterUs } of drawn)
            expect(forUs ?? restartAfterUs ?? Infinity).toBeLessThanOrEqual(us);
        }
    }),
    { numRuns: runs(24) },
  );
});

const down = (who: string, time: string) => `{ at: 1s, crash: { nodes: ${who}, restart: after ${time} } }`;

test.each([
  ['{ at: 1s, crash: 0 }, { at: 1s, crash: 1 }, { at: 3s, restart: 1 }', `{ at: 1s, crash: 0 }, ${down('1', '2s')}`],
  [
    '{ at: 1s, crash: any }, { at: 1s, crash: 1 }, { at: 3s, restart: 1 }',
    `{ at: 1s, crash: any }, ${down('1', '2s')}`,
  ],
  ['{ at: 1s, crash: any }, { at: 3s, restart: 0-1 }', down('any', '2s')],
  ['{ at: 1s, crash: 0-1 }, { at: 4s, restart: 0 }, { at: 3s, restart: 1 }', down('0-1', '2s')],
  [`${down('0', '5s')}, { at: 3s, restart: all }`, down('0', '2s')],
])('%s is varied as %s', (written, varied) => {
  expect(baseOf(scenarioWith(`faults: [ ${written} ]`)).scenario.faults).toEqual(plainOf(`{ all: [ ${varied} ] }`).all);
});

test.each([
  'faults: [ { rate: 1/s, until: 3s, crash: any }, { at: 4s, restart: all } ]',
  'faults: [ { at: 1s, isolate: 0 }, { every: 2s, heal: all } ]',
  'faults: [ { at: 1s, leave: 0 }, { at: 4s, restart: 0 } ]',
  'script: [ { at: 1s, pause: 0 } ], faults: [ { at: 4s, resume: 0 } ]',
])('each variation keeps %s', (keys) => {
  const scenario = scenarioWith(keys);
  for (const each of variationsOf(scenario, 5)) expect(each.faults).toEqual(scenario.faults);
});

test('a fault under hunt ends, if its end is there too', () => {
  for (const each of variationsOf(scenarioWith('hunt: { faults: [ { pause: any }, { resume: all } ] }'), 5))
    for (const fault of entriesOf(each, 'faults')) expect(fault).toHaveProperty('pause.for');
});

test('the seeds 2, 6, 10, … weaken no fault', () => {
  const pause = { nodes: 'any 2', for: '3s' };
  const drawn = variationsOf({ ...scenarioWith(''), faults: [{ at: '1s', pause }] }, 15);
  for (const seed of [2, 6, 10, 14]) expect(drawn[seed].faults).toMatchObject([{ pause }]);
});
