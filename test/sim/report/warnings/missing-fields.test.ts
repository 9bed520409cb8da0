import { expect, test } from 'vitest';
import { liveProcesses as listInJudges } from '../../../../protocols/common/world.ts';
import { liveProcesses, Simulation, type System } from '../../../../sim/index.ts';
import { loadText } from '../../../support/load-text.ts';
import { collectWarnings } from '../../../support/sim/warnings.ts';
import { countersWith, TWO_REQUESTS } from '../../../support/systems/counters.ts';

function warningsFor(check: System['properties'][string]['check']): readonly string[] {
  const systems = new Map([['counters', countersWith(check)]]);
  const simulation = new Simulation(loadText(`${TWO_REQUESTS}expect: { fine: always }`, { systems }).plan, {
    freeze: true,
  });
  simulation.run();
  return collectWarnings(simulation);
}

test('a misspelt field is named, with the field that was probably meant', () => {
  expect(warningsFor((world) => liveProcesses(world).every(({ state }) => !(state.cuont > 0)))).toEqual([
    'The property "fine" may be unable to fail: it reads state.cuont, which does not exist at the end of the run; did you mean "count"?',
  ]);
});

test.each([
  ['record.node', (world) => !world.ended().some(({ node }) => node === 0)],
  ['operation.key', (world) => !world.ended().some(({ operation }) => operation.key)],
  ['outcome.valeu', (world) => !world.ended().some(({ outcome }) => outcome.valeu)],
  ['process.alive', (world) => !world.named('peer-0').alive],
  ['config.peers', (world) => !world.config.peers],
])('%s is found', (field, check) => {
  expect(warningsFor(check)).toEqual([expect.stringContaining(` ${field}, `)]);
});

test.each([
  [
    'reads what exists',
    (world) => world.ended().every(({ issuer, outcome }) => outcome.value <= world.process(issuer).state.count),
  ],
  ['asks whether a field exists', (world) => !('leader' in world.process(0).state)],
  ['lists the live processes as the built-in judges do', (world) => listInJudges(world).length > 0],
  ['serializes a state', (world) => JSON.stringify(world.process(0).state) !== ''],
  ['has failed', (world) => world.process(0).state.cuont === 0],
])('there is no warning about a property that %s', (_, check) => {
  expect(warningsFor(check)).toEqual([]);
});
