/** The oracle of an explanation without a fix is the faulty step that `why` finds with it. */
import { readdirSync } from 'node:fs';
import { expect, test } from 'vitest';
import { formatSteps } from '../../../../sim/tools/why/trace-text.ts';
import { withFamousSystems } from '../../../support/sim/famous.ts';
import { explained, planIn, questionIn } from '../../../support/sim/why.ts';

/** These folders have Raft itself and its lessons, and no bug. */
const CORRECT = ['raft', 'raft-leader-election', 'raft-log-replication'];
const BUGS = readdirSync('docs/examples/famous').filter((name) => !name.includes('.') && !CORRECT.includes(name));
/** Their faulty step is one of many equal retries: the last one at which the fix still comes in time. */
const REPEATED = ['retry-storm', 'two-phase-commit'];
const MAX_LINES = 80;

test.each(BUGS)('with its fix hidden, the counterexample of %s has the faulty step', async (name) => {
  const plan = planIn(`docs/examples/famous/${name}/${name}.yaml`, [], withFamousSystems);
  const question = await questionIn(plan);
  const faulty = explained(plan, question).steps.find(({ isFaulty }) => isFaulty);
  const { steps } = explained({ ...plan, system: { ...plan.system, variants: {}, flaws: {} } }, question);
  expect(steps.some(({ isFaulty }) => isFaulty)).toBe(false);
  if (REPEATED.includes(name)) expect(steps.map(({ text }) => text).join('\n')).toContain(faulty?.text);
  else expect(steps.map(({ step }) => step.event.number)).toContain(faulty?.step.event.number);
  expect(formatSteps(steps).length).toBeLessThanOrEqual(MAX_LINES);
});
