// Generates faults as entries of a scenario. fast-check shrinks a failing case to a few lines, which you
// can paste under `faults:` in a scenario file.

import fc from 'fast-check';

/** Whom the faults hit, and when. */
export interface FaultPhase {
  /** The processes that may leave, or crash for good. */
  readonly members: readonly string[];
  /** The processes that always restart after a crash. */
  readonly servers?: readonly string[];
  /** The first fault begins at this second or later. Default: 0. */
  readonly fromS?: number;
  /** The last fault has ended at this second. */
  readonly endS: number;
}

type Fault = fc.Arbitrary<string>;

/** `n0`, `n1`, … */
export const peerNames = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`);

/** A member joins, leaves, crashes for good, or crashes and restarts. */
export function churn(phase: FaultPhase, { guard = false } = {}): Fault {
  const kind = fc.constantFrom('join', 'leave', 'crash', 'restart');
  return timed(phase, fc.tuple(kind, fc.constantFrom(...phase.members)), ([kind, name], time) => {
    if (kind === 'join') return 'join: 1';
    if (kind === 'restart') return `crash: { nodes: ${name}, restart: after ${time}, guard: ${guard} }`;
    return `${kind}: { nodes: ${name}, guard: ${guard} }`;
  });
}

export function serverCrash(phase: FaultPhase): Fault {
  const server = fc.constantFrom(...(phase.servers ?? []));
  return timed(phase, server, (name, time) => `crash: { nodes: ${name}, restart: after ${time} }`);
}

/** The links of one process, or all links, lose, duplicate and delay packets. */
export function packetLoss(phase: FaultPhase, { maxPercent = 90, maxDelay = '500ms' } = {}): Fault {
  const nodes = fc.oneof(anyProcess(phase), fc.constant('all'));
  const links = fc.tuple(nodes, fc.integer({ min: 1, max: maxPercent }), fc.nat(50));
  return timed(phase, links, ([nodes, loss, duplicate], time) => {
    const latency = `{ uniform: [0s, ${maxDelay}] }`;
    return `degrade: { nodes: ${nodes}, loss: ${loss}%, duplicate: ${duplicate}%, latency: ${latency}, for: ${time} }`;
  });
}

/** Some processes are isolated from the others, in one direction or in both. */
export function partition(phase: FaultPhase): Fault {
  const all = processesOf(phase);
  const side = fc.subarray(all, { minLength: 1, maxLength: all.length - 1 });
  const kind = fc.subarray(['one-way: true', 'answers: unreachable']);
  return timed(phase, fc.tuple(side, kind), ([side, kind], time) => {
    const fields = [`between: [[${side.join(', ')}], rest]`, ...kind, `for: ${time}`];
    return `partition: { ${fields.join(', ')} }`;
  });
}

/** A process is paused, or its clock is wrong. */
export function timingFault(phase: FaultPhase): Fault {
  const clock = fc.tuple(fc.integer({ min: -100, max: 100 }), fc.integer({ min: -100_000, max: 100_000 }));
  return timed(phase, fc.tuple(anyProcess(phase), fc.option(clock, { freq: 2 })), ([name, skew], time) =>
    skew === null
      ? `pause: { nodes: ${name}, for: ${time} }`
      : `skew: { nodes: ${name}, by: ${skew[0]}s, drift: ${skew[1]}, for: ${time} }`,
  );
}

/** A process is paused, or its disk or its links are slow. Nothing is lost. */
export function slowProcess(phase: FaultPhase): Fault {
  const head = fc.oneof(
    fc.constant('pause: {'),
    fc.constantFrom('disk: { latency: 300ms,', 'degrade: { latency: 300ms,', 'degrade: { bandwidth: 64kbit/s,'),
  );
  return timed(
    phase,
    fc.tuple(head, anyProcess(phase)),
    ([head, name], time) => `${head} nodes: ${name}, for: ${time} }`,
  );
}

/** Any process crashes, alone or with its host, and restarts. */
export function anyCrash(phase: FaultPhase): Fault {
  const crash = fc.tuple(fc.constantFrom('crash', 'crashHost'), anyProcess(phase));
  return timed(phase, crash, ([kind, name], time) => `${kind}: { nodes: ${name}, restart: after ${time} }`);
}

/** In half of the cases, all these faults begin together, at the time of the earliest. */
export function oftenSimultaneous(faults: fc.Arbitrary<string[]>): fc.Arbitrary<string[]> {
  const start = /(?<=^\{ at: )[\d.]+(?=s,)/;
  return fc.tuple(faults, fc.noBias(fc.boolean())).map(([entries, isSimultaneous]) => {
    const firstS = Math.min(...entries.map((entry) => Number(start.exec(entry)![0])));
    return isSimultaneous ? entries.map((entry) => entry.replace(start, `${firstS}`)) : entries;
  });
}

/** At least one fault, and at most `maxLength`. Without bias: fast-check begins with small and extreme values. */
export function some(fault: Fault, maxLength: number): fc.Arbitrary<string[]> {
  return fc.noBias(fc.array(fault, { minLength: 1, maxLength }));
}

/** Faults of each of these kinds. */
export function allOf(...kinds: fc.Arbitrary<string[]>[]): fc.Arbitrary<string[]> {
  return fc.tuple(...kinds).map((lists) => lists.flat());
}

/** Each case has churn, packet loss and partitions, and crashes of servers if there are any. */
export function faultsFor(phase: FaultPhase): fc.Arbitrary<string[]> {
  const crashes = phase.servers === undefined ? [] : [some(serverCrash(phase), 2)];
  return allOf(some(churn(phase), 4), ...crashes, some(packetLoss(phase), 2), some(partition(phase), 2));
}

/** @param format gets the details of a fault, and its duration. */
function timed<T>(
  { fromS = 0, endS }: FaultPhase,
  details: fc.Arbitrary<T>,
  format: (details: T, time: string) => string,
): Fault {
  const times = fc.tuple(fc.integer({ min: fromS, max: endS - 1 }), fc.integer({ min: 1, max: endS - fromS }));
  return fc
    .tuple(times, details)
    .map(([[atS, forS], drawn]) => `{ at: ${atS}s, ${format(drawn, `${Math.min(forS, endS - atS)}s`)} }`);
}

const processesOf = ({ members, servers = [] }: FaultPhase) => [...servers, ...members];
const anyProcess = (phase: FaultPhase) => fc.constantFrom(...processesOf(phase));
