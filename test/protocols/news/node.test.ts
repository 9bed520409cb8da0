import { describe, expect, test } from 'vitest';
import type { Operation, RequestKey, Transaction } from '../../../protocols/news/database/statements.ts';
import type { Message, UserRequest } from '../../../protocols/news/messages.ts';
import { node } from '../../../protocols/news/node.ts';
import type { ActiveRequest, NodeTypes } from '../../../protocols/news/types.ts';
import { configOf, MachineHarness } from '../../support/protocols/news/harness.ts';
import { PUBLICATION, performRequest, result, serving, tagOf } from './fixture.ts';

const perform = (operation: Operation, key: RequestKey | null = null): Extract<Message, { kind: 'perform' }> => ({
  kind: 'perform',
  request: { session: { user: 'user1', token: 1 }, operation, key, id: 9 },
});
const PUBLISH: Operation = { kind: 'publish', area: 'sport', text: 'hello' };

describe('a node', () => {
  const boot = { role: 'node', commission: 'commission1', gateway: 3, databases: [0] } as const;
  const served = (step: number, kept: ActiveRequest['kept'] = null) => {
    const request: UserRequest = perform(PUBLISH).request;
    const transaction: Transaction = {
      statement: { kind: 'checkArea', session: request.session, area: 'sport' },
      key: null,
      operation: 9,
    };
    return {
      kind: 'serve',
      call: { transaction, left: 0, unsure: false },
      serving: { id: 77, request, step, kept },
    } as const;
  };

  test('enrols at its gateway regularly', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('described'));
    expect(one.started).toEqual(['request 3: I am here', 'timer enrol in 2s']);
    expect(one.timer({ kind: 'enrol' })).toEqual(['request 3: I am here', 'timer enrol in 2s']);
  });

  test('processes one request at a time, then asks the database', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('hardened'));
    expect(one.request(3, 77, perform(PUBLISH))).toEqual(['timer work in 2ms']);
    expect(one.request(3, 78, perform({ kind: 'read', area: 'sport', unread: true }))).toEqual([]);
    expect(one.timer({ kind: 'work' })).toEqual(['timer work in 2ms', 'request 0: user1: publish sport']);
    expect(one.timer({ kind: 'work' })).toEqual(['request 0: user1: read sport']);
    expect(one.state.atDatabase).toBe(2);
  });

  test('as described checks in one transaction and inserts in the next, which leaves orphaned news', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('described'));
    one.request(3, 77, perform(PUBLISH));
    expect(one.timer({ kind: 'work' })).toEqual(['request 0: user1: checkArea sport']);
    expect(one.reply(0, { kind: 'result', answer: { kind: 'done' } }, served(0))).toEqual([
      'request 0: insertNews sport',
    ]);
    expect(one.reply(0, { kind: 'result', answer: { kind: 'published', id: 4 } }, served(1))).toEqual([
      'reply 77: published as #4',
    ]);
  });

  test('as described reads, then marks, then answers, in two transactions', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('described'));
    const reading = perform({ kind: 'read', area: 'sport', unread: true }).request;
    one.request(3, 77, { kind: 'perform', request: reading });
    expect(one.timer({ kind: 'work' })).toEqual(['request 0: user1: selectNews sport']);
    const answer = {
      kind: 'news',
      news: [{ id: 4, area: 'sport', author: 'user2', text: 'x', at: 0 }],
      markUpTo: 4,
    } as const;
    const tag = { ...served(0), serving: { id: 77, request: reading, step: 0, kept: null } };
    expect(one.reply(0, { kind: 'result', answer }, tag)).toEqual(['request 0: markRead sport']);
    const marked = { ...tag, serving: { ...tag.serving, step: 1, kept: answer } };
    expect(one.reply(0, { kind: 'result', answer: { kind: 'done' } }, marked)).toEqual(['reply 77: "x" by user2']);
  });

  test('says whether a request without an answer may have been executed', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('described'));
    one.request(3, 77, perform(PUBLISH));
    one.timer({ kind: 'work' });
    const inserting = {
      ...served(1),
      call: {
        ...served(1).call,
        transaction: {
          statement: { kind: 'insertNews', author: 'user1', area: 'sport', text: 'hello' },
          key: null,
          operation: 9,
        },
      },
    } as const;
    expect(one.fail(0, 'refused', inserting)).toEqual(['reply 77: unavailable, not executed']);
    expect(one.fail(0, 'timeout', inserting)).toEqual(['reply 77: unavailable, may have been executed']);
  });

  test('leaves when it is out of the rotation and has no requests left', () => {
    const one = new MachineHarness<NodeTypes>(node, boot, configOf('hardened'));
    one.request(3, 77, perform(PUBLISH));
    expect(one.take({ kind: 'leave' })).toEqual(['request 3: I am leaving']);
    expect(one.reply(3, { kind: 'withdrawn' }, { kind: 'withdraw' })).toEqual([]);
    one.timer({ kind: 'work' });
    expect(one.reply(0, { kind: 'result', answer: { kind: 'published', id: 1 } }, served(0))).toEqual([
      'reply 77: published as #1',
      'exit',
    ]);
  });
});

describe('a node with unusual inputs', () => {
  const boot = { role: 'node', commission: 'one', gateway: 3, databases: [0] } as const;
  const nodeOf = (settings = {}) => new MachineHarness<NodeTypes>(node, boot, configOf('described', settings));

  test('refuses what agents do, and what does not fit into its queue', () => {
    const harness = nodeOf({ queueLimit: 2 });
    expect(harness.request(3, 6, performRequest({ kind: 'logout' }))).toEqual(['reply 6: unavailable, not executed']);
    expect([7, 8, 9].map((id) => harness.request(3, id, performRequest(PUBLICATION)))).toEqual([
      ['timer work in 2ms'],
      [],
      ['reply 9: unavailable, not executed'],
    ]);
    expect(harness.state.requests).toBe(2);
  });

  test('does nothing with an empty queue, or with the answer to its enrolment', () => {
    const harness = nodeOf();
    const { state } = harness;
    expect([harness.timer({ kind: 'work' }), harness.fail(3, 'timeout', { kind: 'enrol' })]).toEqual([[], []]);
    expect(harness.state).toBe(state);
  });

  test('leaves even if its gateway is silent, but ends its work first, and does not enrol again', () => {
    expect(nodeOf().fail(3, 'timeout', { kind: 'withdraw' })).toEqual(['exit']);
    const harness = nodeOf();
    harness.request(3, 7, performRequest(PUBLICATION));
    expect([harness.fail(3, 'refused', { kind: 'withdraw' }), harness.timer({ kind: 'enrol' })]).toEqual([[], []]);
    harness.timer({ kind: 'work' });
    expect(harness.reply(3, { kind: 'withdrawn' }, { kind: 'withdraw' })).toEqual([]);
    expect(harness.reply(0, { kind: 'busy' }, tagOf(serving(PUBLICATION)))).toEqual([
      'reply 7: unavailable, not executed',
      'exit',
    ]);
  });

  test('does not go on with a request that is obsolete', () => {
    expect(nodeOf().reply(0, result({ kind: 'obsolete' }), tagOf(serving(PUBLICATION)))).toEqual(['reply 7: obsolete']);
  });

  test('remembers that an earlier database may have executed the request', () => {
    const tag = tagOf(serving(PUBLICATION), undefined, 0, true);
    const unsure = ['reply 7: unavailable, may have been executed'];
    expect([nodeOf().reply(0, { kind: 'busy' }, tag), nodeOf().fail(0, 'refused', tag)]).toEqual([unsure, unsure]);
  });
});
