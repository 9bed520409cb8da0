// Looks for damage that outlasts its faults. The system suffers some transient faults, settles, and
// is inspected. From that state it suffers each single crash, settles, and is inspected again.

import * as fc from 'fast-check';
import { FAULTS } from '../../../sim/faults/kinds.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import { loadText } from '../../support/load-text.ts';
import { type Column, configured, MAIN_COLUMNS } from './columns.ts';

/** Without `republish`, Chord does not tolerate a crash of all holders of a file. */
export const SYSTEMS = { ...MAIN_COLUMNS, chord: configured(MAIN_COLUMNS.chord, { republish: '1m' }) };

/** From below the shortest timeout to beyond every backoff and expiry of the columns. */
const LENGTHS_S = [0.25, 0.5, 1, 1.5, 2, 3, 4, 6, 10, 20, 40, 100, 600];
/** A fault of more than an hour takes seconds to simulate, so it is rare. */
const anyLengthS = fc.oneof({ weight: 60, arbitrary: fc.constantFrom(...LENGTHS_S) }, fc.constant(4000));
const INSPECTION_S = 12;

const TRANSIENT: Readonly<Record<string, (nodes: string[], time: string) => object>> = {
  crash: (nodes, time) => ({ crash: { nodes, restart: `after ${time}` } }),
  crashHost: (nodes, time) => ({ crashHost: { nodes, restart: `after ${time}` } }),
  pause: (nodes, time) => ({ pause: { nodes, for: time } }),
  isolate: (nodes, time) => ({ isolate: { nodes, for: time } }),
  partition: (nodes, time) => ({ partition: { between: [nodes, 'rest'], for: time } }),
  unreachable: (nodes, time) => ({ partition: { between: [nodes, 'rest'], answers: 'unreachable', for: time } }),
  mute: (nodes, time) => ({ partition: { between: [nodes, 'rest'], 'one-way': true, for: time } }),
  deaf: (nodes, time) => ({ partition: { between: ['rest', nodes], 'one-way': true, for: time } }),
  join: (nodes) => ({ join: Math.min(nodes.length, 3) }),
  loss: (nodes, time) => ({ degrade: { nodes, loss: 0.3, duplicate: 0.2, for: time } }),
  delay: (nodes, time) => ({ degrade: { nodes, latency: { exponential: '200ms' }, for: time } }),
  fullDisk: (nodes, time) => ({ disk: { nodes, writes: 'refused', for: time } }),
  slowDisk: (nodes, time) => ({ disk: { nodes, latency: '600ms', for: time } }),
  fastClock: (nodes, time) => ({ skew: { nodes, by: '1h', for: time } }),
  slowClock: (nodes, time) => ({ skew: { nodes, by: '-1h', for: time } }),
};

/** Most cases keep to similar faults, because a restart erases the damage that a delay has left. */
const THEMES = [
  ['crash'],
  ['crash', 'join', 'partition'],
  ['pause', 'delay'],
  ['partition', 'mute', 'deaf'],
  Object.keys(TRANSIENT),
];

interface Outage {
  readonly kind: string;
  readonly nodes: string[];
  readonly forS: number;
  /** It begins `delayS` after the previous one has begun, or else has ended. */
  readonly overlaps: boolean;
  readonly delayS: number;
}

export function anyOutages({ system, scenario, servers }: Column): fc.Arbitrary<Outage[]> {
  const { world } = new Simulation(loadText(JSON.stringify({ system, duration: '1s', ...scenario })).plan);
  const all = Array.from({ length: world.size }, (_, address) => world.process(address).name);
  const outage = (kinds: string[], names: string[]) =>
    fc.record({
      kind: fc.constantFrom(...kinds),
      nodes: fc.subarray(names, { minLength: 1 }),
      forS: anyLengthS,
      overlaps: fc.boolean(),
      delayS: fc.constantFrom(0, 0.25, 1, 2, 5),
    });
  const mixes = THEMES.flatMap((kinds) => [outage(kinds, servers.slice(0, 3)), outage(kinds, all)]);
  return fc.noBias(fc.oneof(...mixes.map((mix) => fc.array(mix, { minLength: 1, maxLength: 6 }))));
}

function writeScenario({ system, scenario, updates, queries, recoveryS }: Column, seed: number, outages: Outage[]) {
  const clients = (operations: Column['queries'], fromS: number, forS: number, more = {}) =>
    Object.entries(operations).map(([name, args]) => ({
      [name]: { ...args, ...more, from: `${fromS}s`, until: `${fromS + forS}s` },
    }));
  const [faults, workload]: object[][] = [[], []];
  let [fromS, untilS, quietS] = [0, 0, 0];
  for (const { kind, nodes, forS, overlaps, delayS } of outages) {
    fromS = (overlaps ? fromS : untilS) + delayS;
    untilS = fromS + forS;
    quietS = Math.max(quietS, untilS);
    faults.push({ at: `${fromS}s`, ...TRANSIENT[kind](nodes, `${forS}s`) });
    for (const edgeS of [fromS, untilS])
      workload.push(...clients({ ...updates, ...queries }, Math.max(0, edgeS - 2), 4));
  }
  const firstS = quietS + 3 * recoveryS;
  const secondS = firstS + INSPECTION_S + recoveryS;
  for (const atS of [firstS, secondS])
    workload.push(...clients(queries, atS, 4, { rate: '3/s' }), ...clients(updates, atS + 6, 2, { rate: '1/s' }));
  const settings = { system, seed, duration: `${secondS + INSPECTION_S}s`, sample: '1h', check: '1h' };
  const network = { latency: { uniform: ['10ms', '30ms'] } };
  return { firstS, secondS, scenario: { ...settings, network, ...scenario, faults, workload } };
}

/** The properties that are false at this time, and the operations that go wrong from then on. */
function inspect({ invariants, liveness, limits }: Column, simulation: Simulation, atS: number): string[] {
  const { properties, judge } = simulation.plan.system;
  simulation.runUntil(atS * SECOND);
  // A documented limit of two overlapping faults excuses an invariant, but never a missing recovery.
  const excused = limits.filter(({ rows }) => rows.length > 1).flatMap(({ reports }) => reports);
  const damage = [...invariants.filter((name) => !excused.includes(name)), ...liveness].flatMap((name) => {
    const violation = properties[name].check(simulation.world, simulation.judged);
    return violation === null ? [] : [`${name}: ${violation.message}`];
  });
  simulation.runUntil((atS + INSPECTION_S) * SECOND);
  for (const { operation, startUs, judgement } of simulation.history) {
    const verdict = judgement?.verdict ?? 'no result';
    if (startUs >= atS * SECOND && !judge.verdicts[verdict]?.good) damage.push(`${operation.kind}: ${verdict}`);
  }
  return simulation.contractViolation === null ? damage : [`contract: ${JSON.stringify(simulation.contractViolation)}`];
}

/** Null if the system is as good as new. Save `scenario` as a file to run a failing case. */
export function findLastingDamage(column: Column, seed: number, outages: Outage[]) {
  const { firstS, secondS, scenario } = writeScenario(column, seed, outages);
  const simulation = new Simulation(loadText(JSON.stringify(scenario)).plan);
  const damage = inspect(column, simulation, firstS);
  if (damage.length > 0) return { damage, scenario: JSON.stringify(scenario) };

  const settled = simulation.snapshot();
  for (const name of [...column.servers, column.members[0]]) {
    simulation.restore(settled);
    simulation.inject({ kind: 'crash', ...FAULTS.crash.schema.parse(name) }, 'crash');
    const damage = inspect(column, simulation, secondS);
    const faults = [...scenario.faults, { at: `${firstS + INSPECTION_S}s`, crash: name }];
    if (damage.length > 0) return { damage, scenario: JSON.stringify({ ...scenario, faults }) };
  }
  return null;
}
