import { describe, expect, test } from 'vitest';
import { defineMachine, defineSystem, liveProcesses, settings } from '../../../../lib/protocol.ts';
import { simulate } from '../../../../lib/test.ts';

/** Its state is the time on its clock at its last operation. */
const machine = defineMachine({
  start: () => ({ askedUs: null }),
  onOperation(_state, { id }, ctx) {
    ctx.complete(id, { kind: 'done' });
    return { askedUs: ctx.nowUs };
  },
});

const system = defineSystem({
  name: 'racks',
  roles: { peer: machine, server: machine, store: { description: 'A database.', machine, isExternal: true } },
  operations: { go: { description: 'Does nothing.', arguments: settings({}), make: () => ({ kind: 'go' }) } },
  membership: {
    churns: ({ role }) => role !== 'server',
    mayFail: (world, address) => world.process(address).name !== 'keeper' && liveProcesses(world).length > 2,
  },
});

const rack = { host: 'rack' };
const db = { role: 'store', ...rack };

function run(participants: object, rest: object, seed = 1) {
  return simulate(system, { participants, duration: '1m', seed, ...rest }).finish();
}

const listUp = ({ nodes }: ReturnType<typeof run>) =>
  nodes.filter(({ status }) => status === 'up').map(({ name }) => name);

describe('churn crashes a host only if it may hit all its processes', () => {
  const churn = { crashes: '1/s', crashHosts: true, keep: 0 };

  test.each([
    ['keep', { a: rack, b: rack, c: rack }, { ...churn, keep: 2 }, ['a', 'b', 'c']],
    ['a keep that allows both', { a: rack, b: rack }, churn, []],
    [
      'the keep of another entry',
      { a: rack, b: rack },
      [
        { ...churn, nodes: 'a' },
        { ...churn, nodes: 'b', keep: 1 },
      ],
      ['a', 'b'],
    ],
    [
      'the guard',
      { keeper: rack, b: rack, c: {}, d: {} },
      { ...churn, nodes: 'b', guard: true },
      ['keeper', 'b', 'c', 'd'],
    ],
    [
      'a guard that allows only one',
      { a: rack, b: rack, c: {} },
      { ...churn, nodes: 'a', guard: true },
      ['a', 'b', 'c'],
    ],
    ['a guard that allows both', { a: rack, b: rack, c: {}, d: {} }, { ...churn, nodes: 'a', guard: true }, ['c', 'd']],
    ['a server', { a: rack, s: { role: 'server', ...rack }, c: {} }, churn, ['a', 's']],
    ['a server that it names', { a: rack, s: { role: 'server', ...rack } }, { ...churn, nodes: ['a', 's'] }, []],
    ['an external process', { a: rack, db, c: {} }, churn, ['a', 'db']],
  ])('%s', (_, participants, entry, up) => {
    expect(listUp(run(participants, { churn: entry }))).toEqual(up);
  });
});

test.each([
  [true, ['keeper', 'b', 'c', 'd']],
  [false, ['c', 'd']],
])('with guard: %s, the crash of the host of a protected process leaves %j', (guard, up) => {
  const faults = [{ at: '1s', crashHost: { nodes: 'b', guard } }];
  expect(listUp(run({ keeper: rack, b: rack, c: {}, d: {} }, { faults }))).toEqual(up);
});

describe('an external process', () => {
  const participants = { a: rack, db, c: {} };

  test.each([{ crashes: '1/s' }, { leaves: '1/s' }, { sessions: { length: '1s', downtime: '1h' } }])(
    'takes no part in the churn %j',
    (churn) => {
      expect(listUp(run(participants, { churn: { ...churn, keep: 0 } }))).toEqual(['db']);
    },
  );

  test.each(['all', 'any', 'any 2', ['a', 'c']])('keeps its host up during a crash of the hosts %j', (crashHost) => {
    for (const seed of [1, 2, 3, 4])
      expect(listUp(run(participants, { faults: { at: '1s', crashHost } }, seed))).toEqual(['a', 'db']);
  });

  test('keeps the clock of its host right, and the report says why', () => {
    const faults = { at: 0, skew: { nodes: 'a', by: '5s' } };
    const skewed = run(participants, { faults, script: { at: '1s', go: { node: 'db' } } });
    expect(skewed.node('db').state).toEqual({ askedUs: 1_000_000 });
    expect(skewed.simulation.faults[0].why).toContain('external');
  });

  test.each([
    ['db', ['db']],
    ['any store', ['db']],
    ['rack', ['a', 'db']],
    ['all', ['a', 'db', 'c']],
    ['any 3', ['a', 'c']],
  ])('gets the operations of a script and a workload: %s asks %j', (selector, asked) => {
    const script = { at: '1s', go: { node: selector } };
    const workload = { go: { every: '1s', by: selector } };
    for (const { nodes } of [run(participants, { script }), run(participants, { workload })])
      expect(nodes.filter(({ state }) => state.askedUs !== null).map(({ name }) => name)).toEqual(asked);
  });
});
