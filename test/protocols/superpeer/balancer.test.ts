import { describe, expect, test } from 'vitest';
import { balancer } from '../../../protocols/superpeer/balancer.ts';
import type { BalancerRole } from '../../../protocols/superpeer/types.ts';
import { Dialogue, dialogues } from '../../support/protocols/dialogue.ts';
import { balancerAt, linesOf } from '../../support/protocols/superpeer/harness.ts';
import { configOf, fieldsOf, GOODBYE, PARTNERS, PING, pong } from './superpeer-harness.ts';

describe('the balancer', () => {
  test('assigns peers to the live superpeers in turn', () => {
    const b = balancerAt();
    expect([b.hands(), b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[0], [1], [2], [3], [0]]);
    expect(linesOf(b.loses(1))).toEqual(['note dropped']);
    expect([b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[2], [3], [0], [2]]);
    expect(linesOf(b.hears(1, 0))).toEqual(['note back']);
    expect([b.hands(), b.hands(), b.hands()]).toEqual([[3], [0], [1]]);
  });

  test('or to the one with the fewest peers, including those assigned since the last ping', () => {
    const b = balancerAt({ balance: 'leastLoaded' });
    [5, 2, 3, 9].forEach((peers, superpeer) => {
      b.hears(superpeer, peers);
    });
    expect([b.hands(), b.hands(), b.hands(), b.hands()]).toEqual([[1], [1], [2], [1]]);
  });

  test('assigns peers to a group while one of its partners is alive', () => {
    const b = balancerAt({ redundancy: 2 });
    b.loses(0);
    expect([b.hands(), b.hands(), b.hands()]).toEqual([
      [0, 1],
      [2, 3],
      [0, 1],
    ]);
    b.loses(1);
    expect([b.hands(), b.hands()]).toEqual([
      [2, 3],
      [2, 3],
    ]);
  });

  test('answers that there is no live superpeer', () => {
    const b = balancerAt({ superpeers: 1 });
    b.loses(0);
    expect(b.hands()).toBeNull();
  });
});

// Step by step, with all effects. The superpeers are 0 to 3, the balancer is 4, and the peers are 5 to 7.

const ASSIGN = { kind: 'assign' } as const;

function balancing(settings = {}) {
  const config = configOf('described', settings);
  return new Dialogue<BalancerRole>({ machine: balancer, config, self: 4, boot: { role: 'balancer' }, fieldsOf });
}

const BALANCER = {
  'takes the live groups in turn, and begins again after the last one': () =>
    balancing()
      .asked(5, ASSIGN)
      .datagram(1, GOODBYE)
      .asked(6, ASSIGN)
      .datagram(3, GOODBYE)
      .asked(7, ASSIGN)
      .asked(8, PING)
      .asked(5, ASSIGN)
      .asked(6, ASSIGN),
  'counts only the peers of live partners, and takes the first of equal groups': () =>
    balancing({ ...PARTNERS, balance: 'leastLoaded' })
      .given('two groups, least loaded')
      .timer(PING)
      .hears(0, 'ping', pong(1))
      .hears(1, 'ping', pong(9))
      .hears(2, 'ping', pong(2))
      .fails(3, 'ping')
      .asked(5, ASSIGN)
      .datagram(1, GOODBYE)
      .asked(6, ASSIGN)
      .asked(7, ASSIGN)
      .asked(5, ASSIGN),
  'has no superpeer if all are gone': () =>
    balancing({ superpeers: 1 }).given('one superpeer').datagram(0, GOODBYE).asked(5, ASSIGN),
};

test('how the balancer assigns peers', async () => {
  await expect(dialogues(BALANCER)).toMatchFileSnapshot('testdata/balancer.txt');
});
