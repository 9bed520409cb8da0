/** A peer, step by step, with all its effects. The superpeers are 0 to 3, and the balancer is 4. `-u` writes the new text. */
import { expect, test } from 'vitest';
import { peer as machine } from '../../protocols/superpeer/peer.ts';
import { describe } from '../../protocols/superpeer/show/describe.ts';
import type { PeerState } from '../../protocols/superpeer/state.ts';
import type { PeerBoot, PeerDisk, PeerRole } from '../../protocols/superpeer/types.ts';
import { MILLISECOND, SECOND, type Traits } from '../../sim/index.ts';
import { Dialogue, dialogues } from '../support/protocols/dialogue.ts';
import { configOf, type Variant } from '../support/protocols/superpeer/harness.ts';

/** A superpeer removes a silent peer after 2 · 3s + 600ms + 800ms = 7.4s at the latest. */
const TIMES = { pingTimeout: '600ms', requestTimeout: '800ms', peerPingEvery: '3s', fileSize: '2kB' };
const PARTNERS = { redundancy: 2 };
const REGISTERED = { kind: 'registered' } as const;
const KEEP_ALIVE = { kind: 'keepAlive' } as const;
const GOODBYE = { kind: 'goodbye' } as const;
const PING = { kind: 'ping' } as const;
const SEEK = { kind: 'seek' } as const;

interface Start {
  readonly settings?: Readonly<Record<string, unknown>>;
  readonly traits?: Traits;
  readonly boot?: Partial<PeerBoot>;
  readonly durable?: PeerDisk;
}

/** Each partner is a field of its own, so that a transcript shows only the one that has changed. */
function fieldsOf(state: PeerState) {
  const { partners, ...rest } = describe.state!(state, String) as PeerState;
  const each = partners.map(({ superpeer, ...fields }) => [`partner ${superpeer}`, fields]);
  return { ...rest, partners: partners.map(({ superpeer }) => superpeer), ...Object.fromEntries(each) };
}

function starting(variant: Variant, { settings, traits, boot, durable }: Start = {}) {
  return new Dialogue<PeerRole>({
    machine,
    config: configOf(variant, { ...TIMES, ...settings }, traits),
    self: 5,
    boot: { role: 'peer', name: 'ana', resources: ['own'], group: 0, knowsGroup: false, ...boot },
    durable: durable ?? null,
    fieldsOf,
  });
}

const assigned = (...superpeers: number[]) => ({ kind: 'assigned', superpeers }) as const;

const registering = (variant: Variant, start: Start = {}) =>
  starting(variant, { ...start, boot: { knowsGroup: true } }).given(`${variant}, its registration is on its way`);

const atHome = (variant: Variant, start: Start = {}) =>
  registering(variant, start).hears(0, 'register', REGISTERED).given(`${variant}, registered with 0`);

const withPartners = (variant: Variant) =>
  atHome(variant, { settings: PARTNERS }).hears(1, 'register', REGISTERED).given(`${variant}, registered with 0 and 1`);

const add = (name: string) => ({ kind: 'addResource', name }) as const;
const search = (name: string) => ({ kind: 'search', name }) as const;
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

const CLIENTS = {
  'refuses changes that make no sense': () =>
    atHome('described')
      .client(add('own'))
      .client({ kind: 'removeResource', name: 'a' })
      .client({ kind: 'changeResource', from: 'a', to: 'b' }),
  'completes each change when its version is registered': () =>
    atHome('hardened')
      .client(add('a'))
      .client({ kind: 'changeResource', from: 'own', to: 'a' })
      .client({ kind: 'removeResource', name: 'a' })
      .hears(0, 'register', REGISTERED)
      .hears(0, 'register', REGISTERED),
  'a change waits for both partners, until one is lost': () =>
    withPartners('described').client(add('a')).hears(0, 'register', REGISTERED).fails(1, 'register', 'refused'),
  'a change waits for a partner that has confirmed nothing yet': () =>
    atHome('described', { settings: PARTNERS }).client(add('a')).hears(0, 'register', REGISTERED),
  'cannot ask before it is registered': () =>
    registering('described').client(search('a')).client({ kind: 'listResources' }).client({ kind: 'whichSuperpeer' }),
  'asks the partners in turn': () =>
    withPartners('hardened')
      .client(search('a'))
      .hears(0, 'search', { kind: 'hit', peer: 7, superpeer: 2 })
      .client(search('b'))
      .hears(1, 'search', { kind: 'miss', incomplete: true })
      .client(search('c'))
      .fails(0, 'search')
      .fails(1, 'search')
      .client(search('c'))
      .hears(0, 'search', { kind: 'miss', incomplete: false }),
  'a search asks two superpeers at most, even if the peer has a third one by then': () =>
    withPartners('hardened')
      .client(search('a'))
      .fails(0, 'search', 'refused')
      .datagram(1, GOODBYE)
      .hears(4, 'assign', assigned(2, 3))
      .hears(2, 'register', REGISTERED)
      .given('a search has failed at 0, and is on its way to 1; the peer is registered with 2 now')
      .fails(1, 'search'),
  'downloads from the peer that was found': () =>
    ['file', 'noSuchFile', 'reset'].reduce((peer, end) => {
      peer.client({ kind: 'download', name: 'a' }).hears(0, 'search', { kind: 'hit', peer: 7, superpeer: 0 });
      if (end === 'reset') return peer.fails(7, 'fetch', end);
      return peer.hears(7, 'fetch', end === 'file' ? { kind: end, name: 'a', bytes: 1 } : { kind: 'noSuchFile' });
    }, atHome('described')),
  'passes uploads and lists on to its superpeer': () =>
    atHome('described')
      .client({ kind: 'upload', name: 'a' })
      .fails(0, 'upload')
      .client({ kind: 'upload', name: 'a' })
      .hears(0, 'upload', { kind: 'uploadFailed', reason: 'no room' })
      .client({ kind: 'upload', name: 'a' })
      .hears(0, 'upload', { kind: 'uploaded', peer: 7 })
      .client({ kind: 'listResources' })
      .hears(0, 'listResources', { kind: 'resources', entries: [{ name: 'own', peers: [5] }] })
      .client({ kind: 'listSuperpeers' })
      .hears(0, 'listSuperpeers', { kind: 'superpeers', active: [0], silent: [1] })
      .client({ kind: 'listSuperpeers' })
      .hears(0, 'listSuperpeers', { kind: 'unknownPeer' }),
  'uploads only its own files if the setting says so': () =>
    atHome('described', { settings: { uploads: 'own' } })
      .client({ kind: 'upload', name: 'a' })
      .client({ kind: 'upload', name: 'own' }),
  'sends a file after the transfer time': () =>
    atHome('described')
      .asked(7, { kind: 'fetch', name: 'a' })
      .asked(7, { kind: 'fetch', name: 'own' })
      .timer({ kind: 'transferred', request: 2, name: 'own' }),
  'or at once, without one': () =>
    atHome('described', { settings: { transferTime: '0s' } }).asked(7, { kind: 'fetch', name: 'own' }),
  'hardened: stores a file once, and tells its version': () =>
    atHome('hardened')
      .asked(0, { kind: 'store', name: 'own', bytes: 1 })
      .asked(0, { kind: 'store', name: 'a', bytes: 1 }),
  'described: tells no version': () => atHome('described').asked(0, { kind: 'store', name: 'own', bytes: 1 }),
};

test('how a peer finds, keeps and leaves its superpeers', async () => {
  await expect(dialogues(HOMES)).toMatchFileSnapshot('peer-homes.txt');
});

test('how a peer serves its clients and other peers', async () => {
  await expect(dialogues(CLIENTS)).toMatchFileSnapshot('peer-clients.txt');
});
