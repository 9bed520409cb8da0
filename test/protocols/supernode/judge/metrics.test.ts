import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import type { JudgeState } from '../../../../protocols/supernode/judge/state.ts';
import type { SupernodeTypes } from '../../../../protocols/supernode/types.ts';
import { type RunSummary, SECOND } from '../../../../sim/index.ts';
import { moment, withCorruptState } from './fixture.ts';

describe('numbers', () => {
  test('the gauges count only live supernodes', () => {
    const script = `{ at: 1s, crash: zoe }, { at: 1s, crash: supernode-2 }, { at: 1s, addResource: { node: ana, resource: d } },
      { at: 1.5s, search: { node: supernode-1, resource: b } }`;
    const { world, judged } = moment(2 * SECOND, script);
    expect(supernode.gauges!(world, judged)).toEqual({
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
