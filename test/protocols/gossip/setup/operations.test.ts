// How operations are made from their arguments, and what they do in a run.

import { describe, expect, test } from 'vitest';
import { gossip } from '../../../../protocols/gossip/index.ts';
import { type Action, MINUTE, planOf, SECOND, Simulation } from '../../../../sim/index.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { crash, operation, run } from '../../../support/protocols/runs.ts';
import { STILL, script, step } from '../context.ts';
import { JudgeFixture } from '../judge-fixture.ts';

test.each([
  ['addFile', {}, { file: 'file-1' }],
  ['removeFile', {}, { file: 'file-2' }],
  ['whoHas', {}, { file: 'file-2' }],
  ['filesOf', {}, { origin: 2, quorum: 1 }],
  ['filesOf', { peer: 'n1', quorum: 3 }, { origin: 1, quorum: 3 }],
  ['publish', {}, { quorum: 1 }],
  ['step', { do: 'tellOther', about: 'n1' }, { activity: 'tellOther', to: null, about: 1 }],
])('%s with %j becomes %j, if the last candidate is drawn', (kind, args, made) => {
  const { world, judged } = new JudgeFixture({ catalogue: 3 }).patch(0, { folder: ['a', 'file-2'] });
  const draw = { world, judged, issuer: 0, random: FIRST, index: (count: number) => count - 1 };
  expect(gossip.operations[kind].make(args, draw)).toEqual({ kind, ...made });
});

test('an estimate needs push-sum', () => {
  const estimate = ({ world, judged }: JudgeFixture) =>
    gossip.operations.estimate.make({}, { world, judged, issuer: 0, random: FIRST, index: () => 0 });
  expect(estimate(new JudgeFixture({ pushSum: { every: '1s' } }))).toEqual({ kind: 'estimate' });
  expect(() => estimate(new JudgeFixture())).toThrow('push-sum is off; set config.pushSum.every, such as 1s');
});

describe('operations and verdicts', () => {
  /** n0 shows file-a and file-b to n1 and n2; what follows is the test's. */
  const opening: readonly (readonly [number, Action])[] = [
    [1, operation('addFile', 'n0', { file: 'a' })],
    [1, operation('addFile', 'n0', { file: 'b' })],
    [2, step('n0', { do: 'look' })],
    [3, step('n0', { do: 'tellOwn', to: 'n1' })],
    [3, step('n0', { do: 'tellOwn', to: 'n2' })],
  ];

  const verdictsOf = (lines: readonly (readonly [number, Action])[], atS = 0) => {
    const { simulation } = run(gossip, {
      ...STILL,
      nodes: 3,
      durationUs: 4 * MINUTE,
      actions: script([...opening, ...lines]),
    });
    return simulation.history
      .filter(({ startUs }) => startUs >= atS * SECOND)
      .map(({ judgement }) => [judgement?.verdict, judgement?.why ?? null]);
  };

  test.each<readonly [string, readonly (readonly [number, Action])[], readonly unknown[]]>([
    ['fresh: from the newest version', [[4, operation('whoHas', 'n1', { file: 'a' })]], ['fresh', null]],
    [
      'fresh: no peer has the file, and the answer says so',
      [[4, operation('whoHas', 'n1', { file: 'z' })]],
      ['fresh', null],
    ],
    [
      'stale: right, but from an older version',
      [
        [4, step('n0', { do: 'look' })],
        [5, operation('whoHas', 'n1', { file: 'a' })],
      ],
      ['stale', null],
    ],
    [
      'ghost: the file is gone',
      [
        [4, operation('removeFile', 'n0', { file: 'a' })],
        [5, operation('whoHas', 'n1', { file: 'a' })],
      ],
      ['ghost', 'names peers that do not have a: n0'],
    ],
    [
      'ghost: the peer is dead',
      [
        [4, crash('n0')],
        [5, operation('whoHas', 'n1', { file: 'a' })],
      ],
      ['ghost', 'names dead peers: n0'],
    ],
    [
      'missing: n2 has not published the file yet',
      [
        [4, operation('addFile', 'n2', { file: 'a' })],
        [5, operation('whoHas', 'n1', { file: 'a' })],
      ],
      ['missing', 'leaves out peers that have a: n2'],
    ],
    ['a listing: fresh', [[4, operation('filesOf', 'n1', { peer: 'n0' })]], ['fresh', null]],
    [
      'a listing: missing',
      [
        [4, operation('addFile', 'n0', { file: 'c' })],
        [5, operation('filesOf', 'n1', { peer: 'n0' })],
      ],
      ['missing', 'leaves out files that n0 has: c'],
    ],
    [
      'a listing of what it does not know: fresh if there is nothing to know',
      [[4, operation('filesOf', 'n0', { peer: 'n2' })]],
      ['fresh', null],
    ],
    [
      'member list: n1 does not know n2',
      [[4, operation('whoIsThere', 'n1')]],
      ['missing', 'leaves out live peers: n2'],
    ],
    [
      'member list: dead peers are listed until they are suspected',
      [
        [4, step('n2', { do: 'look' })],
        [5, step('n2', { do: 'tellOwn', to: 'n1' })],
        [6, crash('n0')],
        [7, operation('whoIsThere', 'n1')],
      ],
      ['ghost', 'names dead peers: n0'],
    ],
    [
      'member list: suspected peers are not listed',
      [
        [4, step('n2', { do: 'look' })],
        [100, step('n2', { do: 'tellOwn', to: 'n1' })],
        [6, crash('n0')],
        [110, operation('whoIsThere', 'n1')],
      ],
      ['fresh', null],
    ],
    ['a file that is there already', [[4, operation('addFile', 'n0', { file: 'a' })]], ['unchanged', null]],
    ['a file that is removed', [[4, operation('removeFile', 'n0', { file: 'a' })]], ['done', null]],
  ])('%s', (_, lines, expected) => {
    const all = verdictsOf(lines, 4);
    expect(all.at(-1)).toEqual(expected);
  });

  test('an answer’s measures say how old it was', () => {
    const { simulation } = run(gossip, {
      ...STILL,
      nodes: 3,
      durationUs: MINUTE,
      actions: script([
        ...opening,
        [4, step('n0', { do: 'look' })],
        [5, step('n0', { do: 'look' })],
        [12, operation('whoHas', 'n1', { file: 'a' })],
      ]),
    });
    expect(simulation.history.at(-1)?.judgement?.measures).toEqual({
      'versions behind': 2,
      'answer age': 10 * SECOND,
      'ghost holders': 0,
      'missing holders': 0,
    });
  });

  test('drawn arguments make sense: only missing files are added, only existing ones removed', () => {
    const { verdicts, simulation } = run(gossip, {
      nodes: 4,
      durationUs: 5 * MINUTE,
      settings: { catalogue: 8, publishers: 2 },
      workload: [
        { operation: 'addFile', arrivals: { kind: 'rate', perSecond: 0.3 } },
        { operation: 'removeFile', arrivals: { kind: 'rate', perSecond: 0.3 } },
      ],
    });
    expect(verdicts().done).toBeGreaterThan(50);
    expect(verdicts().unchanged).toBeUndefined();
    // Peers without a folder are not asked.
    expect(new Set(simulation.history.map(({ issuer }) => issuer))).toEqual(new Set([0, 1]));
  });

  test('there may be nothing to add or to remove', () => {
    const empty = run(gossip, {
      ...STILL,
      nodes: 2,
      workload: [{ operation: 'removeFile', arrivals: { kind: 'every', us: SECOND } }],
    });
    expect(empty.simulation.history).toEqual([]);
    expect(empty.simulation.skipped.removeFile).toBeGreaterThan(50);
    const full = run(gossip, {
      ...STILL,
      nodes: 2,
      settings: { ...STILL.settings, files: 2, catalogue: 2 },
      workload: [{ operation: 'addFile', arrivals: { kind: 'every', us: SECOND } }],
    });
    expect(full.simulation.skipped.addFile).toBeGreaterThan(50);
  });

  test('a step that names an unknown peer is an error of the scenario', () => {
    const simulation = new Simulation(planOf(gossip, { nodes: 2 }));
    expect(() => simulation.inject(step('n0', { do: 'tellOwn', to: 'n9' }), '')).toThrow('there is no peer n9');
  });

  test('folders survive a crash, stores do not', () => {
    const { simulation } = run(gossip, {
      ...STILL,
      nodes: 3,
      durationUs: 30 * SECOND,
      actions: script([
        ...opening,
        [4, step('n1', { do: 'look' })],
        [5, step('n1', { do: 'tellOwn', to: 'n0' })],
        [6, crash('n0', SECOND)],
      ]),
    });
    const { state, incarnation } = simulation.world.process(0);
    expect(incarnation).toBe(2);
    expect(state.folder).toEqual(['a', 'b']);
    expect(state.store).toEqual([]);
    expect(state.own).toMatchObject({ incarnation: 2, version: 0 });
  });
});
