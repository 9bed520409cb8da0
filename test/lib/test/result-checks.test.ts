import { expect, test } from 'vitest';
import { eachPair, liveProcesses, resultsOf } from '../../../lib/protocol.ts';
import { withChecks } from '../../../lib/test/checks.ts';
import { loadVariations } from '../../../lib/test/variations.ts';
import { copies } from '../../support/systems/copies.ts';

/** When the faults of a test with this check end. All that a seed draws follows from that time. */
function findEndOfFaultsUs(mine: object): number {
  const eventually = { mine };
  const options = { nodes: 3, faults: ['crash'], operations: { echo: '1/s' }, within: '20s', eventually };
  return loadVariations(withChecks(copies, [eventually]), options, Error).base.untilUs;
}

const [LATE_US, EARLY_US] = [40e6, 30e6];
const hasCrash = (world) => liveProcesses(world).length < world.size;
const listEchoes = (world) => resultsOf(world, 'echo');
const own = { eachPair: () => null, resultsOf: () => null };

test.each([
  ['reads states', (world) => liveProcesses(world).length > 0],
  ['calls its own eachPair', () => own.eachPair()],
  ['calls its own resultsOf', () => own.resultsOf()],
  ['mentions a helper', () => 'resultsOf'.length > 0],
  ['throws', () => own.resultsOf().length],
])('a check that %s leaves the faults all their time', (_, check) => {
  expect(findEndOfFaultsUs(check)).toBe(LATE_US);
});

test.each([
  ['calls resultsOf', (world) => resultsOf(world, 'echo').length >= 0],
  ['calls it through another function', (world) => listEchoes(world).length >= 0],
  ['is made by eachPair', eachPair(['echo'], ['echo'], () => null)],
  ['calls it only late', (world) => world.nowUs < 50e6 || resultsOf(world, 'echo').length >= 0],
  ['calls it only after a crash', (world) => !hasCrash(world) || resultsOf(world, 'echo').length >= 0],
  ['throws after the call', (world) => resultsOf(world, 'echo')[0].id >= 0],
  ['has a memory', { init: () => 0, observe: () => 0, check: (world) => resultsOf(world, 'echo').length >= 0 }],
])('a check that %s gets time for operations', (_, check) => {
  expect(findEndOfFaultsUs(check)).toBe(EARLY_US);
});
