/** The first of three supernodes, step by step, with all its effects. Its nodes are 3 and 4. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { supernode } from '../../protocols/supernode/index.ts';
import { describe } from '../../protocols/supernode/show/describe.ts';
import { supernode as machine } from '../../protocols/supernode/supernode.ts';
import type { SupernodeRole } from '../../protocols/supernode/types.ts';
import { planOf, type Traits } from '../../sim/index.ts';
import { Dialogue, dialogues } from '../support/protocols/dialogue.ts';
import { idFor, type Variant } from '../support/protocols/supernode/harness.ts';
import { sought, withNames } from './names.ts';

const SETTINGS = { supernodes: 3, catalogue: 5, healthEvery: '4s', healthTimeout: '600ms', searchTimeout: '300ms' };
const EVALUATE = { kind: 'evaluate' } as const;
const HEALTHY = { kind: 'healthy' } as const;

function starting(variant: Variant, settings = {}, traits: Traits = {}) {
  const { config } = planOf(supernode, { variant, traits, settings: { ...SETTINGS, ...settings } });
  const boot = { role: 'supernode', name: 's0' } as const;
  return new Dialogue<SupernodeRole>({
    machine,
    config,
    self: 0,
    boot,
    fieldsOf: (state) => describe.state?.(state, String),
  });
}

const locationAt = (node: number, name: string) => `http://host-${node + 1}:8000/files/${name}`;

function registration(node: number, names: readonly string[], version: number | null = null) {
  const resources = names.map((name) => ({ key: idFor(name), location: locationAt(node, name) }));
  return { kind: 'register', name: `n${node}`, version, resources } as const;
}

const withNodes = (variant: Variant, settings = {}, traits: Traits = {}) =>
  starting(variant, settings, traits)
    .asked(3, registration(3, ['a'], 5))
    .asked(4, registration(4, ['a'], 5))
    .given(`${variant}, 3 and 4 have registered a`);

const search = (names: readonly string[], except: readonly string[] = []) =>
  ({ kind: 'search', ids: names.map(idFor), except }) as const;
const wire = (...fields: readonly (string | number)[]) => ({ kind: 'wire', text: fields.join(';') }) as const;
const deadline = (search: number) => ({ kind: 'searchDeadline', search }) as const;
const report = (node: number) => ({ kind: 'report', location: locationAt(node, 'a') }) as const;
const [a, b, c] = ['a', 'b', 'c'].map(idFor);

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

test('how a supernode checks its nodes', async () => {
  await expect(withNames(dialogues(CHECKS))).toMatchFileSnapshot('supernode-checks.txt');
});

test('how a supernode searches', async () => {
  await expect(withNames(dialogues(SEARCHES))).toMatchFileSnapshot('supernode-searches.txt');
});
