/** The first of three supernodes, step by step, with all its effects. Its nodes are 3 and 4. */

import { expect, test } from 'vitest';
import { without } from '../../../protocols/supernode/supernode-liveness.ts';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { withNames } from './names.ts';
import { locationAt, registration, starting, withNodes } from './supernode-harness.ts';

const EVALUATE = { kind: 'evaluate' } as const;
const HEALTHY = { kind: 'healthy' } as const;
const report = (node: number) => ({ kind: 'report', location: locationAt(node, 'a') }) as const;

const CHECKS = {
  'starts empty, and registers nodes': () =>
    starting('described')
      .asked(4, registration(4, ['a', 'b']))
      .asked(3, registration(3, ['a']))
      .asked(3, { kind: 'alive' })
      .client({ kind: 'alive' }),
  'with one location for each file, the last node wins': () =>
    starting('described', {}, { keepsAllLocations: false })
      .asked(3, registration(3, ['a', 'b']))
      .given('3 has registered a and b')
      .asked(4, registration(4, ['a'])),
  'removes a node at the second miss in a row, and an answer ends the row': () =>
    withNodes('described')
      .timer(EVALUATE)
      .fails(3, 'health')
      .fails(4, 'health')
      .timer(EVALUATE)
      .hears(3, 'health', HEALTHY)
      .fails(4, 'health', 'refused')
      .timer(EVALUATE)
      .hears(3, 'health', HEALTHY),
  'ignores checks of a node that has registered again, or was released': () =>
    withNodes('hardened')
      .timer(EVALUATE)
      .timer(EVALUATE)
      .asked(3, registration(3, ['a'], 6))
      .fails(3, 'health')
      .hears(4, 'health', { kind: 'registeredElsewhere' })
      .fails(4, 'health'),
  'counts two misses before the next evaluation as one': () =>
    withNodes('described', { missCounted: 'atNextEvaluation' })
      .timer(EVALUATE)
      .timer(EVALUATE)
      .given('late misses, two checks of 3 and 4 on their way')
      .fails(3, 'health')
      .fails(3, 'health')
      .fails(4, 'health')
      .hears(4, 'health', HEALTHY)
      .timer(EVALUATE)
      .fails(3, 'health')
      .timer(EVALUATE),
  'forgets a miss when the node registers again, but not for an old version': () =>
    withNodes('hardened', { missCounted: 'atNextEvaluation' })
      .timer(EVALUATE)
      .timer(EVALUATE)
      .fails(3, 'health')
      .fails(4, 'health')
      .given('late misses, 3 and 4 have missed a check')
      .asked(3, registration(3, [], 4))
      .asked(3, registration(3, [], 5))
      .hears(4, 'health', { kind: 'registeredElsewhere' }),
  'answers each evaluation of a client after its own checks': () =>
    withNodes('described', { strikes: 1 })
      .client(EVALUATE)
      .client(EVALUATE)
      .hears(3, 'health', HEALTHY)
      .hears(3, 'health', HEALTHY)
      .fails(4, 'health')
      .fails(4, 'health'),
  'answers an evaluation at once if it has no nodes': () => starting('described').given('started').client(EVALUATE),
  'checks a reported node once at a time, and only if it is its own': () =>
    withNodes('hardened')
      .timer(EVALUATE)
      .given('hardened, checks of 3 and 4 on their way')
      .asked(4, report(3))
      .asked(4, report(3))
      .asked(4, report(5))
      .asked(4, { kind: 'report', location: 'nowhere' })
      .asked(3, report(4))
      .hears(3, 'health', HEALTHY)
      .hears(3, 'health', HEALTHY)
      .hears(4, 'health', { kind: 'registeredElsewhere' }),
};

test('how a supernode checks its nodes', async () => {
  await expect(withNames(dialogues(CHECKS))).toMatchFileSnapshot('testdata/supernode-checks.txt');
});

test('a list without a node keeps the others, and is the same object if the node is not there', () => {
  const nodes = [2, 3, 4];
  expect(without(nodes, 3)).toEqual([2, 4]);
  expect(without(nodes, 5)).toBe(nodes);
});
