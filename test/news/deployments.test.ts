/** The processes of news: at the start, when they join or are scaled, and which may fail. And what a workload draws. */
import { describe, expect, test } from 'vitest';
import { news } from '../../protocols/news/index.ts';
import type { NewsTypes } from '../../protocols/news/types.ts';
import type { Participant, ProcessSpec } from '../../sim/index.ts';
import { configOf, FIRST } from '../support/protocols/news/harness.ts';
import { problemsIn } from '../support/protocols/problems.ts';
import { Court } from './court.ts';

const { membership } = news;
const names = (specs: readonly { readonly name: string | null }[]) => specs.map(({ name }) => name);

describe('at the start', () => {
  function deployed(settings: object, named: Readonly<Record<string, readonly [string, object?]>> = {}, nodes = 2) {
    const participants = Object.entries(named).map(([name, [role, own = {}]]): Participant => {
      return { name, role, host: null, entry: name, settings: membership.participants![role].parse(own) };
    });
    const setup = { variant: 'described', nodes, participants };
    return news.configure(news.settings.parse(settings), news.variants.described.traits, setup);
  }

  test('there are twenty users with two subscriptions each, and the first is an administrator', () => {
    const { users, agents, commissions, databases } = configOf('described');
    expect([users.length, names(agents), names(commissions), names(databases)]).toEqual([
      20,
      ['agent1'],
      ['commission1', 'commission2'],
      ['database'],
    ]);
    expect([users[0], users[1].admin, users[3].subscriptions]).toEqual([
      { name: 'user1', host: null, admin: true, registered: true, subscriptions: ['sport', 'politics'] },
      false,
      ['science', 'sport'],
    ]);
  });

  test('`users` counts before `nodes`, and users have no more subscriptions than there are areas', () => {
    expect(deployed({}).users).toHaveLength(2);
    const { users } = deployed({ users: 3, administrators: 0, areas: 2, subscriptions: 5 });
    expect(users.map(({ admin, subscriptions }) => [admin, subscriptions.length])).toEqual(Array(3).fill([false, 2]));
  });

  test('areas have names up to the tenth, and then numbers', () => {
    expect(deployed({ areas: 12 }).areas.join(' ')).toBe(
      'sport politics culture science weather music travel film chess food area11 area12',
    );
  });

  test('named users have subscriptions only if the scenario says so', () => {
    const named = { ana: ['client'], ben: ['client', { subscriptions: [] }], eva: ['client'] } as const;
    const subscriptions = (settings: object) =>
      deployed(settings, { ...named, pia: ['client', { registered: false }] }).users.map((user) => user.subscriptions);
    expect(subscriptions({})).toEqual([[], [], [], []]);
    expect(subscriptions({ subscriptions: 1 })).toEqual([['sport'], [], ['culture'], []]);
  });

  test('a user who is not registered does not log in, and neither does any without autoLogin', () => {
    const openings = (settings: object) => {
      const config = deployed(settings, { ana: ['client'], pia: ['client', { registered: false }] });
      const setup = { nodes: null, participants: [], seed: '1', random: FIRST, absent: new Set<number>() };
      return membership.populate(config, setup).flatMap(({ boot }) => (boot.role === 'client' ? [boot.opening] : []));
    };
    expect([openings({}), openings({ autoLogin: false })]).toEqual([
      ['login', null],
      [null, null],
    ]);
  });

  test('numbers must agree with the participants, and names must be free', async () => {
    const databases = 'one: { role: database }, two: { role: database }';
    const scenarios = [
      'config: { users: 1, administrators: 1 }, participants: { ana: { admin: true } }',
      'config: { users: 2 }, participants: { ana: {} }',
      'config: { administrators: 2 }, participants: { ana: { admin: true }, ben: {} }',
      'config: { commissions: 1 }, participants: { one: { role: node } }',
      'config: { commissions: 2 }, participants: { one: { role: node } }',
      'config: { standby: false }, participants: { one: { role: database } }',
      `config: { standby: true }, participants: { ${databases} }`,
      'participants: { arbiter: {} }',
      'config: { standby: true }, participants: { arbiter: {} }',
      'participants: { commission2-3: {} }',
      'participants: { ana: { address: "a:1" }, ben: { address: "a:1" } }',
      'config: { areas: many }',
      'config: { areas: [a|b] }',
      'participants: { one: { role: node, replicas: many } }',
      'script: [{ at: 1s, join: { name: user1 } }]',
      'script: [{ at: 1s, join: { commission: agent1 } }]',
      'script: [{ at: 1s, scale: { agent1: 2 } }]',
    ];
    await expect(problemsIn(news, scenarios)).toMatchFileSnapshot('deployments.txt');
  });
});

describe('later', () => {
  const worldOf = (settings: object = {}) => new Court({ replicas: 2, ...settings }).world;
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
    expect(join({ commission: 'commission2' })).toEqual(replica('commission2-3', 'commission2', 3));
    expect(join({ commission: 'commission1', name: 'spare' })).toEqual(replica('spare', 'commission1', 2));
  });

  test('a newcomer without a name goes to the commission with the fewest replicas, if it has lost some for good', () => {
    const world = worldOf();
    const next = (args = {}) => membership.join(world, args, FIRST)?.name;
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
    const { world } = new Court({ replicas: 1, ...settings }).stop(...down);
    expect(names(world.all.filter(({ address }) => !membership.mayFail?.(world, address)))).toEqual(needed);
  });
});

describe('an operation with missing arguments', () => {
  /** The last of the candidates is drawn. user2 has subscribed to politics and culture. */
  function make(court: Court, user: string, name: string, args: Readonly<Record<string, unknown>> = {}) {
    const { world, judged } = court;
    const random = { ...FIRST, pick: <T>(items: readonly T[]) => items[items.length - 1] };
    const draw = { world, judged, issuer: world.addressOf(user), random, index: (count: number) => count - 1 };
    return news.operations[name].make(args, draw);
  }

  test.each([
    ['user1', 'addArea', {}, { area: 'area-2' }],
    ['user2', 'addArea', {}, null],
    ['user2', 'addArea', { area: 'chess' }, { area: 'chess' }],
    ['user1', 'deleteArea', {}, { area: 'sport' }],
    ['user2', 'deleteArea', {}, null],
    ['user2', 'deleteArea', { area: 'chess' }, { area: 'chess' }],
    ['user1', 'subscribe', {}, { area: 'culture' }],
    ['user2', 'unsubscribe', {}, { area: 'politics' }],
    ['user2', 'read', {}, { area: 'politics', unread: false }],
    ['user2', 'read', { unread: true }, { area: 'politics', unread: true }],
    ['user2', 'publish', {}, { area: 'sport', text: 'news 2' }],
    ['user2', 'publish', { text: '' }, { area: 'sport', text: '' }],
  ])('%s: %s with %j is %j', (user, kind, args, made) => {
    expect(make(new Court({ areas: 3 }).publish(), user, kind, args)).toEqual(made === null ? null : { kind, ...made });
  });

  test.each([
    [{}, ['politics', 2, 'news 2']],
    [{ area: 'sport' }, null],
    [{ text: 'news 1' }, ['politics', 1, 'news 1']],
    [{ text: 'news 3' }, ['sport', 3, 'news 3']],
    [{ text: 'none' }, null],
    [{ area: 'sport', text: 'none' }, ['sport', 0, 'none']],
    [{ area: 'sport', id: 3 }, ['sport', 3, 'news 3']],
    [{ area: 'sport', id: 9 }, ['sport', 9, null]],
    [{ area: 'sport', id: 9, text: 'news 3' }, ['sport', 9, 'news 3']],
    [{ area: 'sport', text: 'goal' }, ['sport', 4, 'goal']],
  ])('deleteNews with %j is %j', (args, made) => {
    const court = new Court().publish(2, 'user1', 'politics').publish(1, 'user2');
    for (let i = 0; i < 2; i++) court.commitFor('user2', { kind: 'publish', area: 'sport', text: 'goal' });
    const expected = made === null ? null : { kind: 'deleteNews', area: made[0], id: made[1], text: made[2] };
    expect(make(court, 'user1', 'deleteNews', args)).toEqual(expected);
  });

  test('is asked only of clients', () => {
    const { all } = new Court().world;
    expect(names(all.filter((process) => news.operations.read.issuable?.(process)))).toEqual(['user1', 'user2']);
  });
});
