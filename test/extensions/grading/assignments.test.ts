import { expect, test } from 'vitest';
import {
  createAssignments,
  findAssignedLesson,
  findAssignedScenario,
  titleOf,
} from '../../../extensions/grading/assignments.ts';
import type { Recording } from '../../../sim/recording/recording.ts';
import { LESSON_DRAFTS, SCENARIO } from '../../support/cli/small-course.ts';
import { plainDraft, recordDraft, withScenario } from '../../support/sim/drafts.ts';

const [plain, first, second, extra] = [plainDraft(SCENARIO), ...Object.values(LESSON_DRAFTS)].map((text) =>
  recordDraft(text),
);
const scenarioOf = (text: string, file = 'a.yaml') => ({ scenario: { file, text }, seed: null, overrides: [] });

test("a teacher's submissions are no assignments, and a plain recording is one only if it is alone", () => {
  const [submission, scenario] = [{ ...second, sheet: { name: 'Ana', notes: '' } }, scenarioOf(SCENARIO)];
  expect(createAssignments([extra, plain, first, submission, scenario], true)).toEqual({
    areNamed: true,
    lessons: [first],
    scenarios: [scenario, extra],
  });
  expect(createAssignments([plain, submission], true).scenarios).toEqual([plain]);
});

test("a submission belongs to the teacher's lesson with its questions, or else its steps, or else its title", () => {
  const exercise = { ...second.lesson?.exercise, seeds: [2] };
  const sameSteps = { ...second, lesson: { ...second.lesson, exercise, title: 'Other' } } as Recording;
  const among = (...lessons: Recording[]) => findAssignedLesson(second, { areNamed: true, lessons, scenarios: [] });
  expect(among(first, sameSteps, second)).toBe(second);
  expect(among(first, sameSteps)).toBe(sameSteps);
  expect(among(plain, first)).toBe(first);
  expect(among(plain)).toBeUndefined();
});

test('a run belongs to the recording that it continues, or else the scenario with its text, or else its title', () => {
  const [longer, same] = [SCENARIO.replace('4s', '5s'), SCENARIO].map((text) => scenarioOf(text));
  const find = (run: Recording) => findAssignedScenario(run, createAssignments([extra, longer, same], true));
  expect(find(extra)).toBe(extra);
  expect(find(plain)).toBe(same);
  expect(find(withScenario(plain, SCENARIO.replace('4s', '6s')))).toBe(longer);
  expect(find(withScenario(plain, 'title: Other'))).toBeUndefined();
});

test('a scenario that cannot be parsed has the name of its file as its title', () => {
  expect(titleOf(scenarioOf('title: [', 'a/b.yaml'))).toBe('b.yaml');
});
