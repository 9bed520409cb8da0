/** What agents, nodes, gateways and clients do with inputs that runs seldom have. */
import { describe, expect, test } from 'vitest';
import { agent } from '../../protocols/news/agent.ts';
import { client, OWN } from '../../protocols/news/client.ts';
import type {
  Operation,
  Overview,
  RequestKey,
  Statement,
  StatementResult,
} from '../../protocols/news/database/statements.ts';
import { gateway } from '../../protocols/news/gateway.ts';
import { type Message, mayBeExecuted, NOT_EXECUTED, type UserRequest } from '../../protocols/news/messages.ts';
import { node } from '../../protocols/news/node.ts';
import type {
  AgentTypes,
  Attempt,
  CallTag,
  ClientTypes,
  Forward,
  GatewayTypes,
  NodeTypes,
  Purpose,
} from '../../protocols/news/types.ts';
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import { configOf, Stage } from '../support/protocols/news/harness.ts';

type Variant = 'described' | 'hardened';

const KEY: RequestKey = { client: 9, incarnation: 1, number: 1, below: 1 };
const PUBLISH: Operation = { kind: 'publish', area: 'sport', text: 'goal' };
const UNSURE: Message = { kind: 'unavailable', executed: 'unknown' };
const session = { user: 'ana', token: 1 };
const requestOf = (operation: Operation, key: RequestKey | null = null): UserRequest => ({
  session,
  operation,
  key,
  id: 4,
});
const perform = (operation: Operation, key: RequestKey | null = null) =>
  ({ kind: 'perform', request: requestOf(operation, key) }) as const;
const result = (answer: StatementResult): Message => ({ kind: 'result', answer });

function tagOf(purpose: Purpose, statement: Statement = { kind: 'overview' }, left = 0, unsure = false): CallTag {
  return { ...purpose, call: { transaction: { statement, key: null, operation: null }, left, unsure } };
}

const serving = (operation: Operation): Purpose => ({
  kind: 'serve',
  serving: { id: 7, request: requestOf(operation), step: 0, kept: null },
});

test('only a time-out and a reset leave open whether a request was executed', () => {
  const reasons = ['refused', 'unreachable', 'timeout', 'reset'] as const;
  expect(reasons.map(mayBeExecuted)).toEqual([false, false, true, true]);
});

describe('an agent', () => {
  const one = { name: 'one', address: 3, alive: true };
  const two = { name: 'two', address: 4, alive: true };
  const VIEW: Overview = {
    commissions: [one, two],
    areas: ['sport'],
    assignments: [{ area: 'sport', commission: 'one' }],
  };
  const locate = (avoid: string | null = null) => ({ kind: 'locate', id: 7, area: 'sport', avoid }) as const;

  function agentOf(variant: Variant, view: Overview | null = null, settings = {}) {
    const stage = new Stage<AgentTypes>(agent, { role: 'agent', databases: [0, 1] }, configOf(variant, settings));
    stage.state = { ...stage.state, view };
    return stage;
  }

  test('does not execute an operation in an area', () => {
    expect(agentOf('described').request(9, 7, perform(PUBLISH))).toEqual(['reply 7: unavailable, not executed']);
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
    const stage = agentOf('hardened', VIEW);
    const { state } = stage;
    expect(stage.reply(0, result(answer), tagOf(purpose))).toEqual([]);
    expect(stage.state).toBe(state);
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
    const stage = agentOf('described', view);
    stage.state = { ...stage.state, checking: ['one', 'two'] };
    expect(stage.fail(3, 'timeout', { kind: 'check', commission: 'one' })).toEqual([]);
    expect(stage.state).toMatchObject({ view, checking: ['two'] });
  });

  test('assigns nothing, and offers nothing, without a live commission', () => {
    const stage = agentOf('described', { ...VIEW, commissions: [one] });
    expect(stage.reply(3, NOT_EXECUTED, { kind: 'check', commission: 'one' })).toEqual([
      'note: one does not answer',
      'request 0: setAlive one',
    ]);
    const located = result({ kind: 'located', commission: { ...one, alive: false }, candidates: [] });
    expect(stage.reply(0, located, tagOf(locate()))).toEqual(['reply 7: unavailable, not executed']);
  });

  test('offers the commission that the client avoids if there is no other', () => {
    const located = result({ kind: 'located', commission: one, candidates: [one] });
    expect(agentOf('hardened').reply(0, located, tagOf(locate('one')))).toEqual(['reply 7: one serves it']);
  });

  test('without a view assigns an area to the first candidate, and keeps no view', () => {
    const stage = agentOf('described');
    expect(stage.request(9, 7, { kind: 'ask', area: 'sport', avoid: 'one' })).toEqual(['request 0: locate sport']);
    const located = result({ kind: 'located', commission: null, candidates: [two, one] });
    expect(stage.reply(0, located, tagOf(locate()))).toEqual(['request 0: assign sport', 'reply 7: two serves it']);
    expect(stage.state.view).toBeNull();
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
    const stage = agentOf('hardened', null, { healthAtRequest: true });
    const confirm = (avoid: string | null) => ({ kind: 'confirm', commission: one, locate: locate(avoid) }) as const;
    expect(stage.reply(3, NOT_EXECUTED, confirm(null))).toEqual(['request 0: locate sport']);
    expect(stage.fail(3, 'refused', confirm('two'))).toEqual(['reply 7: unavailable, not executed']);
  });

  const REPEATED: readonly string[] = [
    ...['listAreas', 'listSubscriptions', 'checkArea', 'checkSubscription', 'checkAdministrator', 'selectNews'],
    ...['overview', 'locate', 'registerCommission', 'setAlive', 'compareAndSet'],
  ];

  test.each([...REPEATED, 'assign', 'addArea', 'login'])(
    'after a time-out repeats %s only if that does no harm',
    (kind) => {
      const stage = agentOf('described');
      const lines = stage.fail(0, 'timeout', tagOf({ kind: 'refresh' }, { kind } as Statement, 1));
      expect([lines, stage.state.primary]).toEqual(REPEATED.includes(kind) ? [[`request 1: ${kind}`], 1] : [[], 0]);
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

describe('a node', () => {
  const boot = { role: 'node', commission: 'one', gateway: 3, databases: [0] } as const;
  const nodeOf = (settings = {}) => new Stage<NodeTypes>(node, boot, configOf('described', settings));

  test('refuses what agents do, and what does not fit into its queue', () => {
    const stage = nodeOf({ queueLimit: 2 });
    expect(stage.request(3, 6, perform({ kind: 'logout' }))).toEqual(['reply 6: unavailable, not executed']);
    expect([7, 8, 9].map((id) => stage.request(3, id, perform(PUBLISH)))).toEqual([
      ['timer work in 2ms'],
      [],
      ['reply 9: unavailable, not executed'],
    ]);
    expect(stage.state.requests).toBe(2);
  });

  test('does nothing with an empty queue, or with the answer to its enrolment', () => {
    const stage = nodeOf();
    const { state } = stage;
    expect([stage.timer({ kind: 'work' }), stage.fail(3, 'timeout', { kind: 'enrol' })]).toEqual([[], []]);
    expect(stage.state).toBe(state);
  });

  test('leaves even if its gateway is silent, but ends its work first, and does not enrol again', () => {
    expect(nodeOf().fail(3, 'timeout', { kind: 'withdraw' })).toEqual(['exit']);
    const stage = nodeOf();
    stage.request(3, 7, perform(PUBLISH));
    expect([stage.fail(3, 'refused', { kind: 'withdraw' }), stage.timer({ kind: 'enrol' })]).toEqual([[], []]);
    stage.timer({ kind: 'work' });
    expect(stage.reply(3, { kind: 'withdrawn' }, { kind: 'withdraw' })).toEqual([]);
    expect(stage.reply(0, { kind: 'busy' }, tagOf(serving(PUBLISH)))).toEqual([
      'reply 7: unavailable, not executed',
      'exit',
    ]);
  });

  test('does not go on with a request that is obsolete', () => {
    expect(nodeOf().reply(0, result({ kind: 'obsolete' }), tagOf(serving(PUBLISH)))).toEqual(['reply 7: obsolete']);
  });

  test('remembers that an earlier database may have executed the request', () => {
    const tag = tagOf(serving(PUBLISH), undefined, 0, true);
    const unsure = ['reply 7: unavailable, may have been executed'];
    expect([nodeOf().reply(0, { kind: 'busy' }, tag), nodeOf().fail(0, 'refused', tag)]).toEqual([unsure, unsure]);
  });
});

describe('a gateway', () => {
  function gatewayOf(replicas: readonly number[], turn: number) {
    const boot = { role: 'gateway', commission: 'one', agents: [1, 2] } as const;
    const stage = new Stage<GatewayTypes>(gateway, boot, configOf('hardened'));
    stage.state = { ...stage.state, replicas, turn, forwarding: 1 };
    return stage;
  }
  const forward = (left: number, unsure = false): Forward => {
    return { kind: 'forward', id: 7, message: perform(PUBLISH, KEY), left, unsure };
  };

  test.each([
    [0, 10, 11],
    [1, 10, 11],
    [2, 10, 12],
    [1, 11, 12],
    [2, 12, 10],
    [1, 12, 11],
    [1, 13, 11],
  ])('at turn %i of 10, 11 and 12, without %i, goes on with %i', (turn, gone, next) => {
    const stage = gatewayOf([10, 11, 12], turn);
    expect(stage.request(gone, 7, { kind: 'withdraw' })).toEqual(['reply 7: you are out of the rotation']);
    expect(stage.state.replicas).toEqual([10, 11, 12].filter((each) => each !== gone));
    expect(stage.state.replicas[stage.state.turn]).toBe(next);
  });

  test('tries no more replicas than it had at first, and none that are gone', () => {
    const no = ['reply 7: unavailable, not executed'];
    expect(gatewayOf([10, 11], 0).fail(10, 'refused', forward(0))).toEqual(no);
    expect(gatewayOf([10], 0).fail(10, 'refused', forward(1))).toEqual(no);
  });

  test('passes an answer on, even after a replica that was silent', () => {
    const stage = gatewayOf([10], 0);
    expect(stage.reply(10, { kind: 'answer', answer: { kind: 'done' } }, forward(0, true))).toEqual(['reply 7: done']);
    expect(stage.state.forwarding).toBe(0);
    expect(stage.reply(10, UNSURE, forward(0))).toEqual(['reply 7: unavailable, may have been executed']);
  });

  test('changes to the next agent if its own has no database', () => {
    const stage = gatewayOf([], 0);
    stage.reply(1, NOT_EXECUTED, { kind: 'register' });
    expect(stage.state).toMatchObject({ agent: 1, registered: false });
  });
});

describe('a client', () => {
  function clientOf(variant: Variant = 'hardened') {
    const boot = { role: 'client', user: 'ana', opening: null, agents: [1] } as const;
    return new Stage<ClientTypes>(client, boot, configOf(variant));
  }
  const FIRST = { id: 4, number: 1, sinceUs: 0, retries: 0, offer: null, avoid: null, unsure: false, token: null };
  const attemptOf = (operation: Operation, some: Partial<Attempt> = {}): Attempt => ({ ...FIRST, operation, ...some });
  const answer = (given: StatementResult): Message => ({ kind: 'answer', answer: given });

  test.each([
    ['register', 'user exists', ['request 1: ana: log in']],
    ['login', 'no such user', ['request 1: ana: register']],
    ['login', 'not logged in', []],
  ] as const)('whose own %s is refused with "%s" sends %j', (kind, reason, lines) => {
    const tag = { kind: 'perform', attempt: attemptOf({ kind }, { id: OWN }) } as const;
    expect(clientOf().reply(1, answer({ kind: 'refused', reason }), tag)).toEqual(lines);
  });

  test.each([answer({ kind: 'obsolete' }), { kind: 'healthy' } as const])('ignores %j', (message) => {
    const stage = clientOf();
    const { state } = stage;
    expect(stage.reply(1, message, { kind: 'perform', attempt: attemptOf(PUBLISH) })).toEqual([]);
    expect(stage.state).toBe(state);
  });

  test.each([
    { unsure: true, avoid: null },
    { unsure: false, avoid: { commission: 'one', node: 3 } },
  ])('believes an agent that there is no such area, with %j', (some) => {
    const refusal = answer({ kind: 'refused', reason: 'no such area' });
    const [first] = clientOf().reply(1, refusal, { kind: 'ask', attempt: attemptOf(PUBLISH, some) });
    expect(first).toBe('complete 4: refused: no such area');
  });

  test('tries again if the pause ends by the time at which it gives up', () => {
    const failAt = (moreUs: number, id = 4) => {
      const stage = clientOf();
      stage.nowUs = 16 * SECOND - 500 * MILLISECOND + moreUs;
      const attempt = attemptOf({ kind: 'login' }, { id, sinceUs: SECOND });
      return stage.fail(1, 'refused', { kind: 'perform', attempt })[0];
    };
    expect([failAt(0), failAt(1), failAt(1, OWN)]).toEqual([
      'timer retry in 500ms',
      'complete 4: gave up: no agent could answer',
      'request 1: ana: log in',
    ]);
  });

  test('keeps its state when its only agent does not answer', () => {
    const stage = clientOf();
    const { state } = stage;
    stage.fail(1, 'timeout', { kind: 'ask', attempt: attemptOf(PUBLISH) });
    expect(stage.state).toBe(state);
  });
});
