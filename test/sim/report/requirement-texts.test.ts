/** What the report says of a property: each requirement, for each way in which it can become true and false. */
import { expect, it } from 'vitest';
import type { Expectation } from '../../../sim/index.ts';
import { evaluate } from '../../../sim/report/expectation.ts';
import { classifyGap, falseIntervals } from '../../../sim/report/requirement.ts';
import { inLine } from '../../support/lines-of.ts';
import { loadText } from '../../support/load-text.ts';
import { type Look, watchOf } from './looks.ts';

const SECOND = 1_000_000;
const END = 10;
const LAST_FAULT = 4;

const at = (second: number, holds: boolean): Look => ({ timeUs: second * SECOND, holds });

const STORIES: Readonly<Record<string, readonly Look[]>> = {
  'always true': [at(0, true)],
  'never true': [at(0, false)],
  'true from 3s on': [at(0, false), at(3, true)],
  'true from 5s on': [at(0, false), at(5, true)],
  'true from 8s on': [at(0, false), at(8, true)],
  'false from 5s on': [at(0, true), at(5, false)],
  'false from 5s to 7s': [at(0, true), at(5, false), at(7, true)],
  'true from 3s to 5s': [at(0, false), at(3, true), at(5, false)],
  'true at 5s, for no time': [at(0, false), at(5, true), at(5, false)],
};

const REQUIREMENTS = [
  'always',
  'always from 6s',
  'always from 1s until 4s',
  'never',
  'sometimes',
  'violated',
  'violated for good',
  'eventually by 4s',
  'eventually within 3s of the last fault',
  'stable after 4s',
  'stable within 3s of the last fault',
];

function expectationOf(requirement: string): Expectation {
  const faults = `faults: [ { at: ${LAST_FAULT}s, crash: greeter-1 } ]`;
  return loadText(`system: greeters\nduration: ${END}s\n${faults}\nexpect: [ all are up: ${requirement} ]\n`).plan
    .expect[0];
}

/** What is said at a second of the run, and what each gap up to then means. */
function said(expectation: Expectation, story: readonly Look[], second: number, hasFault = true): string {
  const nowUs = second * SECOND;
  const watch = watchOf(story.filter(({ timeUs }) => timeUs <= nowUs));
  const lastDisturbanceUs = hasFault && second >= LAST_FAULT ? LAST_FAULT * SECOND : null;
  const run = { nowUs, finished: second === END, lastDisturbanceUs };
  const metric = () => ({ value: null, why: '', unit: '' });
  const { result, standing, brief, finding, text, line, subject, requirement, ...numbers } = evaluate(expectation, {
    ...run,
    watch: () => watch,
    metric,
  });
  const gaps = falseIntervals(watch).map((gap) => classifyGap(expectation.requirement, gap, run));
  const known = Object.entries(numbers).filter(([, value]) => value !== null && value !== '');
  const parts = [`${result} (${standing})`, brief, finding, inLine(Object.fromEntries(known)), gaps.join(', ')];
  return `    ${String(second).padStart(2)}s  ${parts.join(' | ')}`.trimEnd();
}

it('says whether a property meets its requirement, when, and by how much', async () => {
  const lines = REQUIREMENTS.flatMap((requirement) => {
    const expectation = expectationOf(requirement);
    const stories = Object.entries(STORIES).flatMap(([name, story]) => [
      `  ${name}`,
      ...[2, 6, END].map((second) => said(expectation, story, second)),
    ]);
    const calm = requirement.includes('last fault')
      ? ['  without a fault', said(expectation, STORIES['always true'], 6, false), said(expectation, [], END, false)]
      : [];
    return [requirement, ...stories, ...calm, ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot('testdata/requirements.txt');
});
