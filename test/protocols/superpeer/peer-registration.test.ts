/** A peer, step by step, with all its effects. The superpeers are 0 to 3, and the balancer is 4. */

import { expect, test } from 'vitest';
import { MILLISECOND, SECOND } from '../../../sim/index.ts';
import { dialogues } from '../../support/protocols/dialogue.ts';
import {
  add,
  assigned,
  atHome,
  GOODBYE,
  PARTNERS,
  REGISTERED,
  registering,
  search,
  starting,
  withPartners,
} from './peer-harness.ts';

const KEEP_ALIVE = { kind: 'keepAlive' } as const;
const PING = { kind: 'ping' } as const;
const SEEK = { kind: 'seek' } as const;
const disk = (home: readonly number[]) => ({ resources: ['kept'], starts: 2, home });

const HOMES = {
  'asks the balancer, and registers': () =>
    starting('hardened').timer(KEEP_ALIVE).timer(SEEK).hears(4, 'assign', assigned(2)).hears(2, 'register', REGISTERED),
  'described: waits if the balancer gives no superpeer': () =>
    starting('described').given('seeking').hears(4, 'assign', { kind: 'noSuperpeer' }).timer(SEEK).fails(4, 'assign'),
  'hardened: takes the next group of its list then': () =>
    starting('hardened', { boot: { group: 3 } })
      .given('seeking, with a list that begins at 3')
      .fails(4, 'assign')
      .fails(3, 'register', 'refused')
      .timer(SEEK)
      .hears(4, 'assign', { kind: 'noSuperpeer' }),
  'without a balancer it begins with its list': () =>
    starting('described', { settings: { balancer: false, ...PARTNERS }, boot: { group: 1 } }),
  'hardened: after a restart its old superpeer comes before the one that it was told': () =>
    starting('hardened', { boot: { knowsGroup: true, group: 1 }, durable: disk([3]) }),
  'described: after a restart it goes to the one that it was told': () =>
    starting('described', { boot: { knowsGroup: true, group: 1 }, durable: disk([3]) }),
  'described: does not shut down before it was ever registered': () =>
    registering('described').timer(KEEP_ALIVE).fails(0, 'register').timer(KEEP_ALIVE).fails(0, 'register'),
  'described: an answer ends a row of misses, and two in a row end the peer': () =>
    atHome('described')
      .timer(KEEP_ALIVE)
      .hears(0, 'keepAlive', { kind: 'stillHere' })
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive')
      .timer(KEEP_ALIVE)
      .hears(0, 'keepAlive', { kind: 'stillHere' })
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive', 'unreachable')
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive'),
  'described: shuts down if its superpeer does not know it': () =>
    atHome('described').timer(KEEP_ALIVE).hears(0, 'keepAlive', { kind: 'unknownPeer' }),
  'hardened: registers again then, and ignores older answers': () =>
    atHome('hardened')
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .given('hardened, three keep-alives on their way to 0')
      .hears(0, 'keepAlive', { kind: 'unknownPeer' })
      .hears(0, 'keepAlive', { kind: 'unknownPeer' })
      .fails(0, 'keepAlive', 'refused'),
  'hardened: seeks at once after a broken connection, and ignores later answers': () =>
    atHome('hardened')
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .given('hardened, two keep-alives on their way to 0')
      .fails(0, 'keepAlive', 'reset')
      .hears(0, 'keepAlive', { kind: 'stillHere' })
      .asked(0, PING),
  'hardened: waits for 7.4s from the last ping of a silent superpeer': () =>
    atHome('hardened', { settings: { strikes: 2 } })
      .at(800 * MILLISECOND)
      .asked(0, PING)
      .at(SECOND)
      .asked(0, PING)
      .asked(1, PING)
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive')
      .at(8_400 * MILLISECOND - 1)
      .fails(0, 'keepAlive')
      .fails(0, 'keepAlive')
      .asked(0, PING)
      .datagram(0, GOODBYE)
      .timer(KEEP_ALIVE)
      .client(add('a'))
      .client({ kind: 'whichSuperpeer' })
      .timer(SEEK),
  'hardened: does not wait if that time is just over': () =>
    atHome('hardened')
      .timer(KEEP_ALIVE)
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive')
      .given('hardened, one miss; the last contact was at 800ms')
      .at(8_200 * MILLISECOND)
      .fails(0, 'keepAlive'),
  'without waitsOutRegistration it never waits': () =>
    atHome('hardened', { traits: { waitsOutRegistration: false }, settings: { strikes: 1 } })
      .timer(KEEP_ALIVE)
      .fails(0, 'keepAlive'),
  'a goodbye of its own superpeer is certain': () => atHome('hardened').datagram(1, GOODBYE).datagram(0, GOODBYE),
  'but not while a registration is on its way, which a new start may take': () =>
    registering('hardened').datagram(0, GOODBYE).hears(0, 'register', REGISTERED),
  'nor is a refusal then': () =>
    atHome('hardened')
      .client(add('a'))
      .client(search('b'))
      .fails(0, 'search', 'refused')
      .hears(0, 'register', REGISTERED),
  'goes on with one partner, and registers with the other one when it is back': () =>
    withPartners('hardened')
      .datagram(1, GOODBYE)
      .client({ kind: 'whichSuperpeer' })
      .timer(KEEP_ALIVE)
      .hears(1, 'register', REGISTERED)
      .client({ kind: 'whichSuperpeer' }),
  'described: a partner that has forgotten it is gone, and is not told that it leaves': () =>
    withPartners('described')
      .timer(KEEP_ALIVE)
      .hears(1, 'keepAlive', { kind: 'unknownPeer' })
      .leaves()
      .fails(0, 'unregister'),
  'leaves after the answers of both partners, and after its registrations': () =>
    withPartners('described')
      .client(add('a'))
      .given('registrations on their way to 0 and 1')
      .leaves()
      .leaves()
      .hears(0, 'register', REGISTERED)
      .fails(1, 'register')
      .asked(0, PING)
      .hears(0, 'unregister', { kind: 'unregistered' })
      .hears(1, 'unregister', { kind: 'unregistered' }),
  'leaves at once while it seeks, and takes no superpeer then': () =>
    starting('hardened').given('seeking').leaves().hears(4, 'assign', assigned(2)),
  'nor one of its list': () => starting('hardened').leaves().given('has left while it was seeking').fails(4, 'assign'),
  'leaves at once while it waits, and tells its old superpeer nothing': () =>
    registering('hardened').datagram(0, GOODBYE).given('waiting').leaves().hears(0, 'register', REGISTERED),
};

test('how a peer finds, keeps and leaves its superpeers', async () => {
  await expect(dialogues(HOMES)).toMatchFileSnapshot('testdata/peer-homes.txt');
});
