// Generates faults. Each is an object with the keys of an entry under `faults:` in a scenario file,
// such as `{ at: '3s', pause: { nodes: 'n1', for: '2s' } }`.

import * as fc from 'fast-check';

/** A fault or an operation without its time: `{ crash: 'n1' }`. */
export type Action = Readonly<Record<string, unknown>>;

/** An entry of a scenario's `faults` or `script`. */
export type TimedAction = Action & { readonly at: string };

/** The name of a process or a role, several names, or a selector such as `all` or `any 8`. */
type Target = string | readonly string[];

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

type AnyFault = fc.Arbitrary<TimedAction>;

/** `n0`, `n1`, … */
export const peerNames = (count: number) => Array.from({ length: count }, (_, index) => `n${index}`);

/**
 * Gives a target to a kind of fault, such as `{ pause: {} }` or `{ disk: { latency: '1s' } }`.
 * @param duration after this time the fault ends, or the crashed process restarts. Default: never.
 */
export function applyTo(nodes: Target, fault: Action, duration?: string): Action {
  const [[kind, details]] = Object.entries(fault);
  if (duration === undefined) return { [kind]: { nodes, ...details } };
  const end = kind === 'crash' || kind === 'crashHost' ? { restart: `after ${duration}` } : { for: duration };
  return { [kind]: { nodes, ...details, ...end } };
}

// --- One fault at any time of a phase ---

/** A member joins, leaves, crashes for good, or crashes and restarts. */
export function churn(phase: FaultPhase): AnyFault {
  const kind = fc.constantFrom('join', 'leave', 'crash', 'restart');
  return timed(phase, fc.tuple(kind, fc.constantFrom(...phase.members)), ([kind, nodes], duration) => {
    if (kind === 'join') return { join: 1 };
    if (kind === 'restart') return { crash: { nodes, restart: `after ${duration}`, guard: false } };
    return { [kind]: { nodes, guard: false } };
  });
}

export function serverCrash(phase: FaultPhase): AnyFault {
  const server = fc.constantFrom(...(phase.servers ?? []));
  return timed(phase, server, (nodes, duration) => ({ crash: { nodes, restart: `after ${duration}` } }));
}

/** Any process crashes, alone or with its host, and restarts. */
export function anyCrash(phase: FaultPhase): AnyFault {
  const crash = fc.tuple(fc.constantFrom('crash', 'crashHost'), anyProcess(phase));
  return timed(phase, crash, ([kind, nodes], duration) => ({ [kind]: { nodes, restart: `after ${duration}` } }));
}

/** The links of one process, or all links, lose, duplicate and delay packets. */
export function packetLoss(phase: FaultPhase, { maxPercent = 90, maxDelay = '500ms' } = {}): AnyFault {
  const nodes = fc.oneof(anyProcess(phase), fc.constant('all'));
  const links = fc.tuple(nodes, fc.integer({ min: 1, max: maxPercent }), fc.nat(50));
  const latency = { uniform: ['0s', maxDelay] };
  return timed(phase, links, ([nodes, loss, duplicate], duration) => ({
    degrade: { nodes, loss: `${loss}%`, duplicate: `${duplicate}%`, latency, for: duration },
  }));
}

/** Some processes are isolated from the others, in one direction or in both. */
export function partition(phase: FaultPhase): AnyFault {
  const all = processesOf(phase);
  const side = fc.subarray(all, { minLength: 1, maxLength: all.length - 1 });
  const options = fc.subarray([{ 'one-way': true }, { answers: 'unreachable' }]);
  return timed(phase, fc.tuple(side, options), ([side, options], duration) => ({
    partition: Object.assign({ between: [side, 'rest'], for: duration }, ...options),
  }));
}

/** A process is paused, or its clock is wrong. */
export function timingFault(phase: FaultPhase): AnyFault {
  const skew = fc
    .tuple(fc.integer({ min: -100, max: 100 }), fc.integer({ min: -100_000, max: 100_000 }))
    .map(([byS, drift]) => ({ skew: { by: `${byS}s`, drift } }));
  const fault = fc.option(skew, { freq: 2, nil: { pause: {} } });
  return timed(phase, fc.tuple(anyProcess(phase), fault), ([nodes, fault], duration) =>
    applyTo(nodes, fault, duration),
  );
}

/** A process is paused, or its disk or its links are slow. Nothing is lost. */
export function slowProcess(phase: FaultPhase): AnyFault {
  const slowdown = fc.constantFrom(
    { disk: { latency: '300ms' } },
    { degrade: { latency: '300ms' } },
    { degrade: { bandwidth: '64kbit/s' } },
  );
  const fault = fc.oneof(fc.constant({ pause: {} }), slowdown);
  return timed(phase, fc.tuple(fault, anyProcess(phase)), ([fault, nodes], duration) =>
    applyTo(nodes, fault, duration),
  );
}

/** Draws when a fault begins and how long it lasts, so that it ends within the phase. */
function timed<T>(
  { fromS = 0, endS }: FaultPhase,
  details: fc.Arbitrary<T>,
  toAction: (details: T, duration: string) => Action,
): AnyFault {
  const times = fc.tuple(fc.integer({ min: fromS, max: endS - 1 }), fc.integer({ min: 1, max: endS - fromS }));
  return fc
    .tuple(times, details)
    .map(([[atS, forS], drawn]) => ({ at: `${atS}s`, ...toAction(drawn, `${Math.min(forS, endS - atS)}s`) }));
}

const processesOf = ({ members, servers = [] }: FaultPhase) => [...servers, ...members];
const anyProcess = (phase: FaultPhase) => fc.constantFrom(...processesOf(phase));

// --- One fault for the tests of availability ---

/** A fault after which the client never reaches these servers again. */
export function lossOf(servers: readonly string[], client: string): fc.Arbitrary<Action> {
  return fc.constantFrom(
    { crash: servers },
    { crashHost: servers },
    { pause: servers },
    { isolate: servers },
    { partition: [[client], servers] },
  );
}

/** A fault of one of these targets, which lasts for exactly this period. */
export function disturbance(targets: readonly Target[], fromS: number, untilS: number): AnyFault {
  const fault = fc.constantFrom(
    { pause: {} },
    { isolate: {} },
    { crash: {} },
    { crashHost: {} },
    { degrade: { latency: '700ms' } },
    { degrade: { loss: '50%' } },
    { disk: { latency: '1s' } },
    // A slow process: its timers take twice as long.
    { skew: { drift: -500_000 } },
  );
  return fc
    .noBias(fc.tuple(fault, fc.constantFrom(...targets)))
    .map(([fault, nodes]) => ({ at: `${fromS}s`, ...applyTo(nodes, fault, `${untilS - fromS}s`) }));
}

// --- Several faults ---

/** At least one fault, and at most `maxLength`. Without bias: fast-check begins with small and extreme values. */
export function some(fault: AnyFault, maxLength: number): fc.Arbitrary<TimedAction[]> {
  return fc.noBias(fc.array(fault, { minLength: 1, maxLength }));
}

/** In half of the cases, all these faults begin together, at the time of the earliest. Their times are in seconds. */
export function oftenSimultaneous(faults: fc.Arbitrary<TimedAction[]>): fc.Arbitrary<TimedAction[]> {
  return fc.tuple(faults, fc.noBias(fc.boolean())).map(([drawn, isSimultaneous]) => {
    const firstS = Math.min(...drawn.map(({ at }) => Number.parseFloat(at)));
    return isSimultaneous ? drawn.map((fault) => ({ ...fault, at: `${firstS}s` })) : drawn;
  });
}
