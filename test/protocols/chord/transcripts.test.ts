// One peer, input by input. It is peer 21 on a circle of 64, and addresses are the same as identifiers.
// In the transcripts `n32` is a peer, `pad33` is padding, and `file20` is the file `f20` with key 20.
// `file20v2` is its version 2.

import { chord } from '../../../protocols/chord/index.ts';
import { peer } from '../../../protocols/chord/peer.ts';
import { EMPTY_DIRECTORY } from '../../../protocols/chord/state.ts';
import type { ChordTypes } from '../../../protocols/chord/types.ts';
import { planOf } from '../../../sim/index.ts';
import { NO_PROCESS } from '../../../sim/protocol.ts';
import type { Fixture } from '../../support/protocols/driver.ts';
import { testMachineTranscripts } from '../../support/protocols/transcripts.ts';
import { abbreviate } from './peers.ts';

const SETTINGS = { idBits: 6, successors: 3, replicas: 2 };
const BOOT = { members: null, index: 0, bootstraps: [], joinAfterUs: null, directory: EMPTY_DIRECTORY, placed: [] };
const HOP = { avoid: [], dead: NO_PROCESS, initiator: { id: 14, address: 14 }, trail: null };

const fixture: Fixture<ChordTypes> = {
  configure: ({ settings, ...options }) =>
    planOf(chord, { variant: 'paper', ...options, settings: { ...SETTINGS, ...settings } }).config,
  roles: { peer: { machine: peer, self: 21, boot: (id) => ({ ...BOOT, me: { id, address: id } }) } },
  defaults: { nextHop: HOP, nextFingerHop: HOP, nextHopIs: { final: false, candidates: [] } },
  expand: (text) =>
    text
      .replaceAll(/\bn(\d+)/g, '{id: $1, address: $1}')
      .replaceAll(/\bpad(\d+)/g, `{id: $1, address: ${NO_PROCESS}}`)
      .replaceAll(/\bfile(\d+)v(\d+)/g, '{key: $1, name: f$1, bytes: 1000, version: $2}')
      .replaceAll(/\bfile(\d+)/g, '{key: $1, name: f$1, bytes: 1000}'),
  abbreviate: (line) => abbreviate(line).replaceAll(/, (dead: -1|(hops|timeouts|deadAnswers): 0)\b/g, ''),
  watch: ({ me: _, transfers: __, pending, ...state }) => ({ ...state, pending: pending.map(({ number }) => number) }),
};

testMachineTranscripts(import.meta.dirname, fixture);
