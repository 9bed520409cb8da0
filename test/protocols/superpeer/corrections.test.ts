// A bug of the superpeers that version 0.5.0 fixed. Scenarios with an earlier `version` still have it.

import { expect, test } from 'vitest';
import { EMPTY_REGISTRY, register } from '../../../protocols/common/registrations.ts';
import { has } from '../../../protocols/common/trie.ts';
import { onPingEnded, onStored } from '../../../protocols/superpeer/superpeer-peers.ts';
import { loadText } from '../../support/load-text.ts';

const PEER = 5;

/** A peer misses two pings, and stores an upload while the second one is in flight. */
function isStillRegistered(version: string): boolean {
  const { config } = loadText(`${version}\nsystem: superpeer\nduration: 1s\nconfig: { strikes: 2 }`).plan;
  const ctx = { config, nowUs: 0, reply() {}, note() {} };
  const registered = register(EMPTY_REGISTRY, PEER, { name: 'ana', version: 1 }, [], 0);
  const ping = { peer: PEER, registration: registered.lastRegistration };
  const suspected = onPingEnded(registered, ping, null, ctx);
  const stored = onStored(
    suspected,
    { request: 1, peer: PEER },
    { kind: 'stored', version: 2, resources: ['new'] },
    ctx,
  );
  return has(onPingEnded(stored, ping, null, ctx).registrations, PEER);
}

test('an upload does not renew the registration of a peer, which may be waiting for it to expire', () => {
  expect(isStillRegistered('')).toBe(false);
  expect(isStillRegistered('version: 0.4.0')).toBe(true);
});
