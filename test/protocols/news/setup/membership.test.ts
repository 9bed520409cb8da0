import { describe, expect, test } from 'vitest';
import { news } from '../../../../protocols/news/index.ts';
import type { GatewayState } from '../../../../protocols/news/state.ts';
import type { NewsTypes } from '../../../../protocols/news/types.ts';
import { MILLISECOND, type ProcessSpec, SECOND } from '../../../../sim/index.ts';
import { runText } from '../../../support/load-text.ts';
import { isLong } from '../../../support/long.ts';
import { FIRST } from '../../../support/protocols/first.ts';
import { at, crash } from '../../../support/protocols/runs.ts';
import { JudgeHarness } from '../judge/harness.ts';
import { everything, runNews } from '../runs.ts';

const { membership } = news;
const names = (specs: readonly { readonly name: string | null }[]) => specs.map(({ name }) => name);

describe('later', () => {
  const worldOf = (settings: object = {}) => new JudgeHarness({ replicas: 2, ...settings }).world;
  const replica = (name: string, commission: string, gateway: number): ProcessSpec<NewsTypes> => {
    return { role: 'node', name, host: null, boot: { role: 'node', commission, gateway, databases: [0] } };
  };
  const user = (name: string, opening: 'register' | null = 'register'): ProcessSpec<NewsTypes> => {
    return { role: 'client', name, host: null, boot: { role: 'client', user: name, opening, agents: [1] } };
  };

  test('a newcomer is a user, or a replica of the commission that the scenario names', () => {
    const join = (args: object, settings = {}) => membership.join(worldOf(settings), { ...args }, FIRST);
    expect(join({})).toEqual(user('user3'));
    expect(join({ name: 'pia' }, { autoLogin: false })).toEqual(user('pia', null));
    expect(join({ service: 'commission2' })).toEqual(replica('commission2-3', 'commission2', 3));
    expect(join({ service: 'commission1', name: 'spare' })).toEqual(replica('spare', 'commission1', 2));
  });

  test('a newcomer of churn goes to the commission with the fewest replicas, if it has lost some for good', () => {
    const world = worldOf();
    const next = () => membership.join(world, membership.churnArguments(world), FIRST)?.name;
    world.add({ role: 'gateway', name: 'new', host: null, boot: { role: 'gateway', commission: 'new', agents: [1] } });
    world.set('commission1-1', { status: 'down' });
    expect(next()).toBe('user3');
    world.set('commission1-1', { status: 'gone' });
    expect(next()).toBe('commission1-3');
    for (const name of ['commission2-1', 'commission2-2']) world.set(name, { status: 'gone' });
    expect(next()).toBe('commission2-3');
    expect(membership.join(world, { name: 'pia' }, FIRST)).toEqual(user('pia'));
  });

  test('churn replaces a user by a user, and a replica by one of its commission', () => {
    const world = worldOf();
    const churned = world.all.filter((process) => membership.churns?.(process));
    expect(churned.map((process) => `${process.name} ${membership.replace?.(world, process, FIRST)?.name}`)).toEqual([
      'commission1-1 commission1-3',
      'commission1-2 commission1-3',
      'commission2-1 commission2-3',
      'commission2-2 commission2-3',
      'user1 user3',
      'user2 user3',
    ]);
  });

  test('a group grows by new processes, and loses its last ones; those that are gone do not count', () => {
    const world = worldOf({ users: 3 });
    const scale = (group: string, size: number) => membership.scale?.(world, group, size, FIRST);
    world.set('user2', { status: 'gone' });
    expect([1, 2, 4].map((size) => scale('users', size))).toEqual([
      { join: [], leave: [world.addressOf('user3')] },
      { join: [], leave: [] },
      { join: [user('user4'), user('user5')], leave: [] },
    ]);
    expect(scale('commission2', 1)).toEqual({ join: [], leave: [world.addressOf('commission2-2')] });
    expect(() => scale('commission03', 1)).toThrow('there is no group "commission03"');
    const boot = { role: 'gateway', commission: 'commission10', agents: [1] };
    expect(scale('commission10', 1)).toEqual({
      join: [
        { role: 'gateway', name: 'commission10', host: null, boot },
        replica('commission10-1', 'commission10', world.size),
      ],
      leave: [],
    });
  });

  test.each([
    [{}, [], ['database', 'agent1']],
    [{}, ['commission1', 'commission2-1', 'commission1-1', 'user1'], ['database', 'agent1', 'commission2']],
    [{ agents: 3, standby: true }, ['agent1'], []],
    [{ agents: 2, standby: true }, ['agent1', 'arbiter'], ['database', 'standby', 'agent2']],
    [{ agents: 2, standby: true }, ['standby'], ['database', 'arbiter']],
  ])('with %j and without %j, all may fail but %j', (settings, down, needed) => {
    const { world } = new JudgeHarness({ replicas: 1, ...settings }).stop(...down);
    expect(names(world.all.filter(({ address }) => !membership.mayFail?.(world, address)))).toEqual(needed);
  });
});

const QUICK = { latency: { kind: 'constant', us: MILLISECOND } } as const;

describe('scaling', () => {
  const up = (run: ReturnType<typeof runNews>, prefix: string) => {
    const { world } = run.simulation;
    return Array.from({ length: world.size }, (_, address) => world.process(address))
      .filter(({ name, status }) => name.startsWith(prefix) && status === 'up')
      .map(({ name }) => name);
  };
  const scaled = (group: string, size: number) => at(10 * SECOND, { kind: 'scale', group, size });
  const busy = {
    variant: 'hardened',
    network: QUICK,
    durationUs: 30 * SECOND,
    settings: { users: 4, replicas: 2 },
    workload: everything(0.5),
  } as const;

  test('up: new replicas take their turns', () => {
    const run = runNews({ ...busy, actions: [scaled('commission1', 5)] });
    expect(up(run, 'commission1-')).toEqual([1, 2, 3, 4, 5].map((n) => `commission1-${n}`));
    expect(run.broken).toEqual([]);
    const { replicas } = run.simulation.world.named('commission1')!.state as GatewayState;
    expect(replicas).toHaveLength(5);
  });

  test('down: the last replicas leave, and no request is lost', () => {
    const run = runNews({
      ...busy,
      settings: { users: 8, replicas: 5 },
      actions: [scaled('commission1', 2), scaled('commission2', 1)],
    });
    expect(up(run, 'commission1-')).toEqual(['commission1-1', 'commission1-2']);
    expect(up(run, 'commission2-')).toEqual(['commission2-1']);
    expect(run.broken).toEqual([]);
    expect(run.summary['failed operations']).toBe(0);
  });

  test('a new commission registers with an agent, and gets the areas of failed ones', () => {
    const run = runNews({
      ...busy,
      actions: [scaled('commission3', 2), at(20 * SECOND, crash('commission1')), at(20 * SECOND, crash('commission2'))],
    });
    expect(up(run, 'commission3')).toEqual(['commission3', 'commission3-1', 'commission3-2']);
    expect(run.monitor('every area is served').holds).toBe(true);
    expect(run.broken).toEqual([]);
  });

  test('users can be scaled', () => {
    const run = runNews({ ...busy, actions: [scaled('users', 12)] });
    expect(up(run, 'user')).toHaveLength(12);
    expect(run.broken).toEqual([]);
  });
});

describe('churn', () => {
  test.runIf(isLong)('of clients and replicas breaks nothing, and new ones replace those that left', () => {
    const run = runNews({
      variant: 'hardened',
      seed: 2,
      durationUs: 120 * SECOND,
      settings: { users: 10, replicas: 3 },
      workload: everything(),
      churn: [{ joinsPerSecond: 0.2, leavesPerSecond: 0.1, crashesPerSecond: 0.1, untilUs: 90 * SECOND }],
      supervise: [
        { who: [{ kind: 'name', name: 'node' }], afterUs: 3 * SECOND },
        { who: [{ kind: 'name', name: 'client' }], afterUs: 3 * SECOND },
      ],
    });
    expect(run.broken).toEqual([]);
    expect(run.simulation.world.size).toBeGreaterThan(25);
  });
});

test.each(['described', 'hardened'])('in %s, scaling down after a crash keeps a running replica', (variant) => {
  const { history } = runText(`{ system: news, variant: ${variant}, duration: 35s, config: { areas: [sport] },
    participants: { ana: {}, desk: { role: node, replicas: 3 } },
    script: [{ at: 3s, crash: desk-1 }, { at: 6s, scale: { desk: 1 } }, { at: 12s, publish: { node: ana, area: sport } }] }`);
  expect(history).toMatchObject([{ judgement: { verdict: 'correct' } }]);
});

describe('the selector `busiest`', () => {
  const listCrashes = (keys: string) => {
    const { world } = runText(`{ system: news, variant: hardened, nodes: 2, duration: 30s, ${keys} }`);
    return ['commission1', 'commission2', 'commission3'].map((name) => world.named(name).incarnation - 1);
  };
  const crashes = 'faults: { every: 12s, crash: { nodes: busiest, restart: after 5s } }';

  test('follows an area from service to service', () => {
    const counts = listCrashes(`config: { services: 3, areas: [sport], healthEvery: 2s }, ${crashes}`);
    expect(counts.toSorted()).toEqual([0, 1, 1]);
  });

  test('yields to a group of that name', () => {
    const participants = 'participants: { busiest: { count: 2 } }';
    const text = `{ system: news, duration: 2s, ${participants}, faults: { at: 1s, crash: busiest } }`;
    const { world } = runText(text);
    expect(['busiest-2', 'commission1'].map((name) => world.named(name).status)).toEqual(['down', 'up']);
  });
});
