/** A node, step by step, with all its effects. It is process 2, and its supernodes are 0 and 1. */

import { expect, test } from 'vitest';
import { defaultContent } from '../../../protocols/supernode/resources.ts';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { idFor } from '../../support/protocols/supernode/harness.ts';
import { at3, at4, sought, withNames } from './names.ts';
import { REGISTERED, registered } from './node-harness.ts';

const UNKNOWN = { kind: 'unknownNode' } as const;

const find = (name: string) => ({ kind: 'find', ...sought(name) }) as const;
const findMany = (...names: string[]) => ({ kind: 'findMany', files: names.map(sought) }) as const;
const served = (name: string) => ({ kind: 'file', content: defaultContent(name) }) as const;

function searched(locations: Readonly<Record<string, readonly string[]>>, viaGroup = '') {
  const answers = Object.entries(locations).map(([name, locations]) => {
    return { id: idFor(name), locations, via: name === viaGroup ? ('group' as const) : ('index' as const) };
  });
  return { kind: 'searched', answers } as const;
}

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

test('how a node searches', async () => {
  await expect(withNames(dialogues(SEARCHES))).toMatchFileSnapshot('testdata/node-searches.txt');
});
