// Harsh runs, in which many results are wrong for many reasons: any settings, faults, loss and churn.

import * as fc from 'fast-check';
import { latency } from '../../support/protocols/conditions.ts';
import {
  churn,
  type FaultPhase,
  packetLoss,
  partition,
  peerNames,
  serverCrash,
  type TimedAction,
  timingFault,
} from '../../support/protocols/faults.ts';

type Options = Readonly<Record<string, readonly unknown[]>>;

interface Space {
  readonly variants: readonly string[];
  /** The processes at the start. */
  readonly members: readonly string[];
  readonly servers?: readonly string[];
  /** The values that each of these settings may have. `undefined` is its default. */
  readonly config: Options;
  readonly traits?: readonly string[];
  /** Operations per second. */
  readonly workload: Readonly<Record<string, number>>;
  readonly properties?: readonly string[];
}

const numbered = (role: string, count: number) => Array.from({ length: count }, (_, index) => `${role}-${index + 1}`);

/** The default in about two thirds of the cases. */
const rarely = (...values: unknown[]) => values.flatMap((value) => [undefined, undefined, value]);

const SPACES: Readonly<Record<string, Space>> = {
  chord: {
    variants: ['paper', 'paper', 'correct', 'described'],
    members: peerNames(10),
    config: {
      idBits: rarely(7),
      successors: rarely(2, 3),
      stabilize: rarely('1s', '15s'),
      rpcTimeout: rarely('200ms', '2s'),
      routing: rarely('recursive'),
      resolve: rarely('list', 'owner'),
      verify: rarely(true),
      routeBy: rarely('fingers', 'successor'),
      deadEntries: rarely('keep'),
      tellOldPredecessor: rarely(true),
      paths: rarely(true, true, false),
    },
    workload: { lookup: 8 },
  },
  gossip: {
    variants: ['described', 'hardened'],
    members: peerNames(5),
    config: {
      t1: ['2s', '5s', '20s'],
      catalogue: [8],
      strategy: rarely('push', 'pull', 'push-pull', 'rumor'),
      expiry: rarely('10s', 'never'),
      maxAge: rarely('8s'),
      suspicion: rarely('6s'),
      topology: rarely('ring', 'line'),
      publishers: rarely(3),
      updates: rarely('periodic', 'once'),
    },
    traits: ['ageTravels', 'incarnations', 'deathCertificates', 'answersBoundAge'],
    workload: { whoHas: 1, filesOf: 1, whoIsThere: 1, addFile: 0.2, removeFile: 0.2 },
    properties: ['all up to date', 'no zombie', 'restarts heard', 'no stale names', 'no false suspicion'],
  },
  supernode: {
    variants: ['described', 'described', 'hardened'],
    members: numbered('node', 8),
    servers: numbered('supernode', 2),
    config: {
      catalogue: [20],
      supernodes: [2, 3],
      strikes: [1, 2, 3],
      healthEvery: ['2s', '5s', '12s'],
      searchTimeout: rarely('200ms', '3s'),
    },
    traits: ['answersEchoId', 'retriesQueries', 'verifiesLocations', 'reregisters', 'failsOver', 'keepsAllLocations'],
    workload: { find: 4, search: 2, addResource: 0.2, removeResource: 0.2 },
    properties: ['indexes accurate', 'no wrong location', 'no false negative'],
  },
  superpeer: {
    variants: ['described', 'hardened'],
    members: numbered('peer', 8),
    servers: numbered('superpeer', 2),
    config: {
      catalogue: [20],
      superpeers: [2, 4],
      redundancy: rarely(2),
      strikes: rarely(1, 4),
      keepAliveEvery: rarely('8s'),
      balancer: rarely(false),
    },
    traits: ['rehomes', 'pingsPeers', 'asksAtOnce'],
    workload: { search: 5, download: 0.5, addResource: 0.2, removeResource: 0.2 },
    properties: ['no peer goes dark', 'no false negative'],
  },
};

/** JSON is YAML too, and has no undefined values. */
function drawFrom(options: Options): fc.Arbitrary<string> {
  const entries = Object.entries(options).map(([key, values]) => [key, fc.constantFrom(...values)]);
  return fc.record(Object.fromEntries(entries)).map((drawn) => JSON.stringify(drawn));
}

function drawFaults(phase: FaultPhase): fc.Arbitrary<TimedAction[]> {
  const kinds = [
    churn,
    churn,
    packetLoss,
    partition,
    timingFault,
    ...(phase.servers ? [serverCrash, serverCrash] : []),
  ];
  return fc.array(fc.oneof(...kinds.map((kind) => kind(phase))), { minLength: 1, maxLength: 5 });
}

/** The text of a scenario file. A few combine settings that exclude each other. */
export function harshScenario(system: string): fc.Arbitrary<string> {
  const { variants, members, servers, config, traits = [], workload, properties = [] } = SPACES[system];
  const drawn = fc.record({
    seed: fc.nat(),
    variant: fc.constantFrom(...variants),
    config: drawFrom(config),
    traits: drawFrom(Object.fromEntries(traits.map((name) => [name, rarely(true, false)]))),
    network: fc
      .tuple(latency(150), fc.constantFrom(0, 0, 2, 10))
      .map(([latency, loss]) => JSON.stringify({ latency, loss: `${loss}%` })),
    faults: drawFaults({ members, servers, fromS: 3, endS: 30 }).map((faults) => JSON.stringify(faults)),
  });
  const fixed = {
    system,
    duration: '40s',
    nodes: members.length,
    churn: '{ joins: 12/min, leaves: 3/min, crashes: 3/min }',
    workload: `[${Object.entries(workload).map(([name, rate]) => `${name}: { rate: ${rate}/s }`)}]`,
    expect: `[${properties.map((name) => `${name}: always`)}]`,
  };
  return fc.noBias(drawn).map((parts) =>
    Object.entries({ ...fixed, ...parts })
      .map(([key, value]) => `${key}: ${value}\n`)
      .join(''),
  );
}
