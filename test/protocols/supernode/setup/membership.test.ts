import { describe, expect, test } from 'vitest';
import { supernode } from '../../../../protocols/supernode/index.ts';
import type { NodeBoot } from '../../../../protocols/supernode/types.ts';
import { type Action, MINUTE, type Random, SECOND } from '../../../../sim/index.ts';
import { at, operation, type Parts } from '../../../support/protocols/runs.ts';
import { momentOf } from '../../../support/protocols/scenarios.ts';
import { nodesWith, run } from '../runs.ts';

const FIRST = { int: () => 0 } as unknown as Random;

describe('a node that joins later', () => {
  const { membership } = supernode;
  const scenario = `duration: 5s, config: { supernodes: 3, catalogue: 3, filesPerNode: 2 },
    participants: { ana: {}, node-8: {}, node-8-new: {}, eva: {} }, script: [{ at: 1s, crash: ana }]`;
  const worldAt = (us: number) => momentOf(supernode, scenario, us).world;

  test('has its address in its name and host, and the next supernode in turn', () => {
    const files = ['file-1.txt', 'file-3.txt'].map((name) => ({ name, content: `content of ${name}` }));
    expect(membership.join(worldAt(0), {}, FIRST)).toEqual({
      role: 'node',
      name: 'node-7',
      host: 'guest-7',
      boot: { role: 'node', name: 'node-7', endpoint: 'guest-7:8000', files, supernodes: [1, 2, 0] },
    });
  });

  test('can choose its name, its supernode and its files', () => {
    const chosen = { name: 'leo', supernode: 'supernode-1', files: ['a', 'a'] };
    expect(membership.join(worldAt(0), chosen, FIRST)?.boot).toEqual({
      role: 'node',
      name: 'leo',
      endpoint: 'guest-7:8000',
      files: [{ name: 'a', content: 'content of a' }],
      supernodes: [0, 1, 2],
    });
  });

  test.each([
    [5, ['node-7 at guest-7:8000', 'node-8-new-new at guest-8:8000'], []],
    [3, [], []],
    [1, [], [5, 6]],
  ])('to scale three live nodes to %i, %j join and %j leave', (size, joining, leaving) => {
    const { join, leave } = membership.scale!(worldAt(2 * SECOND), 'nodes', size, FIRST);
    expect(join.map(({ name, boot }) => `${name} at ${(boot as NodeBoot).endpoint}`)).toEqual(joining);
    expect(leave).toEqual(leaving);
  });

  test('is outside until it is registered', () => {
    const outside = (us: number) => [0, 4].map((address) => membership.isOutside?.(worldAt(us).process(address)));
    expect([outside(0), outside(SECOND)]).toEqual([
      [false, true],
      [false, false],
    ]);
  });
});

describe('membership', () => {
  const grow = (action: Action): Parts => ({
    nodes: 4,
    durationUs: MINUTE,
    settings: { supernodes: 2 },
    actions: [at(10 * SECOND, action)],
  });

  test('a node that joins has files of the catalogue, registers, and is found', () => {
    const join: Action = { kind: 'join', count: 2, arguments: { supernode: 'supernode-2', files: ['file-7.txt'] } };
    const settings = { supernodes: 2, filesPerNode: 0 };
    const find = at(20 * SECOND, operation('find', 'node-1', { resource: 'file-7.txt' }));
    const result = run({ ...grow(join), settings, actions: [at(10 * SECOND, join), find] });
    expect(result.outcomes('find')).toMatchObject([{ location: 'http://guest-6:8000/files/file-7.txt' }]);
    expect(result.simulation.world.named('node-6')?.state).toMatchObject({ supernodes: [1], registered: true });
    expect(result.verdicts()).toEqual({ correct: 1 });
  });

  test('names of nodes have spaces', () => {
    const participants = nodesWith({ 'Del Mundo': ['mi mapa.png'], 'La Comarca': [] });
    const find = at(5 * SECOND, operation('find', 'La Comarca', { resource: 'mi mapa.png' }));
    const result = run({ participants, durationUs: 10 * SECOND, variant: 'hardened', actions: [find] });
    expect(result.outcomes('find')).toMatchObject([{ location: 'http://Del%20Mundo:8000/files/mi%20mapa.png' }]);
    expect(result.verdicts()).toEqual({ correct: 1 });
  });

  test('churn picks nodes only', () => {
    const { world } = run({ durationUs: SECOND }).simulation;
    expect(supernode.membership.churns?.(world.process(0))).toBe(false);
    expect(supernode.membership.churns?.(world.process(2))).toBe(true);
  });
});
