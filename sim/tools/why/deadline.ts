/** A property may have time to become true. Its failure is then complete only at its deadline. */

import { deadlineStartUs } from '../../scenario/deadlines.ts';
import type { Plan } from '../../scenario/plan.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { WhyQuestion } from './question.ts';

/** Whether the question is about an invariant that the initial state violates. Ask at its moment. */
export function isFalseInitially({ us }: WhyQuestion, { plan, monitors }: Simulation): boolean {
  return isInvariant(plan) && us === 0 && monitors[0]?.everHeld === false;
}

/** Ask at the moment of the question. Only the rest of the run shows whether the property missed its deadline. */
export function mayHaveDeadline(question: WhyQuestion, run: Simulation): boolean {
  if (isFalseInitially(question, run)) return false;
  if (findLateStartUs(question, run.plan) !== null) return true;
  return run.monitors[0]?.everHeld === false || (findPatient(run.plan) !== undefined && !isInvariant(run.plan));
}

/** Ask when the property holds again, or at the end of the run. Null if it has missed no deadline. */
export function findDeadlineUs(question: WhyQuestion, run: Simulation): number | null {
  const patient = findPatient(run.plan);
  const falseUntilUs = run.monitors[0].holds ? run.monitors[0].sinceUs - 1 : run.nowUs;
  const dueUs =
    patient !== undefined && 'withinUs' in patient
      ? patient.withinUs + (deadlineStartUs(patient.since, run) ?? 0)
      : (findLateStartUs(question, run.plan) ?? falseUntilUs);
  return dueUs > question.us && dueUs <= falseUntilUs ? dueUs : null;
}

const isInvariant = ({ expect }: Plan) => expect.some(({ requirement }) => requirement.kind === 'always');

/** The time of `always from`, if the property became false before. Only then does that count. */
function findLateStartUs(question: WhyQuestion, { expect }: Plan): number | null {
  const us = Math.min(
    ...expect.flatMap(({ requirement }) => (requirement.kind === 'always' ? requirement.fromUs : [])),
  );
  return question.kind === 'property' && us > question.us && us < Infinity ? us : null;
}

/** A requirement that lets the property be false for a while. */
function findPatient({ expect }: Plan) {
  const requirements = expect.map(({ requirement }) => requirement);
  return requirements.find((each) => 'withinUs' in each || each.kind === 'violated for good');
}
