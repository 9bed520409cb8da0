import { expect, test } from 'vitest';
import { chord } from '../../../../lib/systems.ts';
import { liveProcesses as listInJudges } from '../../../../protocols/common/world.ts';
import { liveProcesses, Simulation } from '../../../../sim/index.ts';
import { evaluateExpectations } from '../../../../sim/report/expectations/assess.ts';
import { loadText } from '../../../support/load-text.ts';
import { collectWarnings } from '../../../support/sim/warnings.ts';
import { countersWith, TWO_REQUESTS } from '../../../support/systems/counters.ts';

function assess(system, text) {
  const { plan } = loadText(`${text}\nexpect: { fine: always }`, { systems: new Map([[system.name, system]]) });
  const simulation = new Simulation(plan, { freeze: true });
  simulation.run();
  return { ...evaluateExpectations(simulation)[0], warnings: collectWarnings(simulation) };
}

const assessCounters = (check, text = TWO_REQUESTS) => assess(countersWith(check), text);

test.each([2, 200])('a misspelt field leaves the property undecided among %i processes', (nodes) => {
  const check = (world) => liveProcesses(world).every(({ state }) => !(state.cuont > 0));
  expect(assessCounters(check, TWO_REQUESTS.replace('nodes: 2', `nodes: ${nodes}`))).toMatchObject({
    result: 'undecided',
    unchecked: 'mistake',
    finding: expect.stringMatching(/state\.cuont.*Did you mean "count"/),
    warnings: [],
  });
});

test.each([
  ['record.node', (world) => !world.ended().some(({ node }) => node === 0)],
  ['outcome.valeu', (world) => !world.ended().some(({ outcome }) => outcome.valeu)],
  ['process.alive', (world) => !world.named('peer-0').alive],
])('so does %s', (field, check) => {
  expect(assessCounters(check)).toMatchObject({ result: 'undecided', brief: expect.stringContaining(field) });
});

test.each([
  ['state.error', (world) => world.process(0).state.error ?? null],
  ['operation.key', (world) => !world.ended().some(({ operation }) => operation.key)],
  ['config.peers', (world) => !world.config.peers],
])('%s may be optional in a system of a user, and only gets a warning', (field, check) => {
  expect(assessCounters(check)).toMatchObject({ result: 'passed', warnings: [expect.stringContaining(field)] });
});

test.each([
  [
    'reads what exists',
    (world) => world.ended().every(({ issuer, outcome }) => outcome.value <= world.process(issuer).state.count),
  ],
  ['asks whether a field exists', (world) => !('cuont' in world.process(0).state)],
  ['reads the optional fields of a process', (world) => !world.process(0).isSaving && !world.process(0).isLeaving],
  ['lists the live processes as the built-in judges do', (world) => listInJudges(world).length > 0],
  ['serializes a state', (world) => JSON.stringify(world.process(0).state) !== ''],
])('a property that %s passes without a warning', (_, check) => {
  expect(assessCounters(check)).toMatchObject({ result: 'passed', warnings: [] });
});

test('a violation counts, whatever the property reads', () => {
  expect(assessCounters((world) => world.process(0).state.cuont === 0).result).toBe('failed');
});

test.each([
  ['hops', 'undecided', /Did you mean "route\.hops"/],
  ['distance', 'undecided', /outcome\.distance/],
  ['reason', 'passed', /held/],
])('outcome.%s of a built-in system is %s', (field, result, finding) => {
  const check = (world) =>
    world.ended().some(({ outcome }) => outcome[field]) ? { message: '', processes: [] } : null;
  const system = { ...chord, properties: { ...chord.properties, fine: { description: '', check } } };
  const text = 'system: chord\nnodes: 3\nduration: 3s\nscript: { at: 1s, lookup: { key: 5 } }';
  expect(assess(system, text)).toMatchObject({ result, finding: expect.stringMatching(finding) });
});
