import { describe, expect, test } from 'vitest';
import { client, OWN } from '../../../protocols/news/client.ts';
import type { Operation, StatementResult } from '../../../protocols/news/database/statements.ts';
import type { Message } from '../../../protocols/news/messages.ts';
import type { Attempt, ClientTypes } from '../../../protocols/news/types.ts';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { configOf, MachineHarness } from '../../support/protocols/news/harness.ts';
import { PUBLICATION, type Variant } from './fixture.ts';

const PUBLISH: Operation = { kind: 'publish', area: 'sport', text: 'hello' };

describe('a client', () => {
  const boot = { role: 'client', user: 'user1', opening: null, agents: [1, 2] } as const;
  const newClient = (variant: 'described' | 'hardened') => {
    const one = new MachineHarness<ClientTypes>(client, boot, configOf(variant, { autoLogin: false }), 50);
    const requested = one.effects({ kind: 'operation', id: 9, operation: PUBLISH })[0];
    const { attempt } = requested.tag as { attempt: Attempt };
    one.take({ kind: 'operation', id: 9, operation: PUBLISH });
    return { one, attempt };
  };
  const OFFER = { commission: 'commission1', node: 3 };

  test('logs in when it starts, or registers', () => {
    const one = new MachineHarness<ClientTypes>(client, { ...boot, opening: 'register' }, configOf('hardened'), 50);
    expect(one.started).toEqual(['save', 'request 1: user1: register']);
    const begun = new MachineHarness<ClientTypes>(client, { ...boot, opening: 'register' }, configOf('hardened'), 50);
    const tag = {
      kind: 'perform',
      attempt: {
        id: -1,
        operation: { kind: 'register' },
        number: 1,
        sinceUs: 0,
        retries: 0,
        avoid: null,
        offer: null,
        unsure: false,
        token: null,
      },
    } as const;
    // The registration before a crash had come through: the name is taken, by this user.
    expect(begun.reply(1, { kind: 'answer', answer: { kind: 'refused', reason: 'user exists' } }, tag)).toEqual([
      'request 1: user1: log in',
    ]);
    begun.reply(
      1,
      { kind: 'answer', answer: { kind: 'loggedIn', token: 5 } },
      { ...tag, attempt: { ...tag.attempt, operation: { kind: 'login' }, number: 2 } },
    );
    expect(begun.state.token).toBe(5);
  });

  test('asks an agent for the node, then the node', () => {
    const { one, attempt } = newClient('hardened');
    expect(one.reply(1, { kind: 'offer', ...OFFER }, { kind: 'ask', attempt })).toEqual([
      'request 3: user1: publish "hello" to sport',
    ]);
    const tag = { kind: 'perform', attempt: { ...attempt, offer: OFFER } } as const;
    expect(one.reply(3, { kind: 'answer', answer: { kind: 'published', id: 4 } }, tag)).toEqual([
      'complete 9: published',
      'note: published',
    ]);
    expect(one.state.open).toEqual([]);
  });

  test('as described always uses the same node, and repeats requests that may have been executed', () => {
    const { one, attempt } = newClient('described');
    const tag = { kind: 'perform', attempt: { ...attempt, offer: OFFER } } as const;
    expect(one.fail(3, 'timeout', tag)).toEqual(['timer retry in 500ms']);
    const again = { ...tag.attempt, retries: 1, unsure: true };
    expect(one.timer({ kind: 'retry', attempt: again })).toEqual(['request 3: user1: publish "hello" to sport']);
  });

  test('hardened asks the agent for another node', () => {
    const { one, attempt } = newClient('hardened');
    one.fail(3, 'refused', { kind: 'perform', attempt: { ...attempt, offer: OFFER } });
    const again = { ...attempt, retries: 1, avoid: OFFER };
    expect(one.timer({ kind: 'retry', attempt: again })).toEqual([
      'request 1: which node serves sport? (commission1 does not answer)',
    ]);
  });

  test('hardened changes to the next agent, as described it does not', () => {
    for (const [variant, next] of [
      ['hardened', 2],
      ['described', 1],
    ] as const) {
      const { one, attempt } = newClient(variant);
      one.fail(1, 'refused', { kind: 'ask', attempt });
      expect(one.timer({ kind: 'retry', attempt: { ...attempt, retries: 1 } })).toEqual([
        `request ${next}: which node serves sport?`,
      ]);
    }
  });

  test('asks a node, not an agent, whether an earlier try was executed before the area was deleted', () => {
    const { one, attempt } = newClient('hardened');
    const refusal: Message = { kind: 'answer', answer: { kind: 'refused', reason: 'no such area' } };
    expect(one.reply(1, refusal, { kind: 'ask', attempt: { ...attempt, unsure: true, avoid: OFFER } })).toEqual([
      'request 3: user1: publish "hello" to sport',
    ]);
    expect(one.reply(1, refusal, { kind: 'ask', attempt })[0]).toBe('complete 9: refused: no such area');
  });

  test('keeps a new session when an old one ends', () => {
    const one = new MachineHarness<ClientTypes>(client, boot, configOf('hardened', { autoLogin: false }), 50);
    const begun = (operation: Operation) => {
      const [effect] = one.effects({ kind: 'operation', id: 9, operation });
      one.take({ kind: 'operation', id: 9, operation });
      return { kind: 'perform', attempt: (effect.tag as { attempt: Attempt }).attempt } as const;
    };
    const login = begun({ kind: 'login' });
    one.reply(1, { kind: 'answer', answer: { kind: 'loggedIn', token: 5 } }, login);
    const [logout, again] = [begun({ kind: 'logout' }), begun({ kind: 'login' })];
    // The login overtakes the logout's answer on the way back.
    one.reply(1, { kind: 'answer', answer: { kind: 'loggedIn', token: 6 } }, again);
    one.reply(1, { kind: 'answer', answer: { kind: 'done' } }, logout);
    expect(one.state.token).toBe(6);
  });

  test('gives up after some time, and says whether the operation may have been executed', () => {
    const { one, attempt } = newClient('described');
    one.nowUs = 14_600_000;
    const tag = { kind: 'perform', attempt: { ...attempt, offer: OFFER, retries: 7 } } as const;
    expect(one.fail(3, 'timeout', tag)[0]).toBe(
      'complete 9: gave up after 7 retries: no node could answer, but it may have been executed',
    );
    expect(one.fail(3, 'refused', tag)[0]).toBe('complete 9: gave up after 7 retries: no node could answer');
  });

  test('numbers its requests, and sends the number below which all have ended', () => {
    const one = new MachineHarness<ClientTypes>(client, boot, configOf('hardened', { autoLogin: false }), 50);
    const keyOf = (operation: Operation) => {
      const [effect] = one.effects({ kind: 'operation', id: 9, operation });
      one.take({ kind: 'operation', id: 9, operation });
      const message = effect.value as Extract<Message, { kind: 'perform' }>;
      return { key: message.request.key, attempt: (effect.tag as { attempt: Attempt }).attempt };
    };
    const first = keyOf({ kind: 'listAreas' });
    expect(first.key).toEqual({ client: 50, incarnation: 1, number: 1, below: 1 });
    expect(keyOf({ kind: 'logout' }).key).toMatchObject({ number: 2, below: 1 });
    one.reply(1, { kind: 'answer', answer: { kind: 'areas', areas: [] } }, { kind: 'perform', attempt: first.attempt });
    expect(keyOf({ kind: 'listAreas' }).key).toMatchObject({ number: 3, below: 2 });
    one.restart();
    expect(keyOf({ kind: 'listAreas' }).key).toMatchObject({ incarnation: 2, number: 1 });
  });
});

describe('a client with unusual inputs', () => {
  function clientOf(variant: Variant = 'hardened') {
    const boot = { role: 'client', user: 'ana', opening: null, agents: [1] } as const;
    return new MachineHarness<ClientTypes>(client, boot, configOf(variant));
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
    const harness = clientOf();
    const { state } = harness;
    expect(harness.reply(1, message, { kind: 'perform', attempt: attemptOf(PUBLICATION) })).toEqual([]);
    expect(harness.state).toBe(state);
  });

  test.each([
    { unsure: true, avoid: null },
    { unsure: false, avoid: { commission: 'one', node: 3 } },
  ])('believes an agent that there is no such area, with %j', (some) => {
    const refusal = answer({ kind: 'refused', reason: 'no such area' });
    const [first] = clientOf().reply(1, refusal, { kind: 'ask', attempt: attemptOf(PUBLICATION, some) });
    expect(first).toBe('complete 4: refused: no such area');
  });

  test('tries again if the pause ends by the time at which it gives up', () => {
    const failAt = (moreUs: number, id = 4) => {
      const harness = clientOf();
      harness.nowUs = 16 * SECOND - 500 * MILLISECOND + moreUs;
      const attempt = attemptOf({ kind: 'login' }, { id, sinceUs: SECOND });
      return harness.fail(1, 'refused', { kind: 'perform', attempt })[0];
    };
    expect([failAt(0), failAt(1), failAt(1, OWN)]).toEqual([
      'timer retry in 500ms',
      'complete 4: gave up: no agent could answer',
      'request 1: ana: log in',
    ]);
  });

  test('keeps its state when its only agent does not answer', () => {
    const harness = clientOf();
    const { state } = harness;
    harness.fail(1, 'timeout', { kind: 'ask', attempt: attemptOf(PUBLICATION) });
    expect(harness.state).toBe(state);
  });
});
