import { describe, expect } from 'vitest';
import {
  classifyGap,
  decide,
  falseIntervals,
  firstWithin,
  type PropertyRequirement,
  trueSince,
} from '../../../../sim/report/expectations/requirement.ts';
import { runs } from '../../../support/long.ts';
import { fc, it, test } from '../../../support/property.ts';
import { type Look, looks, monitorOf } from './looks.ts';

const at = (...pairs: [number, boolean][]) => monitorOf(pairs.map(([timeUs, holds]) => ({ timeUs, holds })));

const start = { kind: 'instant', us: 0 } as const;
const lastFault = { kind: 'last fault' } as const;
const always: PropertyRequirement = { kind: 'always', fromUs: 20, untilUs: 60 };
const eventually: PropertyRequirement = { kind: 'eventually', withinUs: 50, since: start };
const stable: PropertyRequirement = { kind: 'stable', withinUs: 50, since: start };

/** `0+ 30-` was found true at 0 and false at 30. The last fault was at 5, and the run ends at 100. */
describe('a requirement', () => {
  it.each<[PropertyRequirement, string, number, string, number | null]>([
    [always, '0-', 10, 'open', null],
    [always, '0- 15+', 30, 'holding', null],
    [always, '0- 15+', 60, 'met', null],
    [always, '0- 15+ 40-', 50, 'broken', 40],
    [{ kind: 'never' }, '0-', 50, 'holding', null],
    [{ kind: 'never' }, '0- 30+', 50, 'broken', 30],
    [{ kind: 'sometimes' }, '0-', 50, 'open', null],
    [{ kind: 'sometimes' }, '0- 30+ 31-', 50, 'met', 30],
    [{ kind: 'violated' }, '0- 30+', 50, 'open', null],
    [{ kind: 'violated' }, '0+ 30- 40+', 50, 'met', 30],
    [{ kind: 'violated for good' }, '0+ 30- 40+', 50, 'open', null],
    [{ kind: 'violated for good' }, '0+ 30-', 50, 'holding', 30],
    [{ kind: 'violated for good' }, '0+ 30-', 100, 'met', 30],
    [eventually, '0-', 40, 'open', null],
    [eventually, '0- 30+ 31-', 40, 'met', 30],
    [eventually, '0- 51+', 60, 'broken', null],
    // Another fault may come, and the count begin again.
    [{ ...eventually, since: lastFault }, '0- 30+', 40, 'holding', 30],
    [{ ...eventually, since: lastFault }, '0-', 60, 'open', null],
    [{ ...eventually, since: lastFault }, '0-', 100, 'broken', null],
    [stable, '0- 30+', 40, 'holding', 30],
    [stable, '0- 30+ 60-', 70, 'broken', null],
    [stable, '0- 30+', 100, 'met', 30],
    [stable, '0- 51+', 100, 'broken', 51],
    // The end comes before the deadline, so it is not known.
    [{ ...stable, withinUs: 200 }, '0+', 100, 'open', 0],
  ])('%j, seen %s, is at %d: %s', (requirement, looks, nowUs, standing, atUs) => {
    const monitor = at(
      ...looks.split(' ').map((look): [number, boolean] => [Number.parseInt(look, 10), look.endsWith('+')]),
    );
    const ruling = decide(requirement, monitor, { nowUs, finished: nowUs === 100, lastDisturbanceUs: 5 });
    expect(ruling).toEqual({ status: standing, atUs });
  });
});

describe('gaps', () => {
  it('are the times between the stretches', () => {
    expect(falseIntervals(at([0, true], [10, false], [15, true], [40, false]))).toEqual([
      { fromUs: 10, untilUs: 15 },
      { fromUs: 40, untilUs: null },
    ]);
  });

  it('begin at time 0 where it was false then', () => {
    expect(falseIntervals(at([0, false], [3, true]))).toEqual([{ fromUs: 0, untilUs: 3 }]);
    expect(falseIntervals(at([0, false]))).toEqual([{ fromUs: 0, untilUs: null }]);
  });

  it('may have length 0', () => {
    expect(falseIntervals(at([0, true], [5, false], [5, true]))).toEqual([{ fromUs: 5, untilUs: 5 }]);
    expect(falseIntervals(at([0, false], [0, true]))).toEqual([{ fromUs: 0, untilUs: 0 }]);
  });

  it('do not exist if it was always true, or never checked', () => {
    expect(falseIntervals(at([0, true]))).toEqual([]);
    expect(falseIntervals({ holds: null, trueIntervals: [], firstViolation: null })).toEqual([]);
  });
});

describe('the first instant within a window', () => {
  const stretches = [
    { fromUs: 10, untilUs: 20 },
    { fromUs: 30, untilUs: 30 },
    { fromUs: 50, untilUs: null },
  ];
  it.each([
    [0, 5, null],
    [0, 10, 10],
    [12, 100, 12],
    // What ended as the window began is not in it; an instant is.
    [20, 25, null],
    [20, 30, 30],
    [30, 40, 30],
    [31, 49, null],
    [31, 60, 50],
    [70, 80, 70],
    // Nothing of the window has come yet.
    [70, 60, null],
  ])('from %d to %d is %j', (fromUs, untilUs, expected) => {
    expect(firstWithin(stretches, fromUs, untilUs)).toBe(expected);
  });
});

test.prop([looks], { numRuns: runs(300) })('stretches and gaps say what each look saw', (seen: readonly Look[]) => {
  const monitor = monitorOf(seen);
  const covers = (stretch: { fromUs: number; untilUs: number | null }, us: number) =>
    stretch.fromUs <= us && (stretch.untilUs === null || us <= stretch.untilUs);
  for (const { timeUs, holds } of seen) {
    expect((holds ? monitor.trueIntervals : falseIntervals(monitor)).some((stretch) => covers(stretch, timeUs))).toBe(
      true,
    );
  }
  const last = seen[seen.length - 1];
  expect(trueSince(monitor) !== null).toBe(last.holds);
});

const us = fc.integer({ min: 0, max: 60 });
const requirements: fc.Arbitrary<PropertyRequirement> = fc.oneof(
  fc.tuple(us, us).map(([a, b]) => ({ kind: 'always', fromUs: Math.min(a, b), untilUs: Math.max(a, b) }) as const),
  fc.constant({ kind: 'violated for good' } as const),
  fc
    .tuple(fc.constantFrom('eventually' as const, 'stable' as const), us, us)
    .map(([kind, withinUs, since]) => ({ kind, withinUs, since: { kind: 'instant', us: since } }) as const),
);

test.prop([requirements, looks], { numRuns: runs(5000) })(
  'a requirement is broken just when some time in which the property was false is called wrong',
  (requirement, seen) => {
    const monitor = monitorOf(seen);
    const run = { nowUs: 200, finished: true, lastDisturbanceUs: null };
    const meanings = falseIntervals(monitor).map((gap) => classifyGap(requirement, gap, run));
    const { status: standing } = decide(requirement, monitor, run);
    if (requirement.kind === 'violated for good') {
      if (monitor.lastBreak?.timeUs !== 0) expect(meanings.includes('shown')).toBe(standing === 'met');
      return;
    }
    // A gap does not tell that the property was true for an instant of length 0, just before it.
    const hasInstant = monitor.trueIntervals.some(({ fromUs, untilUs }) => fromUs === untilUs);
    if (requirement.kind === 'eventually' && hasInstant) return;
    expect(meanings.includes('wrong')).toBe(standing === 'broken');
  },
);

const ENDED = { nowUs: 10, finished: true, lastDisturbanceUs: null };

describe('a gap', () => {
  const monitorIn = (story: string) =>
    monitorOf(story.split(' ').map((look) => ({ timeUs: Number.parseInt(look, 10), holds: look.endsWith('+') })));

  test.each([
    ['0+ 0-', [[0, null]]],
    ['0+ 0- 1+', [[0, 1]]],
    ['0- 1+', [[0, 1]]],
    [
      '0- 0+ 1-',
      [
        [0, 0],
        [1, null],
      ],
    ],
  ])('at the start counts once: %s', (story, gaps) => {
    expect(falseIntervals(monitorIn(story)).map(({ fromUs, untilUs }) => [fromUs, untilUs])).toEqual(gaps);
  });

  test.each(['violated', 'violated for good'] as const)('shows "%s" from the first microsecond on', (kind) => {
    expect([0, 1].map((fromUs) => classifyGap({ kind }, { fromUs, untilUs: null }, ENDED))).toEqual([
      'allowed',
      'shown',
    ]);
  });
});

test.each<[PropertyRequirement, number, string]>([
  [{ ...stable, since: lastFault }, 100, 'wrong'],
  // Another fault would start the deadline again.
  [{ ...stable, since: lastFault }, 80, 'allowed'],
  [stable, 80, 'wrong'],
  [stable, 49, 'allowed'],
  [{ kind: 'never' }, 100, 'allowed'],
  [{ kind: 'sometimes' }, 100, 'allowed'],
])('for %j at %d, a gap that lasts since 10 is %s', (requirement, nowUs, meaning) => {
  const run = { nowUs, finished: nowUs === 100, lastDisturbanceUs: 5 };
  expect(classifyGap(requirement, { fromUs: 10, untilUs: null }, run)).toBe(meaning);
});
