import { expect, test } from 'vitest';
import { explain, minimize, modelCheck } from '../../../../lib/index.ts';
import { simulate } from '../../../../lib/test.ts';
import { acceptAll } from '../../../../sim/contract/no-judge.ts';
import { isLong } from '../../../support/long.ts';
import { copies } from '../../../support/systems/copies.ts';

const ALWAYS = [{ 'correct results': 'always' }];
const SETTLED = 'stable within 5s of the last fault';
const faults = [{ at: '10s', pause: { nodes: 1, for: '1s' } }];
const scenarioWith = (requirement: string, replies: Record<string, string>) => ({
  ...{ nodes: 2, faults, expect: [{ 'correct results': requirement }] },
  script: Object.entries(replies).map(([at, reply]) => ({ at, echo: { node: 0, reply } })),
});

test.each([
  ['passed', 'always', { '1s': 'correct', '2s': 'failed' }],
  ['failed', 'always', { '1s': 'wrong', '20s': 'correct' }],
  ['undecided', 'always', { '1s': 'failed' }],
  ['passed', 'always from 2s until 4s', { '1s': 'wrong', '3s': 'correct', '5s': 'wrong' }],
  ['undecided', 'always until 4s', { '5s': 'correct' }],
  ['passed', SETTLED, { '8s': 'wrong', '15s': 'wrong', '16s': 'correct' }],
  ['failed', SETTLED, { '16s': 'wrong', '20s': 'correct' }],
  ['undecided', SETTLED, { '8s': 'correct', '15s': 'correct' }],
  ['passed', 'violated', { '1s': 'wrong' }],
])('%s: %s, with %j, also after a rewind', (result, requirement, replies) => {
  const run = simulate(copies, scenarioWith(requirement, replies));
  const start = run.simulation.snapshot();
  const { expectations } = run.finish().report;
  expect(expectations[0].result).toBe(result);
  run.simulation.restore(start);
  expect(run.finish().report.expectations).toEqual(expectations);
});

test('a system without a judge cannot expect it', () => {
  const unjudged = { ...copies, judge: { ...copies.judge, verdict: acceptAll } };
  expect(() => simulate(unjudged, { expect: ALWAYS })).toThrow(/no judge/);
});

test.each([
  ['correct', /^null$/],
  ['wrong', /echo at peer-0/],
  ['failed', /^undecided/],
])('a test can ask for it without an expectation: %s', (reply, text) => {
  const run = simulate(copies, { ...scenarioWith('always', { '1s': reply }), expect: [] }).finish();
  expect(String(run.violation('correct results'))).toMatch(text);
});

test.each([
  ['correct', 'passed'],
  ['wrong', 'failed'],
])('a model check of a %s result has %s', async (reply, result) => {
  expect(await modelCheck(copies, { ...scenarioWith('always', { '1s': reply }), faults: [] })).toMatchObject({
    result,
  });
});

test.each(['always', SETTLED, ...(isLong ? ['stable within 5s of quiescence'] : [])])(
  '%s shrinks to one operation, which is explained',
  async (requirement) => {
    const workload = [{ echo: { rate: '0.5/s', reply: 'wrong' } }];
    const network = { loss: '5%', calm: '12s' };
    const small = await minimize(copies, { ...scenarioWith(requirement, {}), duration: '25s', workload, network });
    expect(small).toMatchObject({ size: { after: { operations: 1, faults: 0 } }, leftToChance: [] });
    expect((await explain(copies, small.scenario)).summary.join()).toMatch(/echo at .*"wrong"/);
  },
);

test('the explanation skips a wrong result of the settling time', async () => {
  const { question } = await explain(copies, scenarioWith(SETTLED, { '8s': 'wrong', '12s': 'wrong', '20s': 'wrong' }));
  expect(question).toMatch(/at 20s/);
});
