import { describe, expect, test } from 'vitest';
import { agent } from '../../../protocols/news/agent.ts';
import type {
  Operation,
  Overview,
  RequestKey,
  Statement,
  StatementResult,
} from '../../../protocols/news/database/statements.ts';
import { type Message, NOT_EXECUTED } from '../../../protocols/news/messages.ts';
import type { AgentTypes, Purpose } from '../../../protocols/news/types.ts';
import { configOf, MachineHarness } from '../../support/protocols/news/harness.ts';
import { PUBLICATION, performRequest, result, serving, tagOf, type Variant } from './fixture.ts';

const perform = (operation: Operation, key: RequestKey | null = null): Extract<Message, { kind: 'perform' }> => ({
  kind: 'perform',
  request: { session: { user: 'user1', token: 1 }, operation, key, id: 9 },
});

describe('an agent', () => {
  const boot = { role: 'agent', databases: [0] } as const;
  const rows = [3, 4].map((address, i) => ({ name: `commission${i + 1}`, address, alive: true }));
  const overview = {
    commissions: rows,
    areas: ['politics', 'sport'],
    assignments: [{ area: 'sport', commission: 'commission2' }],
  };
  const result = (answer: Extract<Message, { kind: 'result' }>['answer']): Message => ({ kind: 'result', answer });
  const call = {
    transaction: { statement: { kind: 'overview' }, key: null, operation: null },
    left: 0,
    unsure: false,
  } as const;
  const ready = (variant: 'described' | 'hardened') => {
    const one = new MachineHarness<AgentTypes>(agent, boot, configOf(variant), 1);
    const lines = one.reply(0, result({ kind: 'overview', overview }), { kind: 'refresh', call });
    return { one, lines };
  };

  test('reads the overview in each period, assigns unserved areas and checks the health of all commissions', () => {
    const one = new MachineHarness<AgentTypes>(agent, boot, configOf('hardened'), 1);
    expect(one.started).toEqual(['timer health in 0us']);
    expect(one.timer({ kind: 'health' })).toEqual(['timer health in 5s', 'request 0: overview']);
    expect(ready('hardened').lines).toEqual([
      'request 0: compareAndSet politics',
      'request 3: health check',
      'request 4: health check',
    ]);
    expect(ready('described').lines[0]).toBe('request 0: assign politics');
  });

  test('as described answers from its view, and marks a commission as dead there at once', () => {
    const { one } = ready('described');
    expect(one.request(50, 77, { kind: 'ask', area: 'sport', avoid: null })).toEqual([
      'reply 77: commission2 serves it',
    ]);
    expect(one.fail(4, 'refused', { kind: 'check', commission: 'commission2' })).toEqual([
      'note: commission2 does not answer',
      'request 0: setAlive commission2',
      'request 0: assign sport',
    ]);
    expect(one.request(50, 78, { kind: 'ask', area: 'sport', avoid: null })).toEqual([
      'reply 78: commission1 serves it',
    ]);
  });

  test('hardened asks the database for every answer, and assigns by compare-and-set', () => {
    const { one } = ready('hardened');
    expect(one.request(50, 77, { kind: 'ask', area: 'sport', avoid: null })).toEqual(['request 0: locate sport']);
    expect(one.fail(4, 'refused', { kind: 'check', commission: 'commission2' })).toEqual([
      'note: commission2 does not answer',
      'request 0: setAlive commission2',
    ]);
    const dead = {
      ...overview,
      commissions: [rows[0], { ...rows[1], alive: false }],
      assignments: [...overview.assignments, { area: 'politics', commission: 'commission1' }],
    };
    expect(one.reply(0, result({ kind: 'overview', overview: dead }), { kind: 'setAlive', call })).toEqual([
      'request 0: compareAndSet sport',
    ]);
  });

  test('offers a client another node if the first did not answer, and checks the first one', () => {
    const { one } = ready('hardened');
    for (const commission of ['commission1', 'commission2'])
      one.reply(3, { kind: 'healthy' }, { kind: 'check', commission });
    expect(one.request(50, 77, { kind: 'ask', area: 'sport', avoid: 'commission2' })).toEqual([
      'request 4: health check',
      'request 0: locate sport',
    ]);
    const located = { kind: 'located', commission: rows[1], candidates: rows } as const;
    expect(
      one.reply(0, result(located), { kind: 'locate', call, id: 77, area: 'sport', avoid: 'commission2' }),
    ).toEqual(['reply 77: commission1 serves it']);
  });

  test('with healthAtRequest checks a commission before it offers it, and another one if the first is dead', () => {
    const one = new MachineHarness<AgentTypes>(agent, boot, configOf('described', { healthAtRequest: true }), 1);
    one.reply(0, result({ kind: 'overview', overview }), { kind: 'refresh', call });
    expect(one.request(50, 77, { kind: 'ask', area: 'sport', avoid: null })).toEqual(['request 4: health check']);
    const first = { kind: 'locate', id: 77, area: 'sport', avoid: null } as const;
    const asked = { kind: 'confirm', commission: rows[1], locate: first } as const;
    expect(one.reply(4, { kind: 'healthy' }, asked)).toEqual(['reply 77: commission2 serves it']);
    expect(one.fail(4, 'timeout', asked)).toEqual([
      'note: commission2 does not answer',
      'request 0: setAlive commission2',
      'request 0: assign sport',
      'request 3: health check',
    ]);
    const second = { kind: 'confirm', commission: rows[0], locate: { ...first, avoid: 'commission2' } } as const;
    expect(one.fail(3, 'timeout', second).at(-1)).toBe('reply 77: unavailable, not executed');
  });

  test('hardened offers the commission that the database has assigned', () => {
    const { one } = ready('hardened');
    const tag = { kind: 'locate', call, id: 77, area: 'politics', avoid: null } as const;
    expect(one.reply(0, result({ kind: 'located', commission: null, candidates: rows }), tag)).toEqual([
      'request 0: compareAndSet politics',
    ]);
    expect(one.reply(0, result({ kind: 'located', commission: rows[1], candidates: rows }), tag)).toEqual([
      'reply 77: commission2 serves it',
    ]);
  });

  test('deletes an area in one transaction, as described in several', () => {
    const deletion = perform({ kind: 'deleteArea', area: 'sport' });
    expect(ready('hardened').one.request(50, 77, deletion)).toEqual(['request 0: user1: deleteArea sport']);
    const { one } = ready('described');
    const lines = [one.request(50, 77, deletion)];
    for (let step = 0; step < 5; step++) {
      const tag = { kind: 'serve', call, serving: { id: 77, request: deletion.request, step, kept: null } } as const;
      lines.push(one.reply(0, result({ kind: 'done' }), tag));
    }
    expect(lines.flat()).toEqual([
      'request 0: user1: checkAdministrator sport',
      'request 0: deleteNewsOf sport',
      'request 0: deleteSubscriptionsOf sport',
      'request 0: deleteAssignmentOf sport',
      'request 0: deleteAreaRow sport',
      'reply 77: done',
    ]);
  });
});

describe('an agent with unusual inputs', () => {
  const one = { name: 'one', address: 3, alive: true };
  const two = { name: 'two', address: 4, alive: true };
  const VIEW: Overview = {
    commissions: [one, two],
    areas: ['sport'],
    assignments: [{ area: 'sport', commission: 'one' }],
  };
  const locate = (avoid: string | null = null) => ({ kind: 'locate', id: 7, area: 'sport', avoid }) as const;

  function agentOf(variant: Variant, view: Overview | null = null, settings = {}) {
    const harness = new MachineHarness<AgentTypes>(
      agent,
      { role: 'agent', databases: [0, 1] },
      configOf(variant, settings),
    );
    harness.state = { ...harness.state, view };
    return harness;
  }

  test('does not execute an operation in an area', () => {
    expect(agentOf('described').request(9, 7, performRequest(PUBLICATION))).toEqual([
      'reply 7: unavailable, not executed',
    ]);
  });

  test.each<readonly [Purpose, StatementResult]>([
    [{ kind: 'refresh' }, { kind: 'done' }],
    [{ kind: 'setAlive' }, { kind: 'done' }],
    [
      { kind: 'assign', area: 'sport' },
      { kind: 'refused', reason: 'no such area' },
    ],
    [
      { kind: 'assign', area: 'sport' },
      { kind: 'located', commission: null, candidates: [] },
    ],
  ])('ignores for %j the answer %j', (purpose, answer) => {
    const harness = agentOf('hardened', VIEW);
    const { state } = harness;
    expect(harness.reply(0, result(answer), tagOf(purpose))).toEqual([]);
    expect(harness.state).toBe(state);
  });

  test.each<readonly [Purpose, readonly string[]]>([
    [serving({ kind: 'logout' }), ['reply 7: unavailable, may have been executed']],
    [{ kind: 'register', id: 7 }, ['reply 7: unavailable, may have been executed']],
    [locate(), ['reply 7: unavailable, not executed']],
    [{ kind: 'refresh' }, []],
  ])('without a database answers for %j: %j', (purpose, lines) => {
    expect(agentOf('described').fail(0, 'timeout', tagOf(purpose))).toEqual(lines);
  });

  test.each([
    ['has no view', null],
    ['does not know it', { ...VIEW, commissions: [two] }],
    ['knows that it is dead', { ...VIEW, commissions: [{ ...one, alive: false }] }],
  ])('only ends the check of a silent commission if it %s', (_name, view) => {
    const harness = agentOf('described', view);
    harness.state = { ...harness.state, checking: ['one', 'two'] };
    expect(harness.fail(3, 'timeout', { kind: 'check', commission: 'one' })).toEqual([]);
    expect(harness.state).toMatchObject({ view, checking: ['two'] });
  });

  test('assigns nothing, and offers nothing, without a live commission', () => {
    const harness = agentOf('described', { ...VIEW, commissions: [one] });
    expect(harness.reply(3, NOT_EXECUTED, { kind: 'check', commission: 'one' })).toEqual([
      'note: one does not answer',
      'request 0: setAlive one',
    ]);
    const located = result({ kind: 'located', commission: { ...one, alive: false }, candidates: [] });
    expect(harness.reply(0, located, tagOf(locate()))).toEqual(['reply 7: unavailable, not executed']);
  });

  test('offers the commission that the client avoids if there is no other', () => {
    const located = result({ kind: 'located', commission: one, candidates: [one] });
    expect(agentOf('hardened').reply(0, located, tagOf(locate('one')))).toEqual(['reply 7: one serves it']);
  });

  test('without a view assigns an area to the first candidate, and keeps no view', () => {
    const harness = agentOf('described');
    expect(harness.request(9, 7, { kind: 'ask', area: 'sport', avoid: 'one' })).toEqual(['request 0: locate sport']);
    const located = result({ kind: 'located', commission: null, candidates: [two, one] });
    expect(harness.reply(0, located, tagOf(locate()))).toEqual(['request 0: assign sport', 'reply 7: two serves it']);
    expect(harness.state.view).toBeNull();
  });

  test.each([
    [null, null],
    [{ ...one, alive: false }, 'one'],
  ])('hardened replaces %j by compare-and-set', (commission, expected) => {
    const message = result({ kind: 'located', commission, candidates: [two] });
    const [{ value }] = agentOf('hardened').effects({ kind: 'reply', from: 0, message, tag: tagOf(locate()) });
    expect(value).toMatchObject({ transaction: { statement: { kind: 'compareAndSet', expected, commission: 'two' } } });
  });

  test('with healthAtRequest gives up after the second silent commission', () => {
    const harness = agentOf('hardened', null, { healthAtRequest: true });
    const confirm = (avoid: string | null) => ({ kind: 'confirm', commission: one, locate: locate(avoid) }) as const;
    expect(harness.reply(3, NOT_EXECUTED, confirm(null))).toEqual(['request 0: locate sport']);
    expect(harness.fail(3, 'refused', confirm('two'))).toEqual(['reply 7: unavailable, not executed']);
  });

  const REPEATED: readonly string[] = [
    ...['listAreas', 'listSubscriptions', 'checkArea', 'checkSubscription', 'checkAdministrator', 'selectNews'],
    ...['overview', 'locate', 'registerCommission', 'setAlive', 'compareAndSet'],
  ];

  test.each([...REPEATED, 'assign', 'addArea', 'login'])(
    'after a time-out repeats %s only if that does no harm',
    (kind) => {
      const harness = agentOf('described');
      const lines = harness.fail(0, 'timeout', tagOf({ kind: 'refresh' }, { kind } as Statement, 1));
      expect([lines, harness.state.primary]).toEqual(REPEATED.includes(kind) ? [[`request 1: ${kind}`], 1] : [[], 0]);
    },
  );

  test('goes where a database sends it, or else to the next one', () => {
    const asked = (from: number, primary: number | null) =>
      agentOf('described').reply(from, { kind: 'notPrimary', primary }, tagOf({ kind: 'refresh' }, undefined, 1));
    expect([asked(0, null), asked(1, null), asked(0, 5)].flat()).toEqual([
      'request 1: overview',
      'request 0: overview',
      'request 5: overview',
    ]);
  });
});

test.each([
  [null, ['reply 7: one serves it']],
  ['two', ['reply 7: one serves it']],
  ['one', ['request 3: health check', 'request 0: locate sport']],
])('an agent answers from its view unless the client avoids that commission: with %s', (avoid, lines) => {
  const commissions = ['one', 'two'].map((name, i) => ({ name, address: 3 + i, alive: true }));
  const view: Overview = { commissions, areas: ['sport'], assignments: [{ area: 'sport', commission: 'one' }] };
  const harness = new MachineHarness<AgentTypes>(agent, { role: 'agent', databases: [0] }, configOf('described'));
  harness.state = { ...harness.state, view };
  expect(harness.request(9, 7, { kind: 'ask', area: 'sport', avoid })).toEqual(lines);
});
