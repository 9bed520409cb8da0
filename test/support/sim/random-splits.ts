/** Random runs of the five systems with one partition, whose sides the test knows by name. */
import { readFileSync } from 'node:fs';
import { Simulation } from '../../../sim/index.ts';
import { loadText } from '../load-text.ts';
import { fc } from '../property.ts';

const WORKLOADS = {
  chord: '[{ lookup: 2/s }]',
  gossip: '[{ whoHas: 2/s }]',
  news: '[{ read: 2/s }, { publish: 1/s }]',
  supernode: '[{ find: 2/s }]',
  superpeer: '[{ search: 2/s }]',
};

export const splitCases = (systems = Object.keys(WORKLOADS)) =>
  fc.record({
    system: fc.constantFrom(...systems),
    seed: fc.integer({ min: 1, max: 1000 }),
    sideCount: fc.integer({ min: 2, max: 3 }),
    /** For the hosts in turn. */
    places: fc.array(fc.nat(5), { minLength: 8, maxLength: 8 }),
    seconds: fc.integer({ min: 2, max: 45 }),
    isOneWay: fc.boolean(),
    crashes: fc.boolean(),
    warmUp: fc.constantFrom(0, 12),
  });

/** The cut is at 10.000001 s, when nothing else happens. The run may end before the heal. */
export function planSplit({ system, seed, sideCount, places, seconds, isOneWay, crashes, warmUp }, duration = 40) {
  const base = [`seed=${seed}`, 'nodes=8', `duration=${duration}s`, 'cool-down=0s'];
  const empty = [
    'expect=',
    `measure={ from: ${warmUp}s }`,
    'churn=',
    'faults=',
    'script=',
    `workload=${WORKLOADS[system]}`,
  ];
  const text = readFileSync(`scenarios/start/${system}.yaml`, 'utf8');
  const { world } = new Simulation(loadText(text, { overrides: [...base, ...empty] }).plan);
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  const hosts = [...Map.groupBy(processes, ({ host }) => host).values()];
  const bySide = Map.groupBy(hosts, (_, index) => (index < sideCount ? index : places[index % 8] % sideCount));
  const named = [...bySide.values()].map((own) => own.flat().map(({ name }) => name));
  const faults = [
    { at: '10000001us', partition: { between: named, for: `${seconds}s`, 'one-way': isOneWay } },
    ...(crashes ? [{ at: '15s', crash: processes.at(-1).name }] : []),
  ];
  const overrides = [...base, ...empty, `faults=${JSON.stringify(faults)}`];
  return {
    loaded: loadText(text, { overrides }),
    // The receivers of a one-way cut reach each other.
    sides: isOneWay ? [named[0], named.slice(1).flat()] : named,
    sinceUs: 10_000_001,
    untilUs: 10_000_001 + seconds * 1e6,
  };
}
