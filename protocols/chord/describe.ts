/** Texts for timers, operations, outcomes, notes and states; those of messages are in messages.ts. */
import {
  type Answer,
  type Asked,
  byAddress,
  counted,
  type Describe,
  messageText,
  type NameOf,
  type OfKind,
} from '../../sim/protocol.ts';
import { listed } from '../common/incidents.ts';
import { clockwise, fullIdentifierOf, shortened } from './identifiers.ts';
import { listText, MESSAGES, peerText } from './messages.ts';
import type { ChordConfig } from './setup/config.ts';
import { isKnown, type Peer, type PeerState, type SharedFile } from './state.ts';
import type { ChordTypes, Note, Operation, Outcome, Route, Timer } from './types.ts';

export const describe: Describe<ChordTypes> = { timer, operation, outcome, answer, note, state };

/** The ring first. Lookups that ended are there within a step only. */
function state(state: PeerState, nameOf: NameOf = byAddress): unknown {
  const { ended: _, me, successors, predecessor, phase, fingers, store, directory, bootstraps, ...rest } = state;
  const named = (peer: Peer) => (isKnown(peer) ? nameOf(peer.address) : 'padding');
  const maybe = (peer: Peer | null) => (peer === null ? null : named(peer));
  return {
    successors: successors.map(named),
    predecessor: maybe(predecessor),
    phase,
    id: me.id,
    fingers: fingers.map(maybe),
    store: store.map(({ name }) => name),
    shared: directory.shared.map(({ name }) => name),
    downloaded: directory.downloaded.map(({ name }) => name),
    ...(directory.unshared === undefined ? {} : { unshared: directory.unshared.map(({ name }) => name) }),
    ...rest,
    bootstraps: bootstraps.map(named),
  };
}

function timer(set: Timer, nameOf: NameOf = byAddress): string {
  switch (set.kind) {
    case 'fixFingers':
      return `fixFingers ${set.index}`;
    case 'join':
      return `join, attempt ${set.attempt + 1}`;
    case 'lookupTimeout':
      return `lookupTimeout ${set.lookup}`;
    case 'transferred':
      return `transferred (${messageText(MESSAGES, set.message, nameOf)})`;
    default:
      return set.kind;
  }
}

function operation(asked: Operation, nameOf: NameOf = byAddress): string {
  switch (asked.kind) {
    case 'lookup':
      return asked.name === undefined ? `lookup ${asked.key}` : `lookup ${asked.name} (key ${asked.key})`;
    case 'upload':
      return `upload ${asked.file.name} (key ${asked.file.key})`;
    case 'download':
      return `download ${asked.name} (key ${asked.key})`;
    case 'fingerTable':
      return 'show my finger table';
    case 'info':
      return 'show my info';
    case 'files':
      return 'show my files';
    case 'rectify':
      return `rectify ${peerText(asked.peer, nameOf)}`;
    case 'fixFinger':
      return `fixFinger ${asked.index}`;
    default:
      return asked.kind;
  }
}

function way({ path, hops, timeouts }: Route, nameOf: NameOf): string {
  const through = path.length === 0 ? counted(hops, 'hop') : `through ${listText(path, nameOf, ', ')}`;
  return timeouts === 0 ? through : `${through}, ${counted(timeouts, 'time-out')}`;
}

function outcome(ended: Outcome, nameOf: NameOf = byAddress): string {
  const named = (peer: Peer | null) => peerText(peer, nameOf);
  switch (ended.kind) {
    case 'found':
      return `successor(${ended.route.key}) = ${named(ended.owner)}, ${way(ended.route, nameOf)}`;
    case 'notFound':
      return `successor(${ended.route.key}) not found, ${way(ended.route, nameOf)}`;
    case 'stored':
      return `stored ${ended.file.name} at ${named(ended.at)}, ${counted(ended.holders, 'holder')}, ${way(ended.route, nameOf)}`;
    case 'notInDirectory':
      return `this peer has no ${ended.name}`;
    case 'notStored':
      return `${ended.file.name} not stored, ${way(ended.route, nameOf)}`;
    case 'fetched':
      return `fetched ${ended.file.name} from ${named(ended.from)}, ${way(ended.route, nameOf)}`;
    case 'noSuchFile':
      return `no such file ${ended.name}, ${way(ended.route, nameOf)}`;
    case 'notFetched':
      return `${ended.name} not fetched, ${way(ended.route, nameOf)}`;
    case 'fingerTable':
      return `fingers ${ended.fingers.map(({ start, peer }) => `${start}→${named(peer)}`).join(' ')}`;
    case 'info': {
      const { me, predecessor, successors, files } = ended;
      return `${named(me)}: predecessor ${named(predecessor)}, successors [${listText(successors, nameOf)}], keeps ${fileNames(files)}`;
    }
    case 'files':
      return `keeps ${fileNames(ended.files)}; shares ${fileNames(ended.shared)}; downloaded ${fileNames(ended.downloaded)}`;
  }
}

function fileNames(files: readonly SharedFile[]): string {
  return files.length === 0 ? 'no file' : listed(files.map(({ name }) => name));
}

/** The tables of a peer in full, and the full key of a file. The other answers say everything in one line. */
function answer(ended: Outcome, { operation, config, nameOf }: Asked<ChordTypes>): Answer | string {
  switch (ended.kind) {
    case 'stored':
      return outcome(ended, nameOf) + fullKeyText(ended.file.name, ended.route.key, config);
    case 'found': {
      const name = operation.kind === 'lookup' ? operation.name : undefined;
      return outcome(ended, nameOf) + (name === undefined ? '' : fullKeyText(name, ended.route.key, config));
    }
    case 'fingerTable':
      return fingerTable(ended, config.ringSize, nameOf);
    case 'info':
      return neighbours(ended, config, nameOf);
    case 'files':
      return directory(ended);
    default:
      return outcome(ended, nameOf);
  }
}

/** Nothing if the client gave the file another key than its own. */
function fullKeyText(name: string, key: number, { idBits }: ChordConfig): string {
  const full = fullIdentifierOf(name);
  return shortened(full, idBits) === key ? `; full key ${full}` : '';
}

/** As in the paper's table I: finger i is the first peer at or after its start, and serves its interval. */
function fingerTable({ fingers }: OfKind<Outcome, 'fingerTable'>, ringSize: number, nameOf: NameOf): Answer {
  const rows = fingers.map(({ start, peer }, i) => {
    // The last interval ends before the peer itself.
    const end = fingers[i + 1]?.start ?? clockwise(fingers[0].start, ringSize - 1, ringSize);
    return [String(start), `[${start}, ${end})`, peer === null ? 'not known' : peerText(peer, nameOf)];
  });
  return { text: '', table: { columns: ['start', 'interval', 'successor'], rows } };
}

function neighbours(
  { me, predecessor, successors, files }: OfKind<Outcome, 'info'>,
  { participants }: ChordConfig,
  nameOf: NameOf,
): Answer {
  const address = participants[nameOf(me.address)]?.address ?? null;
  const row = (what: string, peer: Peer | null) => [what, peer === null ? 'not known' : peerText(peer, nameOf)];
  const rows = [
    ...(address === null ? [] : [['address', address]]),
    row('predecessor', predecessor),
    ...successors.map((peer, i) => row(i === 0 ? 'successor' : `successor ${i + 1}`, peer)),
    ['files', files.length === 0 ? 'none' : files.map(({ name }) => name).join(', ')],
  ];
  return { text: '', table: { columns: ['me', peerText(me, nameOf)], rows } };
}

function directory({ files, shared, downloaded, unshared = [] }: OfKind<Outcome, 'files'>): Answer | string {
  const row = (why: string) => (file: SharedFile) => [file.name, String(file.key), why];
  const rows = [
    ...unshared.map(row('my own, not shared')),
    ...shared.map(row('my own')),
    ...downloaded.map(row('downloaded')),
    ...files.map(row('kept for the ring')),
  ];
  return rows.length === 0 ? 'no files' : { text: '', table: { columns: ['file', 'key', 'why it is here'], rows } };
}

function note(said: Note, nameOf: NameOf = byAddress): string {
  const named = (peer: Peer | null) => peerText(peer, nameOf);
  switch (said.kind) {
    case 'joined':
      return `joined before ${named(said.successor)}`;
    case 'joinFailed':
      return `join came to nothing (attempt ${said.attempt})`;
    case 'left':
      return 'left';
    case 'newSuccessor':
      return `successor ${named(said.before)} → ${named(said.now)}`;
    case 'newPredecessor':
      return `predecessor ${named(said.before)} → ${named(said.now)}`;
    case 'successorDead':
      return `successor ${named(said.peer)} is dead`;
    case 'takenForDead':
      return `takes ${nameOf(said.at)} for dead: no answer in time`;
    case 'rejoining':
      return 'knows no live peer, and joins again';
    case 'isolated':
      return 'isolated: knows no peer on the ring';
    case 'updateLost':
      return `an update was lost at ${nameOf(said.at)}`;
    case 'stored':
      return `${said.file.name} (key ${said.file.key}) stored at ${named(said.at)}, ${counted(said.holders, 'holder')}`;
    case 'tookKeys':
      return `took ${counted(said.files, 'key')} over from ${named(said.from)}`;
    case 'droppedKeys':
      return `dropped ${counted(said.files, 'key')}`;
  }
}
