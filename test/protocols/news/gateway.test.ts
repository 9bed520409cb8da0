import { describe, expect, test } from 'vitest';
import type { Operation, RequestKey } from '../../../protocols/news/database/statements.ts';
import { gateway } from '../../../protocols/news/gateway.ts';
import { type Message, NOT_EXECUTED } from '../../../protocols/news/messages.ts';
import type { Forward, GatewayTypes } from '../../../protocols/news/types.ts';
import { configOf, MachineHarness } from '../../support/protocols/news/harness.ts';
import { PUBLICATION, performRequest } from './fixture.ts';

const KEY: RequestKey = { client: 50, incarnation: 1, number: 1, below: 1 };
const perform = (operation: Operation, key: RequestKey | null = null): Extract<Message, { kind: 'perform' }> => ({
  kind: 'perform',
  request: { session: { user: 'user1', token: 1 }, operation, key, id: 9 },
});
const PUBLISH: Operation = { kind: 'publish', area: 'sport', text: 'hello' };

describe('a gateway', () => {
  const boot = { role: 'gateway', commission: 'commission1', agents: [1, 2] } as const;
  const withReplicas = (variant: 'described' | 'hardened', replicas: readonly number[]) => {
    const one = new MachineHarness<GatewayTypes>(gateway, boot, configOf(variant));
    for (const replica of replicas) one.request(replica, 900 + replica, { kind: 'enrol' });
    return one;
  };
  const forward = (message: Extract<Message, { kind: 'perform' | 'checkHealth' }>, left: number) =>
    ({ kind: 'forward', id: 77, message, left, unsure: false }) as const;

  test('registers its commission, and hardened tries the other agent', () => {
    const one = new MachineHarness<GatewayTypes>(gateway, boot, configOf('hardened'));
    expect(one.started).toEqual(['request 1: register commission1', 'timer register in 2s']);
    one.fail(1, 'refused', { kind: 'register' });
    expect(one.timer({ kind: 'register' })).toEqual(['request 2: register commission1', 'timer register in 2s']);
    one.reply(2, { kind: 'registered' }, { kind: 'register' });
    expect(one.timer({ kind: 'register' })).toEqual([]);
  });

  test('forwards requests to its replicas in turn', () => {
    const one = withReplicas('described', [10, 11, 12]);
    const targets = [1, 2, 3, 4].map((id) => one.request(50, id, perform(PUBLISH))[0].slice(0, 'request 10'.length));
    expect(targets).toEqual(['request 10', 'request 11', 'request 12', 'request 10']);
  });

  test('tries the next replica when one refuses, and removes that one until it enrols again', () => {
    const one = withReplicas('described', [10, 11]);
    one.request(50, 77, perform(PUBLISH));
    expect(one.fail(10, 'refused', forward(perform(PUBLISH), 1))).toEqual([
      'request 11: user1: publish "hello" to sport',
    ]);
    expect(one.state.replicas).toEqual([11]);
    one.request(10, 901, { kind: 'enrol' });
    expect(one.state.replicas).toEqual([11, 10]);
  });

  test('repeats what may have been executed only if it has a key', () => {
    const described = withReplicas('described', [10, 11]);
    described.request(50, 77, perform(PUBLISH));
    expect(described.fail(10, 'reset', forward(perform(PUBLISH), 1))).toEqual([
      'reply 77: unavailable, may have been executed',
    ]);
    const hardened = withReplicas('hardened', [10, 11]);
    hardened.request(50, 77, perform(PUBLISH, KEY));
    expect(hardened.fail(10, 'reset', forward(perform(PUBLISH, KEY), 1))).toEqual([
      'request 11: user1: publish "hello" to sport',
    ]);
  });

  test('remembers that one replica may have executed a request, even if another did not', () => {
    const one = withReplicas('hardened', [10, 11]);
    one.request(50, 77, perform(PUBLISH, KEY));
    one.fail(10, 'timeout', forward(perform(PUBLISH, KEY), 1));
    const tag = { ...forward(perform(PUBLISH, KEY), 0), unsure: true };
    expect(one.reply(11, { kind: 'unavailable', executed: 'no' }, tag)).toEqual([
      'reply 77: unavailable, may have been executed',
    ]);
  });

  test('is unavailable without replicas, also for health checks', () => {
    const one = withReplicas('described', []);
    expect(one.request(1, 77, { kind: 'checkHealth' })).toEqual(['reply 77: unavailable, not executed']);
  });
});

const REQUEST_KEY: RequestKey = { client: 9, incarnation: 1, number: 1, below: 1 };
const UNSURE: Message = { kind: 'unavailable', executed: 'unknown' };

describe('a gateway with unusual inputs', () => {
  function gatewayOf(replicas: readonly number[], turn: number) {
    const boot = { role: 'gateway', commission: 'one', agents: [1, 2] } as const;
    const harness = new MachineHarness<GatewayTypes>(gateway, boot, configOf('hardened'));
    harness.state = { ...harness.state, replicas, turn, forwarding: 1 };
    return harness;
  }
  const forward = (left: number, unsure = false): Forward => {
    return { kind: 'forward', id: 7, message: performRequest(PUBLICATION, REQUEST_KEY), left, unsure };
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
    const harness = gatewayOf([10, 11, 12], turn);
    expect(harness.request(gone, 7, { kind: 'withdraw' })).toEqual(['reply 7: you are out of the rotation']);
    expect(harness.state.replicas).toEqual([10, 11, 12].filter((each) => each !== gone));
    expect(harness.state.replicas[harness.state.turn]).toBe(next);
  });

  test('tries no more replicas than it had at first, and none that are gone', () => {
    const no = ['reply 7: unavailable, not executed'];
    expect(gatewayOf([10, 11], 0).fail(10, 'refused', forward(0))).toEqual(no);
    expect(gatewayOf([10], 0).fail(10, 'refused', forward(1))).toEqual(no);
  });

  test('passes an answer on, even after a replica that was silent', () => {
    const harness = gatewayOf([10], 0);
    expect(harness.reply(10, { kind: 'answer', answer: { kind: 'done' } }, forward(0, true))).toEqual([
      'reply 7: done',
    ]);
    expect(harness.state.forwarding).toBe(0);
    expect(harness.reply(10, UNSURE, forward(0))).toEqual(['reply 7: unavailable, may have been executed']);
  });

  test('changes to the next agent if its own has no database', () => {
    const harness = gatewayOf([], 0);
    harness.reply(1, NOT_EXECUTED, { kind: 'register' });
    expect(harness.state).toMatchObject({ agent: 1, registered: false });
  });
});
