/** A node, step by step, with all its effects. Its supernodes are 0 and 1, and it is process 2. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { node as machine } from '../../protocols/supernode/node.ts';
import { defaultContent } from '../../protocols/supernode/resources.ts';
import { describe } from '../../protocols/supernode/show/describe.ts';
import type { NodeDisk, NodeRole } from '../../protocols/supernode/types.ts';
import type { Traits } from '../../sim/index.ts';
import { Dialogue, dialogues } from '../support/protocols/dialogue.ts';
import { configOf, idFor, type Variant } from '../support/protocols/supernode/harness.ts';
import { at3, at4, sought, withNames } from './names.ts';

const TIMES = { requestTimeout: '700ms', searchTimeout: '300ms', forgottenAfter: '9s', retryEvery: '4s' };
const fileOf = (name: string) => ({ name, content: defaultContent(name) });
const REGISTERED = { kind: 'registered' } as const;
const UNKNOWN = { kind: 'unknownNode' } as const;

function starting(variant: Variant, traits: Traits = {}, durable: NodeDisk | null = null, supernodes = [0, 1]) {
  return new Dialogue<NodeRole>({
    machine,
    config: configOf(variant, traits, { ...TIMES, locationTries: 1 }),
    self: 2,
    boot: { role: 'node', name: 'node-1', endpoint: 'host-2:8000', files: [fileOf('own')], supernodes },
    durable,
    fieldsOf: (state) => describe.state?.(state, String),
  });
}

const registered = (variant: Variant, traits: Traits = {}) =>
  starting(variant, traits).hears(0, 'register', REGISTERED).given(`${variant}, registered with 0`);

const find = (name: string) => ({ kind: 'find', ...sought(name) }) as const;
const findMany = (...names: string[]) => ({ kind: 'findMany', files: names.map(sought) }) as const;
const served = (name: string) => ({ kind: 'file', content: defaultContent(name) }) as const;

function searched(locations: Readonly<Record<string, readonly string[]>>, viaGroup = '') {
  const answers = Object.entries(locations).map(([name, locations]) => {
    return { id: idFor(name), locations, via: name === viaGroup ? ('group' as const) : ('index' as const) };
  });
  return { kind: 'searched', answers } as const;
}

const REGISTRATIONS = {
  'described: registers once, and sets no timer': () => starting('described').hears(0, 'register', REGISTERED),
  'described: does not try again': () => starting('described').given('started').fails(0, 'register', 'refused'),
  'after a restart it has the files of its disk, and a higher version': () =>
    starting('hardened', {}, { files: [fileOf('a')], starts: 2 }).hears(0, 'register', REGISTERED),
  'tries each supernode once, waits, and goes on with the last one': () =>
    starting('hardened', {}, null, [0, 1, 5])
      .given('hardened, started with three supernodes')
      .fails(0, 'register')
      .fails(1, 'register', 'refused')
      .fails(5, 'register')
      .timer({ kind: 'register' })
      .fails(5, 'register')
      .hears(0, 'register', REGISTERED),
  'with only reregisters, it tries its own supernode again': () =>
    starting('described', { reregisters: true })
      .given('started')
      .fails(0, 'register')
      .timer({ kind: 'register' })
      .hears(0, 'register', REGISTERED),
  'with only failsOver, it does not wait for health checks': () =>
    starting('described', { failsOver: true })
      .given('started')
      .hears(0, 'register', REGISTERED)
      .asked(0, { kind: 'health' }),
  'changes wait for the registration on its way, and go in one': () =>
    registered('described')
      .client({ kind: 'register' })
      .client({ kind: 'addResource', file: fileOf('a') })
      .client({ kind: 'removeResource', name: 'own' })
      .hears(0, 'register', REGISTERED)
      .hears(0, 'register', REGISTERED)
      .client({ kind: 'list' }),
  'a registration that fails takes only its own operations along': () =>
    registered('hardened')
      .client({ kind: 'register' })
      .client({ kind: 'register' })
      .fails(0, 'register')
      .fails(1, 'register', 'reset')
      .fails(1, 'register')
      .fails(0, 'register'),
  'timers do nothing while a registration is on its way': () =>
    registered('hardened').timer({ kind: 'forgotten' }).timer({ kind: 'forgotten' }).timer({ kind: 'register' }),
  'a health check of its own supernode proves that it is registered': () =>
    starting('hardened')
      .given('hardened, started')
      .asked(1, { kind: 'health' })
      .asked(0, { kind: 'health' })
      .asked(0, { kind: 'health' }),
  'described: tells any supernode that it is healthy': () =>
    starting('described').given('started').asked(1, { kind: 'health' }),
  'serves its files by name': () =>
    registered('described').asked(3, { kind: 'fetch', fileName: 'own' }).asked(3, { kind: 'fetch', fileName: 'a' }),
  'asks its supernode who is alive': () =>
    registered('described')
      .client({ kind: 'alive' })
      .hears(0, 'alive', { kind: 'aliveNodes', nodes: [2, 3] })
      .client({ kind: 'alive' })
      .fails(0, 'alive', 'refused'),
};

const SEARCHES = {
  'finds its own file at once': () => registered('described').client(find('own')),
  'described: asks for the rest, and answers with the first locations in the order of the question': () =>
    registered('described')
      .client(findMany('b', 'own', 'a'))
      .hears(0, 'search', searched({ b: [], a: [at3('a'), at4('a')] }, 'b')),
  'described: fails with its supernode': () => registered('described').client(find('a')).fails(0, 'search', 'refused'),
  'tries one good location for each file, and no more': () =>
    registered('hardened')
      .client(findMany('a', 'b', 'c'))
      .hears(0, 'search', searched({ a: [at3('a'), at4('a')], b: [at4('b')], c: [] }))
      .hears(3, 'fetch', served('a'))
      .hears(4, 'fetch', served('b')),
  'does not ask again after a dead location, if the next one serves the file': () =>
    registered('hardened')
      .client(find('a'))
      .hears(0, 'search', searched({ a: [at3('a'), at4('a')] }))
      .hears(3, 'fetch', { kind: 'noSuchFile' })
      .hears(4, 'fetch', served('a'))
      .hears(0, 'report', { kind: 'reportTaken' }),
  'asks again without the dead locations, three times in all': () =>
    registered('hardened')
      .client(find('a'))
      .hears(0, 'search', searched({ a: [at3('a')] }))
      .fails(3, 'fetch')
      .fails(0, 'report')
      .hears(0, 'search', searched({ a: [at4('a')] }))
      .hears(4, 'fetch', served('b'))
      .hears(0, 'search', searched({ a: [at4('b')] }))
      .fails(4, 'fetch'),
  'skips its own location and one that does not exist, without a report': () =>
    registered('hardened')
      .client(find('a'))
      .hears(0, 'search', searched({ a: ['http://host-2:8000/files/a', 'http://nowhere:1/files/a'] }))
      .hears(0, 'search', searched({ a: [] })),
  'gives up when its supernode does not know it for the third time': () =>
    registered('hardened')
      .client(find('a'))
      .hears(0, 'search', UNKNOWN)
      .hears(0, 'register', REGISTERED)
      .hears(0, 'search', UNKNOWN)
      .hears(0, 'register', REGISTERED)
      .hears(0, 'search', UNKNOWN),
  'two searches that are not known share one registration, and fail with it': () =>
    registered('hardened')
      .client(find('a'))
      .client(find('b'))
      .hears(0, 'search', UNKNOWN)
      .hears(0, 'search', UNKNOWN)
      .fails(0, 'register')
      .fails(1, 'register'),
  'gives up when the third supernode in a row does not answer': () =>
    registered('hardened')
      .client(find('a'))
      .fails(0, 'search')
      .hears(1, 'register', REGISTERED)
      .fails(1, 'search')
      .hears(0, 'register', REGISTERED)
      .fails(0, 'search', 'reset'),
  'changes its supernode once, however many searches fail there': () =>
    registered('hardened')
      .client(find('a'))
      .client(find('b'))
      .client(find('c'))
      .given('hardened, three searches at 0')
      .fails(0, 'search')
      .fails(0, 'search')
      .hears(1, 'register', REGISTERED)
      .fails(0, 'search'),
  'a late confirmation of its old supernode does not count for the new one': () =>
    registered('hardened')
      .client(find('a'))
      .client({ kind: 'register' })
      .given('hardened, a search and a registration at 0')
      .fails(0, 'search')
      .hears(0, 'register', REGISTERED),
  'a late failure at its old supernode does not make it skip the new one': () =>
    registered('hardened')
      .client(find('a'))
      .client({ kind: 'register' })
      .fails(0, 'search')
      .given('hardened, has changed to 1, with a registration on its way to 0')
      .fails(0, 'register'),
};

test('how a node registers', async () => {
  await expect(withNames(dialogues(REGISTRATIONS))).toMatchFileSnapshot('node-registrations.txt');
});

test('how a node searches', async () => {
  await expect(withNames(dialogues(SEARCHES))).toMatchFileSnapshot('node-searches.txt');
});
