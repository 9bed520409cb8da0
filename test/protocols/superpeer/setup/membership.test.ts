import { describe, expect, test } from 'vitest';
import { superpeer } from '../../../../protocols/superpeer/index.ts';
import type { PeerBoot } from '../../../../protocols/superpeer/types.ts';
import { type Action, MINUTE, SECOND } from '../../../../sim/index.ts';
import { at, operation, type Parts } from '../../../support/protocols/runs.ts';
import { run } from '../runs.ts';
import { PLAIN, worldOf } from './fixture.ts';

test('peers begin their lists with the groups in turn, unless they are told one', () => {
  const world = worldOf(`config: { redundancy: 2, balancer: false, numFiles: 0 },
    participants: { a: {}, b: {}, c: { files: [x, x] }, d: { via: superpeer-2 }, e: { via: superpeer-3 } }`);
  const boots = [4, 5, 6, 7, 8].map((address) => world.process(address).boot as PeerBoot);
  expect(boots.map(({ group, knowsGroup, resources }) => [group, knowsGroup, resources])).toEqual([
    [0, false, []],
    [1, false, []],
    [0, false, ['x']],
    [0, true, []],
    [1, true, []],
  ]);
});

describe('processes that join later', () => {
  const { membership } = superpeer;
  const worldAt = (us: number) =>
    worldOf(
      `config: { superpeers: 2, catalogue: [a] }, participants: { ana: {}, peer-8: {}, eva: {} },
      script: [{ at: 1s, crash: ana }, { at: 1s, join: { role: superpeer, name: west } }]`,
      us,
    );

  test('a peer has the first free number from its address on, and may choose a superpeer that has joined', () => {
    const boot = { role: 'peer', name: 'peer-7', resources: ['a'], group: 1, knowsGroup: false };
    const world = worldAt(SECOND);
    expect(membership.join(world, {}, PLAIN)).toEqual({ role: 'peer', name: 'peer-7', host: null, boot });
    expect(membership.join(world, { via: 'west', address: 'lab:1' }, PLAIN)).toEqual({
      role: 'peer',
      name: 'peer-7',
      host: 'lab',
      boot: { ...boot, group: 6, knowsGroup: true },
    });
  });

  test('a superpeer knows all others', () => {
    expect(membership.join(worldAt(SECOND), { role: 'superpeer', address: 'lab:1' }, PLAIN)).toEqual({
      role: 'superpeer',
      name: 'superpeer-7',
      host: 'lab',
      boot: { role: 'superpeer', name: 'superpeer-7', neighbours: [0, 1, 6] },
    });
  });

  test.each([
    [5, ['peer-7 of group 1', 'peer-9 of group 0', 'peer-10 of group 1'], []],
    [2, [], []],
    [1, [], [5]],
  ])('to scale two live peers to %i, %j join and %j leave', (size, joining, leaving) => {
    const { join, leave } = membership.scale!(worldAt(SECOND), 'peers', size, PLAIN);
    expect(join.map(({ name, boot }) => `${name} of group ${(boot as PeerBoot).group}`)).toEqual(joining);
    expect(leave).toEqual(leaving);
  });

  test('a peer is outside until it is registered', () => {
    const outside = (us: number) => [0, 4].map((address) => membership.isOutside?.(worldAt(us).process(address)));
    expect([outside(0), outside(SECOND)]).toEqual([
      [false, true],
      [false, false],
    ]);
  });
});

describe('membership', () => {
  const grow = (action: Action, ...more: readonly Action[]): Parts => ({
    nodes: 4,
    durationUs: MINUTE,
    actions: [at(10 * SECOND, action), ...more.map((one) => at(20 * SECOND, one))],
  });

  test('a peer that joins registers and is found', () => {
    const join: Action = { kind: 'join', count: 1, arguments: { files: ['rarity', 'rarity'] } };
    const result = run({ ...grow(join, operation('search', 'peer-1', { resource: 'rarity' })) });
    expect(result.outcomes('search')).toEqual([{ kind: 'found', peer: 9, superpeer: 0 }]);
    expect(result.simulation.world.named('peer-9')?.state).toMatchObject({ resources: ['rarity'], phase: 'home' });
  });

  test('scales up and down', () => {
    const up = run(grow({ kind: 'scale', group: 'peers', size: 6 })).simulation.world;
    expect(up.size).toBe(11);
    expect(up.named('peer-10')?.status).toBe('up');
    const down = run(grow({ kind: 'scale', group: 'peers', size: 1 }));
    expect(down.holds('indexes accurate')).toBe(true);
    expect([1, 2, 3, 4].map((i) => down.simulation.world.named(`peer-${i}`)?.status)).toEqual([
      'up',
      'gone',
      'gone',
      'gone',
    ]);
    expect(() => run(grow({ kind: 'scale', group: 'cats', size: 1 }))).toThrow(/no group "cats"/);
  });

  test('churn picks peers only, and no peer has a resource twice', () => {
    const { world } = run({
      durationUs: SECOND,
      settings: { catalogue: ['a', 'b', 'c', 'a'], numFiles: 3 },
    }).simulation;
    expect([0, 4, 5].map((address) => superpeer.membership.churns?.(world.process(address)))).toEqual([
      false,
      false,
      true,
    ]);
    const { boot } = world.process(7);
    expect(boot.role === 'peer' ? boot.resources.toSorted() : []).toEqual(['a', 'b', 'c']);
  });
});
