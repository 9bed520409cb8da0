/** A moment of a ring, written down peer by peer: for judges, gauges and pictures. */
import { chord } from '../../../protocols/chord/index.ts';
import type { JudgeState } from '../../../protocols/chord/judge/state.ts';
import type { Message } from '../../../protocols/chord/messages.ts';
import { firstMember } from '../../../protocols/chord/setup/ideal.ts';
import { blankState, EMPTY_DIRECTORY, type PeerState } from '../../../protocols/chord/state.ts';
import type { Boot, ChordTypes, ChordWorld, Operation, Outcome, Route } from '../../../protocols/chord/types.ts';
import { type OperationRecord, type ProcessView, planOf, SECOND } from '../../../sim/index.ts';
import type { Parts } from '../../support/protocols/runs.ts';
import { files, p, type Tables, withTables } from './peers.ts';

type Process = ProcessView<ChordTypes>;
export type GivenPeer = Tables &
  Partial<Pick<Process, 'status' | 'name' | 'host' | 'startedAtUs' | 'stoppedAtUs'>> & { via?: readonly number[] };

export interface Moment extends Pick<Parts, 'variant' | 'settings'> {
  /** What differs from the ideal ring of all identifiers. */
  readonly peers?: Readonly<Record<number, GivenPeer>>;
  /** The keys of the files that are in place. */
  readonly placed?: readonly number[];
  readonly flying?: readonly (readonly [from: number, to: number, message: Message])[];
  readonly pending?: readonly OperationRecord<ChordTypes>[];
}

export const NOW_US = 100 * SECOND;
export const DOWN: GivenPeer = { status: 'down', stoppedAtUs: NOW_US - 2 * SECOND };

/** Addresses are identifiers of 6 bits. At all other addresses is a process that left without joining. */
export function worldOf(ids: readonly number[], moment: Moment = {}): { world: ChordWorld; judged: JudgeState } {
  const { variant = 'paper', settings, peers = {}, placed = [], flying = [], pending = [] } = moment;
  const { config } = planOf(chord, { variant, settings: { idBits: 6, successors: 2, replicas: 2, ...settings } });
  const members = ids.map(p);
  const common = { bootstraps: [], joinAfterUs: 0, directory: EMPTY_DIRECTORY };
  const all = Array.from({ length: Math.max(...ids) + 1 }, (_, address): Process => {
    const index = ids.indexOf(address);
    const boot: Boot =
      index < 0
        ? { ...common, me: p(address), members: null, index: 0, placed: [] }
        : { ...common, me: p(address), members, index, placed: files(...placed) };
    const ideal: PeerState = index < 0 ? blankState(boot) : firstMember(blankState(boot), boot, members, config);
    const { status = index < 0 ? 'gone' : 'up', name = String(address), host = name, ...rest } = peers[address] ?? {};
    const { startedAtUs = 0, stoppedAtUs = null, via = [], ...tables } = rest;
    const state = withTables(ideal, tables);
    const own = { ...boot, bootstraps: via.map(p) };
    return { address, name, role: 'peer', host, status, incarnation: 1, state, boot: own, startedAtUs, stoppedAtUs };
  });
  const world: ChordWorld = {
    nowUs: NOW_US,
    seed: '1',
    config,
    size: all.length,
    process(address) {
      if (all[address] === undefined) throw new RangeError(`there is no process ${address}`);
      return all[address];
    },
    named: (name) => all.find((one) => one.name === name),
    alive: (address) => ['up', 'paused'].includes(all[address]?.status),
    reachable: () => true,
    inFlight: () =>
      flying.map(([from, to, message], sequence) => {
        const transport = message.kind === 'neighbours' ? 'reply' : 'datagram';
        return { sequence, transport, from, to, message, sentAtUs: NOW_US, arrivesAtUs: NOW_US, cause: 0 };
      }),
    pending: () => pending,
    ended: () => [],
  };
  return { world, judged: chord.judge.init(world) };
}

export function routeTo(key: number, ...path: readonly number[]): Route {
  return { key, hops: path.length, timeouts: 0, deadAnswers: 0, path: path.map(p) };
}

export function found(key: number, owner: number, ...path: readonly number[]): Outcome {
  return { kind: 'found', owner: p(owner), route: routeTo(key, ...path) };
}

export function recordOf(
  issuer: number,
  operation: Operation,
  outcome: Outcome | null = null,
  verdict: string | null = null,
  id = 0,
): OperationRecord<ChordTypes> {
  const judgement = verdict === null ? null : { verdict };
  const status = verdict === null ? 'pending' : 'completed';
  return {
    id,
    issuer,
    operation,
    outcome,
    judgement,
    status,
    startUs: 0,
    endUs: null,
    startSequence: 0,
    scripted: true,
  };
}
