import { expect, test } from 'vitest';
import { resultsOf } from '../../../../lib/protocol.ts';
import { supernode } from '../../../../lib/systems.ts';
import { simulate } from '../../../../lib/test.ts';
import { ask, clerks, clerksReport, script } from '../../../support/systems/clerks.ts';
import { counters, TWO_REQUESTS } from '../../../support/systems/counters.ts';

test.each([
  ['honest: always', '', 'no operation'],
  ['honest: always', script(ask('1s', '1m')), 'no operation'],
  ['honest: always', script(ask('1s')), undefined],
  ['honest: always', `measure: { from: 5s }\n${script(ask('1s'))}`, undefined],
  ['open: always', '', undefined],
])('"%s" with %j lacks %s', (expectation, lines, cause) => {
  const [{ result, unchecked }] = clerksReport(`expect: { ${expectation} }\n${lines}`).expectations;
  expect([result, unchecked]).toEqual([cause === undefined ? 'passed' : 'undecided', cause]);
});

test.each([
  [[], [expect.stringContaining('no find had a result')]],
  [{ addResource: '1/s' }, [expect.stringContaining('no find had a result')]],
  [{ find: '1/s' }, []],
])('"no false negative" needs searches, and has the workload %j', (workload, failures) => {
  const scenario = {
    variant: 'hardened',
    nodes: 4,
    duration: '8s',
    workload,
    expect: { 'no false negative': 'always' },
  };
  expect(simulate(supernode, scenario).finish().failures).toEqual(failures);
});

test('without a judge, no result can be wrong', () => {
  const { failures } = simulate(counters(), `${TWO_REQUESTS}expect: { nexts wrong: 0% }`).finish();
  expect(failures).toEqual([expect.stringContaining('has no judge')]);
});

test('a property that the system requires holds without operations', () => {
  const properties = { honest: { ...clerks.properties.honest, isRequired: true } };
  expect(simulate({ ...clerks, properties }, { duration: '1s' }).finish().failures).toEqual([]);
});

const isDone = ({ outcome }) => outcome.kind === 'done';
const ofKind = (world, kind) => world.ended().filter(({ operation }) => operation.kind === kind);

test.each([
  ['selects no result', (world) => resultsOf(world, 'call').every(isDone), 'undecided'],
  ['filters out all results', (world) => ofKind(world, 'call').every(isDone), 'undecided'],
  ['selects results', (world) => resultsOf(world, 'ask').every(isDone), 'passed'],
  ['counts results', (world) => ofKind(world, 'ask').length < 5, 'passed'],
  [
    'has results in one part',
    (world) => ['ask', 'call'].every((kind) => resultsOf(world, kind).every(isDone)),
    'passed',
  ],
  [
    'checks the states too',
    (world) => resultsOf(world, 'call').every(isDone) && world.process(0).state.isOpen,
    'passed',
  ],
])("a system's property that %s", (_, holds, result) => {
  const check = (world) => (holds(world) ? null : { message: 'it is false', processes: [] });
  const system = { ...clerks, properties: { ...clerks.properties, mine: { description: '', check } } };
  const run = simulate(system, `system: clerks\nduration: 5s\nexpect: { mine: always }\n${script(ask('1s'))}`);
  expect(run.finish().report.expectations[0].result).toBe(result);
});
