import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { eachLive } from '../../../lib/protocol.ts';
import { chord } from '../../../lib/systems.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { runFuzz } from '../../support/fuzz.ts';

const folder = temporaryFolder();
const read = (file: string) => readFileSync(join(folder, '__failures__', file), 'utf8');
const fuzzRing = (options: object) =>
  runFuzz(chord, { nodes: 5, config: { idBits: 8 }, duration: '20s', faults: ['crash'], runs: 3, ...options }, folder);

const hasFingers = (world) =>
  eachLive(world, ({ state }) =>
    state.fingers.filter((finger) => finger && world.alive(finger.address)).length >= 4 ? null : 'has few live fingers',
  );

function throwsWithoutFingers(world) {
  if (hasFingers(world) !== null) throw new Error('few fingers');
}

test.each([hasFingers, throwsWithoutFingers])('a counterexample keeps what the test has fixed: %o', async (mine) => {
  const script = [{ at: '0s', lookup: { node: 'any', key: 7 } }];
  const { failure } = await fuzzRing({ script, always: ['at most one ring', { mine }] });
  const found = parse(read('test.yaml'));
  expect([found.nodes ?? found.config.ids.length, found.config.idBits, found.script]).toEqual([5, 8, script]);
  expect(read('test.yaml')).not.toContain('it fails');
  expect(read('test.html')).toMatch(/bookmark: \\"Violated: (mine|no exception)/);
  expect(failure).toMatch(/replay \S+test\.html --lesson/);
});

function forgetsToReturn(world) {
  eachLive(world, () => 'is wrong');
}

test.each([
  ['outcome.route.length', { always: (world) => !world.ended().some(({ outcome }) => outcome?.route.length > 0) }],
  ['no "return"', { always: forgetsToReturn }],
  ['no state and no result', { always: (world) => !world.ended().some(({ operation }) => operation.kind === 'get') }],
  ['never false', { eventually: (world) => world.size > 0 }],
])('a property that cannot fail gets a warning: %s', async (text, checks) => {
  const { failure, warnings } = await fuzzRing({ operations: { lookup: '1/s' }, ...checks });
  expect(failure).toBeNull();
  expect(warnings.join()).toContain(text);
});
