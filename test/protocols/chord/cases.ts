// Generates the cases of `guarantees.test.ts`. A case is a small ring and a few rounds. In each round
// clients upload files, the membership changes, the ring gets time to settle, and clients inspect it.
//
// fast-check draws steps such as "the third member leaves", which mean something in any ring. So it can
// remove peers, rounds and steps from a failing case, and the rest is still a valid scenario.

import fc from 'fast-check';
import { gapMs, latency, settingsOrDefaults } from '../../support/protocols/conditions.ts';

export const ID_BITS = 6;
const anyId = fc.noBias(fc.nat((1 << ID_BITS) - 1));

/** The schedule of a round, in seconds. */
export const ROUND = { changesAt: 10, inspectionAt: 110, length: 120 };

/** An upload waits `replicas` × `transferTimeout` for a silent owner, which must end long before the inspection. */
const TIMES = { transferTimeout: '5s', repair: '15s' };

/** A request over TCP takes four latencies, which must fit into the default timeout of 500 ms. */
export const anyLatency = latency(115);

const RARE_OPTIONS = [
  { routing: 'recursive' },
  { answerFrom: 'successor' },
  { resolve: 'list' },
  // A round then refreshes one entry only, so the ring needs more rounds.
  { refresh: 'one', stabilize: '2s' },
  { deadEntries: 'keep' },
  { tellOldPredecessor: true },
  { copyFingers: false },
  { verify: true },
  { routeBy: 'fingers' },
  { rpcTimeout: '2s', lookupTimeout: '5s', lookupRetries: 1 },
  { fixFingers: '4s', checkPredecessor: '4s', ping: '4s', joinRetry: '1s', reunite: '5s' },
];

export const anyOptions = settingsOrDefaults(...RARE_OPTIONS).map((options) => Object.assign({}, ...options));

/** Where the bandwidth is limited. */
export const LIMITS = {
  nowhere: { config: {}, network: {} },
  access: { config: {}, network: { access: { up: '1Mbit/s' } } },
  links: { config: {}, network: { bandwidth: '1Mbit/s' } },
  transfers: { config: { bandwidth: '1Mbit/s' }, network: {} },
  fault: { config: {}, network: {}, faults: ['{ at: 0s, degrade: { bandwidth: 1Mbit/s } }'] },
};

type Change = 'join' | 'leave' | 'crash' | 'crashHost' | 'restart';

interface Step {
  readonly kind: Change | 'upload';
  /** The time since the step before. */
  readonly afterMs: number;
  /** The identifier of a newcomer. Other steps select a member or a file with this number. */
  readonly pick: number;
}

interface Sizes {
  readonly successors: number;
  readonly replicas: number;
}

export interface Assumptions {
  readonly variant: string;
  readonly steps: readonly Step['kind'][];
  /** Settings that the guarantee needs. */
  readonly config?: object;
  /** How many changes of the membership a round may have. */
  maxChanges(sizes: Sizes): number;
}

export interface RingCase extends Sizes {
  readonly scenario: string;
  readonly initialMembers: readonly number[];
  /** The sorted identifiers of the members at the end of each round. */
  readonly members: readonly (readonly number[])[];
}

/** @param anyFaults draws faults of the network for the peers with these names. */
export function anyRing(
  assumptions: Assumptions,
  anyFaults: (names: string[]) => fc.Arbitrary<string[]> = () => fc.constant([]),
): fc.Arbitrary<RingCase> {
  const { variant, steps } = assumptions;
  const minLength = variant === 'correct' ? 5 : 2;
  const anyStep = fc.record({ kind: fc.constantFrom(...steps), afterMs: gapMs(300), pick: anyId });
  const anyCase = fc.record({
    seed: fc.nat(999),
    ids: fc.uniqueArray(anyId, { minLength, maxLength: 8 }),
    keys: fc.array(anyId, { minLength: 1, maxLength: 4 }),
    successors: fc.integer({ min: 2, max: 4 }),
    replicas: fc.integer({ min: 1, max: 3 }),
    options: anyOptions,
    latency: anyLatency,
    limit: fc.constantFrom(...Object.values(LIMITS)),
    rounds: fc.array(fc.array(anyStep, { minLength: 1, maxLength: 6 }), { minLength: 1, maxLength: 2 }),
    // `$2` stands for the third peer, whatever its identifier is.
    faults: anyFaults(['$0', '$1', '$2', '$3']),
  });
  return fc.noBias(anyCase).map(({ seed, ids, keys, options, latency, limit, rounds, faults, ...drawn }) => {
    const successors = variant === 'described' ? 1 : drawn.successors;
    const sizes = { successors, replicas: Math.min(drawn.replicas, successors) };
    const script = new Script(ids, keys, variant === 'correct' ? sizes.successors + 1 : 1);
    const members = rounds.map((round, index) => script.addRound(index, round, assumptions.maxChanges(sizes)));
    const config = { idBits: ID_BITS, ids, ...sizes, ...TIMES, ...options, ...limit.config, ...assumptions.config };
    const network = { latency, ...limit.network };
    const named = faults.map((fault) => fault.replace(/\$(\d)/g, (_, index) => `'${ids[index % ids.length]}'`));
    const scenario = `variant: ${variant}, seed: ${seed}, duration: ${rounds.length * ROUND.length}s,
      config: ${toYaml(config)}, network: ${toYaml(network)}, faults: [${[...(limit.faults ?? []), ...named]}], script: [${script.entries}]`;
    return { ...sizes, scenario, initialMembers: ids, members };
  });
}

export const toYaml = (value: object) => JSON.stringify(value, null, 1).replaceAll('"', '');

/** Turns steps into the entries of a script, and omits the steps that the assumptions exclude. */
class Script {
  readonly entries: string[] = [];
  /** The first peer always stays: newcomers need a live bootstrap peer. */
  private readonly bootstrap: number;
  private readonly known: Set<number>;
  private readonly deadHosts = new Set<number>();
  private readonly keys: readonly number[];
  private readonly minMembers: number;
  private members: number[];
  private uploads = 0;
  private nowMs = 0;

  constructor(ids: readonly number[], keys: readonly number[], minMembers: number) {
    this.bootstrap = ids[0];
    this.known = new Set(ids);
    this.keys = keys;
    this.minMembers = minMembers;
    this.members = ids.toSorted((a, b) => a - b);
  }

  /** @returns the members after the round. */
  addRound(index: number, steps: readonly Step[], maxChanges: number): readonly number[] {
    const startS = index * ROUND.length;
    this.nowMs = 1000 * startS;
    if (index > 0) this.upload(0);
    else for (const file of this.keys.keys()) this.upload(file);
    this.nowMs = 1000 * (startS + ROUND.changesAt);
    const changed: number[] = [];
    for (const { kind, afterMs, pick } of steps) {
      this.nowMs += afterMs;
      if (kind === 'upload') this.upload(pick);
      else if (changed.length < maxChanges) this.change(kind, pick, changed);
    }
    this.nowMs = 1000 * (startS + ROUND.inspectionAt);
    this.inspect();
    return this.members;
  }

  private change(kind: Change, pick: number, changed: number[]): void {
    const settled = this.members.filter((id) => !changed.includes(id));
    const id = kind === 'join' ? pick : settled[pick % settled.length];
    if (this.deadHosts.has(id) || changed.includes(id) || id === this.bootstrap) return;
    if (kind === 'join' ? this.members.includes(id) : settled.length <= this.minMembers) return;
    changed.push(id);
    if (kind === 'crashHost') this.deadHosts.add(id);
    if (kind !== 'join') {
      this.add(`${kind === 'restart' ? 'crash' : kind}: '${id}'`);
      this.members = this.members.filter((member) => member !== id);
    }
    if (kind === 'join' || kind === 'restart') {
      this.add(`join: { ${this.known.has(id) ? 'name' : 'id'}: ${id}, via: ${this.bootstrap} }`);
      this.members = [...this.members, id].sort((a, b) => a - b);
      this.known.add(id);
    }
  }

  /** Each upload has a size of its own, so a download shows which upload it returns. */
  private upload(pick: number): void {
    const file = pick % this.keys.length;
    const node = this.members[(pick + this.uploads++) % this.members.length];
    this.add(`upload: { node: '${node}', file: f${file}, key: ${this.keys[file]}, size: ${30 + this.uploads}kB }`);
  }

  private inspect(): void {
    for (const operation of ['info', 'fingerTable', 'lookup']) this.add(`${operation}: { node: all }`);
    // A key that equals an identifier is the edge of an interval.
    this.add(`lookup: { node: all, key: ${this.bootstrap} }`);
    for (const [file, key] of this.keys.entries()) {
      this.add(`download: { node: '${this.members[key % this.members.length]}', file: f${file}, key: ${key} }`);
    }
  }

  private add(entry: string): void {
    this.entries.push(`{ at: ${this.nowMs}ms, ${entry} }`);
  }
}
