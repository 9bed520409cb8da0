import { expect, test } from 'vitest';
import { defineMachine, defineOperations, defineSystem, settings, z } from '../../../../../lib/protocol.ts';
import { indices } from '../../../../../sim/base/collections.ts';
import { createHuntBase, scenarioForSeed } from '../../../../../sim/tools/hunt/variation/swarm.ts';
import { planFromRaw } from '../../../../../sim/tools/runs/run.ts';

const server = defineMachine({
  start: (_boot, durable) => durable ?? 0,
  onOperation(count, { id }, ctx) {
    if (ctx.config.savesFirst) ctx.save(count + 1);
    ctx.complete(id, { kind: 'done' });
    if (!ctx.config.savesFirst) ctx.save(count + 1);
    return count + 1;
  },
});

const counter = defineSystem({
  name: 'counter',
  settings: settings({ savesFirst: z.boolean().default(false).describe('Whether it saves before it responds.') }),
  roles: { server },
  operations: defineOperations({ add: { description: 'Adds 1.', arguments: {} } }),
});
const systems = new Map([['counter', counter]]);

const CRASHES = { rate: '2/s', crash: { nodes: 'any 1 of 1-2', restart: 'after 1s' } };
const REFUSALS = { rate: '1/s', disk: { nodes: 'all', writes: 'refused', for: '1s' } };
const SAVES_FIRST = { config: { savesFirst: true } };

function listVariations(parts: object) {
  const scenario = {
    system: 'counter',
    nodes: 4,
    duration: '10s',
    workload: { add: { rate: '2/s' } },
    faults: [CRASHES],
    ...parts,
  };
  const base = { ...createHuntBase(scenario, planFromRaw(scenario, systems)), asWritten: null };
  return indices(30).map((seed) => scenarioForSeed(base, String(seed), systems));
}

const isAimed = ({ faults = [] }) => faults.some(({ crash }) => crash?.when === 'unsaved');

test.each([
  ['responds before it saves', {}, true],
  ['saves first', SAVES_FIRST, false],
  ['ignores that its disk refuses a write', { ...SAVES_FIRST, faults: [CRASHES, REFUSALS] }, true],
])('some seeds aim at `unsaved` if a system %s: %j', (_, parts, isExpected) => {
  expect(listVariations(parts).some(isAimed)).toBe(isExpected);
});

test('if `vary` changes the settings, only those with the moment are aimed at', () => {
  const aimed = listVariations({ hunt: { vary: { 'config.savesFirst': [true, false] } } }).filter(isAimed);
  expect(new Set(aimed.map(({ config }) => config.savesFirst))).toEqual(new Set([false]));
});

test('the aimed crashes take the place of the written ones, with their rate and their victims', () => {
  for (const { faults } of listVariations({}).filter(isAimed))
    expect(faults.filter(({ rate }) => rate)).toMatchObject([{ rate: '2/s', crash: { nodes: 'any 1 of 1-2' } }]);
});

test.each([
  { faults: [{ at: '1s', crash: CRASHES.crash }] },
  { faults: [{ ...CRASHES, crash: { ...CRASHES.crash, when: 'saved' } }] },
  { hunt: { aim: [] } },
])('no crash waits for `unsaved` with %j', (parts) => {
  expect(listVariations(parts).some(isAimed)).toBe(false);
});
