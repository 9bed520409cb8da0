import { expect, test } from 'vitest';
import { chord } from '../../../lib/systems.ts';
import { respellOptions } from '../../../lib/test/options.ts';
import { systemsWith } from '../../../lib/test/scenario.ts';
import { loadVariations } from '../../../lib/test/variations.ts';
import { planForSeed } from '../../../sim/tools/hunt/variation/swarm.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';
import { createCache } from '../../support/systems/cache.ts';

const folder = temporaryFolder();

async function listSeeds(options: object) {
  const seeds = new Set<string>();
  const always = { counted: ({ seed }) => void seeds.add(seed) };
  const { failure } = await runFuzz(createCache(0), { nodes: 3, duration: '1s', always, ...options }, folder);
  return failure ?? [...seeds];
}

test.each([
  [{ seed: '3' }, ['3']],
  [{ runs: '2' }, ['1', '2']],
  [{ runs: 1, seed: undefined, seconds: '1000' }, ['1']],
  [{ runs: 2, seed: '', seconds: '' }, ['1', '2']],
  [{ runs: 1, within: 30, eventually: [] }, ['1']],
  [{ runs: 1, operations: false, writes: undefined }, ['1']],
])('with %j, fuzz runs the seeds %j', async (options, seeds) => {
  expect(await listSeeds(options)).toEqual(seeds);
});

test.each([
  { seed: 'three' },
  { runs: Number.NaN },
  { seconds: '1m' },
  { faults: 3 },
  { nodes: { peer: 3 } },
  { loss: ['1%', '5%'] },
  { expect: { kept: 'always' } },
  { hunt: { nodes: [2, 3] } },
  { workload: [{ read: '1/s' }, { read: '2/s' }] },
  { faults: [null] },
  { operations: ['read'] },
  { operations: { read: 2 } },
  { writes: 'write' },
  { within: 30, eventually: ['kept'] },
  { always: 5 },
])('fuzz refuses %j by its name', async (options) => {
  expect(await listSeeds(options)).toMatch(new RegExp(`^fuzz: ${Object.keys(options)[0]}: .*expected`));
});

test('an unknown property gets the names of the properties, and none of a metric', async () => {
  const message = await listSeeds({ eventually: ['progres'] });
  expect(message).toMatch(/"progres", expected a property, one of: .*correct results\n.*did you mean "progress"/);
  expect(message).not.toContain('messages');
});

test.each([
  [{ faults: 'crash' }, { faults: ['crash'] }],
  [{ loss: ['0%', '5%'] }, { loss: '5%' }],
  [{ workload: { read: { rate: '2/s' } } }, { operations: { read: { rate: '2/s' } } }],
  [{ workload: [{ read: '2/s' }], operations: { write: '1/s' } }, { operations: { read: '2/s', write: '1/s' } }],
])('%j has only one reading', (written, meant) => {
  expect(respellOptions(written)).toEqual(meant);
});

test('churn without an end stops at the calm phase, if a deadline must follow it', () => {
  const load = (checks) => loadVariations(chord, { nodes: 4, churn: { joins: '6/min' }, ...checks }, Error).base;
  const endUs = (checks) => planForSeed(load(checks), '1', systemsWith(chord)).churn[0].untilUs;
  expect(endUs({ eventually: ['ideal ring'], calm: '40s' })).toBe(40e6);
  expect(endUs({ eventually: ['ideal ring'], churn: { joins: '6/min', until: undefined } })).toBe(30e6);
  expect(endUs({ always: ['at most one ring'], duration: '2m' })).toBeGreaterThan(40e6);
});

test.each([{ churn: { joins: '6/min', from: '40s' } }, { writes: { upload: { rate: '1/s', from: '40s' } } }])(
  'the default calm phase follows the start of %j',
  (late) => {
    const { base } = loadVariations(chord, { nodes: 4, eventually: ['ideal ring'], ...late }, Error);
    expect(base.scenario.network).toEqual({ calm: '1m10s' });
  },
);

test('an empty entry of churn is reported with its path', () => {
  expect(() => loadVariations(chord, { churn: [null], eventually: ['ideal ring'] }, Error)).toThrow('fuzz: churn.0');
});
