// Generates small gossip networks, and what happens to them.

import fc from 'fast-check';
import { SECOND } from '../../../sim/index.ts';
import { latency } from '../../support/protocols/conditions.ts';
import { oftenSimultaneous, packetLoss, partition, peerNames } from '../../support/protocols/faults.ts';
import { FILES, initialFile, type Outage } from './model.ts';

/** Faults and changes of folders have ended at this second. */
export const QUIET_S = 20;

export const variant = fc.constantFrom('hardened', 'hardened', 'described');
export const network = fc
  .tuple(latency(100), fc.constantFrom('', 'duplicate: 10%', 'bandwidth: 64kbit/s'))
  .map(([latency, more]) => `{ latency: ${latency}, ${more} }`);

const rumor = fc
  .tuple(
    fc.constantFrom('push', 'pull', 'push-pull'),
    fc.constantFrom('feedback', 'blind', 'heard'),
    fc.constantFrom('counter', 'coin'),
  )
  .map(
    ([direction, response, stop]) =>
      `rumor, rumor: { direction: ${direction}, response: ${response}, stop: ${stop}, k: 2 }`,
  );
const strategy = fc.oneof({ arbitrary: fc.constantFrom('described', 'push', 'pull', 'push-pull'), weight: 2 }, rumor);

/** A second in the first half of the faulty phase, or a duration that fits behind it. */
const seconds = fc.integer({ min: 1, max: QUIET_S / 2 - 1 });
const startS = fc.oneof(fc.constant(0), { arbitrary: seconds, weight: 3 });
const upTo = <T>(maxLength: number, item: fc.Arbitrary<T>) => fc.array(item, { maxLength, size: 'max' });
export const list = (entries: readonly string[]) => `[${entries.join(', ')}]`;

interface Assumptions {
  /** Whether peers may crash and leave. */
  readonly stops: boolean;
  /** Whether a pause or a slow disk may delay the inputs of a peer by seconds. */
  readonly stalls: boolean;
}

export function gossipCases({ stops, stalls }: Assumptions) {
  return fc.integer({ min: 2, max: 3 }).chain((size) => {
    const peer = fc.nat(size - 1);
    const phase = { members: peerNames(size), endS: QUIET_S };
    const stall = fc.constantFrom('disk: { latency: 2303ms, nodes: all,', 'pause: { nodes: n0,', 'pause: { nodes: n1,');
    const change = fc.tuple(fc.nat(QUIET_S - 1), fc.constantFrom('add', 'remove'), peer, fc.constantFrom(...FILES));
    return fc.noBias(
      fc.record({
        seed: fc.nat(999),
        size: fc.constant(size),
        network,
        strategy,
        topology: fc.constantFrom('full', 'line'),
        phase: fc.constantFrom('random', 'together'),
        changes: upTo(
          6,
          change.map(([atS, verb, n, file]) => `{ at: ${atS}.71s, ${verb}File: { node: n${n}, file: ${file} } }`),
        ),
        faults: oftenSimultaneous(
          upTo(
            3,
            fc.oneof(
              packetLoss(phase, { maxDelay: '200ms' }),
              partition(phase),
              timedFault(peer.map((n) => `disk: { writes: refused, nodes: n${n},`)),
              timedFault(peer.map((n) => `degrade: { bandwidth: 64kbit/s, nodes: n${n},`)),
            ),
          ),
        ),
        stalls: upTo(stalls ? 1 : 0, timedFault(stall)),
        restarts: upTo(
          stops ? 2 : 0,
          fc.record({ peer, atS: startS, forS: seconds, kind: fc.constantFrom('crash', 'crashHost') }),
        ),
        // The peer n0 is at an end of the line, so the others stay connected.
        departure: stops ? fc.constantFrom(null, 'crash', 'crashHost', 'leave') : fc.constant(null),
        joinAtS: fc.option(seconds, { freq: 2 }),
      }),
    );
  });
}

export type GossipCase = ReturnType<typeof gossipCases> extends fc.Arbitrary<infer Case> ? Case : never;

/** @param heads the text of a fault, up to its duration. */
function timedFault(heads: fc.Arbitrary<string>): fc.Arbitrary<string> {
  return fc.tuple(startS, heads, seconds).map(([atS, head, forS]) => `{ at: ${atS}s, ${head} for: ${forS}s } }`);
}

/** Peers start and stop between the other events, so that the model knows their order. */
const offsetUs = (atS: number) => (atS + 0.25) * SECOND;
export const countPeers = ({ size, joinAtS }: GossipCase) => size + (joinAtS === null ? 0 : 1);
/** By this second, a slow disk has finished its writes, so a peer leaves at once. */
export const DEPARTURE_S = QUIET_S + 1;

export function listOutages({ size, restarts, departure, joinAtS }: GossipCase): Outage[] {
  const outages = restarts.map(({ peer, atS, forS }) => ({
    peer,
    fromUs: offsetUs(atS),
    untilUs: offsetUs(atS + forS),
  }));
  if (departure !== null) outages.push({ peer: 0, fromUs: offsetUs(DEPARTURE_S), untilUs: Infinity });
  if (joinAtS !== null) outages.push({ peer: size, fromUs: -Infinity, untilUs: offsetUs(joinAtS) });
  return outages;
}

/** @param config further settings. */
export function formatCase(drawn: GossipCase, config: string): string {
  const { seed, size, network, strategy, topology, phase, restarts, departure, joinAtS } = drawn;
  const script = [
    ...drawn.faults,
    ...drawn.stalls,
    ...restarts.map(
      ({ peer, atS, forS, kind }) => `{ at: ${atS}.25s, ${kind}: { nodes: n${peer}, restart: after ${forS}s } }`,
    ),
    ...(departure === null ? [] : [`{ at: ${DEPARTURE_S}.25s, ${departure}: n0 }`]),
    ...(joinAtS === null ? [] : [`{ at: ${joinAtS}.25s, join: { files: [${initialFile(size)}] } }`]),
    ...drawn.changes,
  ];
  // With a smaller fan-out, a rumor may die before it has reached all peers.
  const fanout = strategy.startsWith('rumor') ? 3 : topology === 'line' ? 2 : 1;
  return `seed: ${seed}, network: ${network},
    participants: { ${peerNames(size).map((name, peer) => `${name}: { files: [${initialFile(peer)}] }`)} },
    config: { strategy: ${strategy}, topology: ${topology}, phase: ${phase}, fanout: ${fanout},
      listed: ${countPeers(drawn)}, t1: 3s, t2: 500ms, t3: 300ms, t4: 2s, ${config} },
    script: ${list(script)}`;
}

// --- Quorums ---

/** Nothing spreads or expires by itself, so gossip cannot hide a bug of the quorums. */
export const NO_GOSSIP = 't2: 1000d, t3: 1000d, expiry: never, suspicion: never, maxAge: 1d';

/** N, W and R with R + W = N + 1. */
export const quorumSizes = fc
  .integer({ min: 2, max: 5 })
  .chain((n) => fc.integer({ min: 1, max: n }).map((w) => ({ n, w, r: n + 1 - w })));

/** Writes of n0, reads and faults. The steps may overlap. */
export function quorumScript({ n, w, r }: Record<'n' | 'w' | 'r', number>, mayWriterRestart: boolean) {
  const names = peerNames(n);
  const peer = fc.constantFrom(...names);
  const restarting = fc.subarray(names.slice(mayWriterRestart ? 0 : 1), { minLength: 1 });
  const fault = fc.constantFrom('isolate: {', 'pause: {', 'disk: { writes: refused,', 'disk: { latency: 1s,');
  const step = fc.oneof(
    { weight: 3, arbitrary: fc.constant(`publish: { node: n0, quorum: ${w} }`) },
    { weight: 3, arbitrary: peer.map((name) => `filesOf: { node: ${name}, peer: n0, quorum: ${r} }`) },
    {
      weight: 2,
      arbitrary: fc
        .tuple(restarting, fc.constantFrom('', 'when: sent,'))
        .map(([nodes, when]) => `crash: { nodes: ${list(nodes)}, ${when} restart: after 20ms }`),
    },
    { weight: 2, arbitrary: fc.tuple(fault, peer).map(([head, name]) => `${head} nodes: ${name}, for: 7s }`) },
    fc.tuple(peer, fc.constantFrom(...FILES)).map(([name, file]) => `addFile: { node: ${name}, file: ${file} }`),
  );
  return fc.noBias(upTo(16, fc.tuple(fc.constantFrom(1000, 30, 3000), step))).map((steps) => {
    let atMs = 0;
    return steps.map(([afterMs, action]) => {
      atMs += afterMs;
      return `{ at: ${atMs}ms, ${action} }`;
    });
  });
}

/** Each of these makes a peer useless for a write quorum, for good. */
export const permanentFault = fc.constantFrom(
  'crash: {',
  'crashHost: {',
  'leave: {',
  'isolate: {',
  'pause: {',
  'disk: { writes: refused,',
);
