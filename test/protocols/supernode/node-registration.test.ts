/** A node, step by step, with all its effects. It is process 2, and its supernodes are 0 and 1. */

import { expect, test } from 'vitest';
import { dialogues } from '../../support/protocols/dialogue.ts';
import { withNames } from './names.ts';
import { fileOf, REGISTERED, registered, starting } from './node-harness.ts';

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

test('how a node registers', async () => {
  await expect(withNames(dialogues(REGISTRATIONS))).toMatchFileSnapshot('testdata/node-registrations.txt');
});
