/** The first of three supernodes, step by step, with all its effects. Its nodes are 3 and 4. */

import { expect, test } from 'vitest';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { idFor } from '../../support/protocols/supernode/harness.ts';
import { sought, withNames } from './names.ts';
import { locationAt, starting, withNodes } from './supernode-harness.ts';

const search = (names: readonly string[], except: readonly string[] = []) =>
  ({ kind: 'search', ids: names.map(idFor), except }) as const;
const wire = (...fields: readonly (string | number)[]) => ({ kind: 'wire', text: fields.join(';') }) as const;
const deadline = (search: number) => ({ kind: 'searchDeadline', search }) as const;
const [a, b, c] = ['a', 'b', 'c'].map(idFor);

const SEARCHES = {
  'answers from its index, without the dead locations': () =>
    withNodes('described')
      .asked(5, search(['a']))
      .asked(3, search(['a'], [locationAt(3, 'a')]))
      .client({ kind: 'search', ...sought('a') }),
  'a single supernode does not ask the group': () =>
    starting('described', { supernodes: 1 })
      .given('started alone')
      .client({ kind: 'search', ...sought('b') }),
  'hardened: answers only its own nodes': () => withNodes('hardened').asked(5, search(['a'])),
  'described: gives each location to the oldest id that waits': () =>
    withNodes('described')
      .datagram(1, wire('s1', 21, 'too-early'))
      .client({ kind: 'searchMany', files: ['a', 'b', 'c'].map(sought) })
      .asked(3, search(['b']))
      .datagram(1, wire('s1', 21, 'first'))
      .datagram(1, wire('s1', 21, 'second'))
      .datagram(1, wire('s1', 21, 'third'))
      .timer(deadline(1)),
  'described: ends when each of the others has denied it': () =>
    withNodes('described')
      .asked(3, search(['b']))
      .datagram(0, wire('s0', 22, b))
      .datagram(1, wire('s1', 22, b))
      .datagram(1, wire('s1', 22, b))
      .datagram(2, wire('s2', 22, c))
      .datagram(2, wire('s2', 22, b)),
  'hardened: waits in spite of denials, and asks again for what is missing': () =>
    withNodes('hardened', { retries: 1 })
      .asked(3, search(['b', 'c']))
      .datagram(1, wire('s1', 21, 'there', b))
      .datagram(2, wire('s2', 21, 'too-late', b))
      .datagram(1, wire('s1', 22, c))
      .datagram(2, wire('s2', 22, c))
      .timer(deadline(1))
      .timer(deadline(1)),
  'hardened: one answer ends all searches for its id, apart from those that know the location as dead': () =>
    withNodes('hardened')
      .asked(3, search(['b']))
      .asked(4, search(['b'], ['dead']))
      .asked(4, search(['b']))
      .given('hardened, three searches for b; the second one knows a dead location')
      .datagram(1, wire('s1', 21, 'dead', b))
      .timer(deadline(2)),
  'described: tells the group one location, or none': () =>
    withNodes('described')
      .datagram(1, wire('s1', 20, a))
      .datagram(1, wire('s1', 20, b))
      .datagram(1, wire('s1', 23, b)),
  'hardened: tells the group all locations': () => withNodes('hardened').datagram(1, wire('s1', 20, a)),
  'hardened: but not more than locationTries': () =>
    withNodes('hardened', { locationTries: 1 }).datagram(1, wire('s1', 20, a)),
};

test('how a supernode searches', async () => {
  await expect(withNames(dialogues(SEARCHES))).toMatchFileSnapshot('testdata/supernode-searches.txt');
});
