import { expect, test } from 'vitest';
import { explain } from '../../../lib/index.ts';
import { replaceExpectations, replaceRawExpectations } from '../../../sim/scenario/replace-expectations.ts';
import { planFromRaw, runPlan } from '../../../sim/tools/runs/run.ts';
import { copies } from '../../support/systems/copies.ts';

const echo = (at: string, reply: string) => ({ at, echo: { node: 0, reply } });
const [RESULTS, PROGRESS] = [{ 'correct results': 'stable after 1s' }, { progress: 'stable after 10s' }];
/** The failure lies between the two settling times. */
const SCENARIO = {
  system: 'copies',
  nodes: 2,
  duration: '30s',
  script: [echo('5s', 'failed'), echo('20s', 'correct')],
};
const toPlan = (scenario) => planFromRaw(scenario, new Map([['copies', copies]]));

test.each([
  [0, PROGRESS, false],
  [{ echo: 0 }, PROGRESS, false],
  [{ write: 0 }, PROGRESS, true],
  [0, { converged: 'always' }, true],
])('with the budget %j, "correct results" keeps its verdict when %j is dropped', (errorBudget, other, fails) => {
  const scenario = { ...SCENARIO, errorBudget, expect: [RESULTS, other] };
  const plan = toPlan(scenario);
  const plans = [
    plan,
    replaceExpectations(plan, [plan.expect[0]]),
    toPlan(replaceRawExpectations(scenario, [RESULTS])),
  ];
  expect(plans.map((each) => runPlan(each, {}).failures.length > 0)).toEqual([fails, fails, fails]);
});

test('`why` explains a budget that "correct results" has checked', async () => {
  const explanation = await explain(copies, { ...SCENARIO, errorBudget: 0, expect: [RESULTS] });
  expect(JSON.stringify(explanation)).toContain('exceeds its error budget');
});
