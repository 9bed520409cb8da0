/** What is found of an expectation exactly at a deadline or a bound, and after a check gave up. */
import { describe, expect, test } from 'vitest';
import type { PropertyMonitor } from '../../sim/engine/measure/monitors.ts';
import { evaluate, type MetricValue } from '../../sim/report/expectation.ts';
import {
  classifyGap,
  decide,
  falseIntervals,
  isDecidedAtTheEnd,
  type PropertyRequirement,
  truthInEachState,
} from '../../sim/report/requirement.ts';
import { inLine } from '../support/lines-of.ts';
import { watchOf } from './looks.ts';

/** `0+ 3-`: true at 0, false at 3. Times are microseconds, and a run ends at 10. */
const watchIn = (story: string, nowUs = 10) =>
  watchOf(
    story
      .split(' ')
      .map((look) => ({ timeUs: Number.parseInt(look, 10), holds: look.endsWith('+') }))
      .filter(({ timeUs }) => timeUs <= nowUs),
  );

const runAt = (nowUs: number) => ({ nowUs, finished: nowUs === 10, lastDisturbanceUs: nowUs >= 3 ? 3 : null });

function found(requirement: PropertyRequirement, watch: PropertyMonitor, nowUs = 10) {
  const subject = { kind: 'property', name: 'it' } as const;
  const metric = () => ({ value: 0, unit: '' });
  return evaluate({ text: '', place: null, subject, requirement }, { ...runAt(nowUs), watch: () => watch, metric });
}

const FROM_3 = { kind: 'instant', us: 3 } as const;
const LAST_FAULT = { kind: 'last fault' } as const;

test('a window from 3us to 6us, with changes and looks at both of its ends', async () => {
  const requirements: Readonly<Record<string, PropertyRequirement>> = {
    'always from 3us until 6us': { kind: 'always', fromUs: 3, untilUs: 6 },
    'eventually within 3us of 3us': { kind: 'eventually', withinUs: 3, since: FROM_3 },
    'stable within 3us of 3us': { kind: 'stable', withinUs: 3, since: FROM_3 },
    'stable within 3us of the last fault': { kind: 'stable', withinUs: 3, since: LAST_FAULT },
    'stable within 7us of the last fault': { kind: 'stable', withinUs: 7, since: LAST_FAULT },
    'eventually within 8us of the last fault': { kind: 'eventually', withinUs: 8, since: LAST_FAULT },
  };
  const stories = ['0-', '0- 3+', '0- 6+', '0- 7+', '0+ 3-', '0+ 6-', '0+ 7- 8+', '0- 4+ 5-'];
  const lines = Object.entries(requirements).flatMap(([text, requirement]) => [
    text,
    ...stories.flatMap((story) => [
      `  ${story}`,
      ...[2, 3, 6, 8, 10].map((nowUs) => {
        const watch = watchIn(story, nowUs);
        const { standing, brief, finding, measured, margin, firstViolatedUs } = found(requirement, watch, nowUs);
        const gaps = falseIntervals(watch).map((gap) => classifyGap(requirement, gap, runAt(nowUs)));
        const numbers = inLine([measured, margin, firstViolatedUs]).replaceAll('null', '-');
        const sentence = finding.replace(`; the run ended early, at ${nowUs}us`, ' …');
        return `    ${nowUs} ${[standing, brief, sentence, numbers, gaps.join(' ')].join(' | ')}`.trimEnd();
      }),
    ]),
  ]);
  const legend = 'Each line: now, standing | brief | finding | [measured, margin, first violated] | each gap';
  await expect(`${[legend, ...lines].join('\n')}\n`).toMatchFileSnapshot('findings-at-limits.txt');
});

describe('after a check gave up', () => {
  const gaveUp = (story: string) => ({ ...watchIn(story), gaveUp: { timeUs: 8, message: 'too much to do' } });

  test.each<[PropertyRequirement, string, string]>([
    [{ kind: 'always', fromUs: 0, untilUs: 10 }, '0+ 4-', 'broken'],
    [{ kind: 'always', fromUs: 0, untilUs: 10 }, '0+', 'open'],
    [{ kind: 'never' }, '0- 4+', 'broken'],
    [{ kind: 'never' }, '0-', 'open'],
    [{ kind: 'sometimes' }, '0- 4+', 'met'],
    [{ kind: 'sometimes' }, '0-', 'open'],
    [{ kind: 'violated' }, '0+ 4-', 'met'],
    [{ kind: 'violated' }, '0+', 'open'],
    [{ kind: 'violated for good' }, '0+ 4-', 'open'],
    [{ kind: 'stable', withinUs: 3, since: FROM_3 }, '0+', 'open'],
  ])('only what was seen counts: %j, %s', (requirement, story, standing) => {
    expect(decide(requirement, gaveUp(story), runAt(10))).toEqual({
      status: standing,
      atUs: standing === 'open' ? null : 4,
    });
  });

  test('an open expectation says so, and a decided one does not', () => {
    expect(found({ kind: 'never' }, gaveUp('0-'))).toMatchObject({
      result: 'undecided',
      brief: 'its check gave up',
      finding: 'its check gave up at 8us: too much to do',
    });
    expect(found({ kind: 'never' }, gaveUp('0- 4+')).finding).toBe('true at 4us');
  });
});

test.each([
  ['0+ 1- 2+ 4-', 'false at 4us: broken at 4'],
  ['0+ 1- 2+ 4- 5+', 'false at 4us'],
  ['0+ 1- 2+ 4- 5+ 6-', 'false at 4us'],
])('a later violation has its message only while it lasts: %s', (story, finding) => {
  expect(found({ kind: 'always', fromUs: 3, untilUs: 10 }, watchIn(story)).finding).toBe(finding);
});

test.each([
  ['always', false, true],
  ['never', false, false],
  ['sometimes', false, null],
  ['violated', false, true],
  ['violated for good', true, null],
  ['eventually', true, null],
  ['stable', true, null],
  ['bounds', false, null],
] as const)('%s is decided at the end: %s; its truth in each state: %s', (kind, isAtTheEnd, truth) => {
  expect([isDecidedAtTheEnd(kind), truthInEachState(kind)]).toEqual([isAtTheEnd, truth]);
});

describe('bounds', () => {
  function told(min: number | null, max: number | null, measured: MetricValue, nowUs = 10, fault: number | null = 3) {
    const subject = { kind: 'metric', name: 'it', statistic: null } as const;
    const { standing, brief, finding, margin } = evaluate(
      { text: '', place: null, subject, requirement: { kind: 'bounds', min, max } },
      { ...runAt(nowUs), lastDisturbanceUs: fault, watch: () => undefined, metric: () => measured },
    );
    return [standing, brief, finding, margin];
  }
  const EARLY = 'the run ended early, at 5us';

  test.each([
    [2, 4, 2, 10, ['met', '', '2', 0]],
    [2, 4, 4, 10, ['met', '', '4', 0]],
    [2, 9, 3, 10, ['met', '3', '3', 1]],
    [2, 4, 1.5, 10, ['broken', '1.5', '1.5, too little', -0.5]],
    [2, 4, 5, 10, ['broken', '5', '5, too much', -1]],
    [null, null, 5, 10, ['met', '5', '5', null]],
    [2, 4, 2, 5, ['holding', 'so far', `2 so far; ${EARLY}`, 0]],
    [2, 9, 3, 5, ['holding', '3 so far', `3 so far; ${EARLY}`, 1]],
    [2, 4, 1.5, 5, ['open', '1.5 so far', `1.5 so far; ${EARLY}`, -0.5]],
    [2_000, 4_000, 1_999.75, 10, ['broken', '2,000 (1999.75)', '2,000 (1999.75), too little', -0.25]],
    [2_000, 4_000, 4_000.25, 10, ['broken', '4,000 (4000.25)', '4,000 (4000.25), too much', -0.25]],
  ])('from %s to %s with %s at %s', (min, max, value, nowUs, expected) => {
    expect(told(min, max, { value, unit: '' }, nowUs)).toEqual(expected);
  });

  test.each([
    ['longer than the bound since the last fault', 6, 'us', 10, 3, 'broken'],
    ['as long as the bound', 7, 'us', 10, 3, 'open'],
    ['longer than the bound since the start', 9, 'us', 10, null, 'broken'],
    ['as long as the bound since the start', 10, 'us', 10, null, 'open'],
    ['for rounds, which cannot be compared with a time', 99, 'rounds', 10, 3, 'broken'],
    ['without an upper bound', null, 'rounds', 10, 3, 'open'],
    ['in a run that ended early', 1, 'us', 9, 3, 'open'],
  ])('of a time that goes on, %s', (_, max, unit, nowUs, fault, standing) => {
    const measured = { value: null, unit, why: 'it goes on', isUnended: true };
    expect(told(0, max, measured, nowUs, fault)).toEqual([standing, 'no value', 'it goes on', null]);
  });
});
