import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import { EMPTY_JUDGE_STATE, type JudgeState } from '../../../../protocols/supernode/judge/state.ts';
import type { SupernodeTypes } from '../../../../protocols/supernode/types.ts';
import { type RunSummary, SECOND } from '../../../../sim/index.ts';
import { moment, withCorruptState } from './fixture.ts';

describe('numbers', () => {
  test('the gauges count only live supernodes', () => {
    const script = `{ at: 1s, crash: zoe }, { at: 1s, crash: supernode-2 }, { at: 1s, addResource: { node: ana, resource: d } },
      { at: 1.5s, search: { node: supernode-1, resource: b } }`;
    const { world, judged } = moment(2 * SECOND, script);
    expect(supernode.gauges!(world, judged)).toMatchObject({
      'registered nodes': 2,
      'indexed locations': 3,
      'stale locations': 1,
      'searches in flight': 1,
    });
  });

  test('the summary counts malformed datagrams', () => {
    const run = moment(SECOND).simulation.summary() as RunSummary<SupernodeTypes, JudgeState>;
    expect(
      supernode.summary!({ ...run, world: withCorruptState(run.world, () => ({ malformed: 3 })) })[
        'malformed datagrams'
      ],
    ).toBe(3);
  });
});

test('the summary leaves out what happened before the measurement, apart from the longest detection', () => {
  const run = moment(SECOND).simulation.summary() as RunSummary<SupernodeTypes, JudgeState>;
  const judgedWith = (count: number, sumUs: number, others: number): JudgeState => ({
    ...EMPTY_JUDGE_STATE,
    detection: { count, sumUs, minUs: 10, maxUs: 90 },
    falseRemovals: others,
    wrong: { count: 2 * others, first: 'wrong' },
    foundByGroup: 3 * others,
  });
  const ended: Readonly<Record<string, number>> = { find: 1, findMany: 2, search: 3, searchMany: 4, list: 50 };
  expect(
    supernode.summary!({
      ...run,
      judged: judgedWith(3, 150, 5),
      before: { ...run.before, judged: judgedWith(1, 90, 1) },
      sentByKind: { wire: 25, health: 100 },
      countEnded: (kind) => ended[kind],
    }),
  ).toEqual({
    'nodes removed': 2,
    'detection time mean': 30,
    'detection time max': 90,
    'false removals': 4,
    'wrong locations': 8,
    'found through the group': 12,
    'malformed datagrams': 0,
    'datagrams per search': 2.5,
  });
});
