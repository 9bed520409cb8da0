// A few peers, message by message. Unless a transcript says otherwise there are four, hardened, with their timers in
// step and no failure detector. Peer n1 begins with the file `file-1`.

import { type GossipMessage, MESSAGES } from '../../../protocols/gossip/messages.ts';
import { peer } from '../../../protocols/gossip/peer.ts';
import { describe as texts } from '../../../protocols/gossip/show/describe.ts';
import type { PeerDurable, PeerState } from '../../../protocols/gossip/state.ts';
import type { GossipOutcome, GossipTypes } from '../../../protocols/gossip/types.ts';
import { type Effect, formatDuration, messageText, type NameOf, SECOND } from '../../../sim/index.ts';
import { Stream } from '../../../sim/random/stream.ts';
import type { Fixture } from '../../support/protocols/driver.ts';
import { FIRST } from '../../support/protocols/first.ts';
import { testMachineTranscripts } from '../../support/protocols/transcripts.ts';
import { configOf, type Options, pure } from './context.ts';

const nameOf: NameOf = (address) => `n${address}`;

const fixture: Fixture<GossipTypes> = {
  configure: ({ settings, ...options }) =>
    configOf({ ...(options as Options), settings: { phase: 'together', suspicion: 'never', ...settings } }),
  roles: {
    peer: {
      machine: pure,
      self: 0,
      boot: (self) => ({ publishes: true, files: [`file-${self}`], neighbours: null, value: self }),
    },
  },
  defaults: { step: { to: null, about: null }, filesOf: { quorum: 1 } },
  describe,
  show,
  random: (self) => new Stream(1 + self),
};

/**
 * Single steps of n0 at 100 s, with all fields of messages and states. `entry(1, 7)` is n1's metadata in version 5,
 * adopted 7 µs ago; `certificate(1, 7)` is as old; `carried(1, 6, 0)` is version 6 with an age of 0 µs.
 */
const limits: Fixture<GossipTypes> = {
  ...fixture,
  roles: { peer: { ...fixture.roles.peer, machine: peer } },
  describe: undefined,
  random: () => FIRST,
  expand: (text) =>
    text.replaceAll(/(\w+)\((.*?)\)/g, (_, name, list) => JSON.stringify(VALUES[name](...JSON.parse(`[${list}]`)))),
  abbreviate: (line) => line.replaceAll('incarnation: 1, ', '').replaceAll(', files: [a]', ''),
  watch: ({ store, certificates, suspects, hot, quorums, pushSum }) => {
    const entries = store.map(({ origin, metadata, bornAtUs }) => ({ origin, version: metadata.version, bornAtUs }));
    return { store: entries, certificates, suspects, hot, quorums, pushSum };
  },
};

const NOW = 100 * SECOND;
const metadataOf = (origin: number, version: number) => ({ origin, incarnation: 1, version, files: ['a'] });
const VALUES: Readonly<Record<string, (...numbers: number[]) => object>> = {
  entry: (origin, agoUs) => {
    const us = NOW - agoUs;
    return { origin, metadata: metadataOf(origin, 5), bornAtUs: us, adoptedAtUs: us, heardAtUs: us };
  },
  certificate: (origin, agoUs) => ({ origin, incarnation: 1, version: 5, writtenAtUs: NOW - agoUs }),
  carried: (origin, version, ageUs) => ({ metadata: metadataOf(origin, version), ageUs }),
  hot: (origin) => ({ origin, incarnation: 1, version: 5, count: 0, needed: false, unneeded: false, spread: false }),
};

testMachineTranscripts(import.meta.dirname, fixture, /^(?!limits-)/);
testMachineTranscripts(import.meta.dirname, limits, /^limits-/);

function describe({ kind, name, value }: Effect<GossipTypes>): string | null {
  switch (kind) {
    case 'send':
    case 'request':
      return messageText(MESSAGES, value as GossipMessage, nameOf);
    case 'note':
      return texts.note!(value as GossipTypes['Note'], nameOf);
    case 'complete':
      return (value as GossipOutcome).kind === 'stepped' ? null : texts.outcome!(value as GossipOutcome, nameOf);
    case 'save':
      return `incarnation ${(value as PeerDurable).incarnation}, ${(value as PeerDurable).folder.join(' ') || 'no files'}`;
    default:
      return name;
  }
}

function show(state: PeerState): readonly string[] {
  const at = formatDuration;
  return [
    ...state.store.map(
      ({ origin, metadata, bornAtUs, heardAtUs }) =>
        `n${origin} v${metadata.incarnation}.${metadata.version} ${metadata.files.join(' ') || '-'}, born ${at(bornAtUs)}, heard ${at(heardAtUs)}`,
    ),
    ...state.certificates.map(
      ({ origin, incarnation, version, writtenAtUs }) =>
        `death certificate of n${origin} v${incarnation}.${version}, written ${at(writtenAtUs)}`,
    ),
    ...state.suspects.map(({ origin, sinceUs }) => `suspects n${origin} since ${at(sinceUs)}`),
    ...state.hot.map(({ origin, version, count }) => `hot: n${origin} v${version}, count ${count}`),
  ];
}
