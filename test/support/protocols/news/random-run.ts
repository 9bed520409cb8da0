// A run with odd settings and many faults, as a short text. What is too long to read is there as a checksum.

import { createHash, type Hash } from 'node:crypto';
import {
  formatDuration,
  formatNumber,
  type Machine,
  type Plan,
  type ProtocolTypes,
  passOn,
  type RunSummary,
  Simulation,
  type Step,
  type System,
  startOf,
  stepOf,
} from '../../../../sim/index.ts';
import { formatProblems, loadScenario } from '../../../../sim/scenario/load.ts';
import { type AnySystem, watching, withMachine } from '../runs.ts';
import { focusOn } from './stub-world.ts';

const MOMENTS = 40;

/** @param scenario in YAML, without the name of the system. */
export function roughRun<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): string {
  const sums = new Checksums();
  const plan = planFrom(withChecksums(system, sums), scenario);
  const simulation = new Simulation<P>(plan);
  for (let moment = 1; moment <= MOMENTS; moment++) {
    simulation.runUntil(Math.floor((plan.durationUs * moment) / MOMENTS) - 1);
    lookAt(system, simulation, moment, sums);
  }
  simulation.run();
  if (simulation.breakdown !== null) throw new Error(JSON.stringify(simulation.breakdown));
  const verdicts: Record<string, number> = {};
  for (const { operation, outcome, judgement } of simulation.history) {
    sums.add('answers', [operation, outcome, judgement]);
    const verdict = judgement?.verdict ?? 'open';
    verdicts[verdict] = (verdicts[verdict] ?? 0) + 1;
  }
  const broken = simulation.watches.flatMap(({ name, trueIntervals, firstViolation, lastViolation }) => {
    sums.add('properties', [trueIntervals, firstViolation?.violation, lastViolation]);
    if (firstViolation === null) return [];
    return `not "${name}" at ${formatDuration(firstViolation.timeUs)}: ${firstViolation.violation.message}`;
  });
  return [
    `${simulation.events} events, fingerprint ${simulation.fingerprint}`,
    `verdicts: ${numbersText(verdicts)}`,
    ...broken,
    `summary: ${numbersText(system.summary?.(simulation.summary() as RunSummary<P, J>) ?? {})}`,
    `checksums: ${sums.text()}`,
    '',
  ].join('\n');
}

function planFrom<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): Plan<P> {
  const text = `system: ${system.name}\n${scenario}`;
  const loaded = loadScenario(text, { file: 'a.yaml', systems: new Map([[system.name, system as unknown as System]]) });
  if (!loaded.ok) throw new Error(formatProblems(loaded.problems, text));
  return {
    ...(loaded.plan as unknown as Plan<P>),
    check: 'event',
    expect: Object.keys(system.properties).map(watching),
  };
}

/** All that screens can show of this moment. Each moment has another focus. */
function lookAt<P extends ProtocolTypes, J>(
  system: AnySystem<P, J>,
  { world, history, judged: state }: Simulation<P>,
  moment: number,
  sums: Checksums,
): void {
  const judged = state as J;
  const address = moment % world.size;
  const followed = history.findLast(({ outcome }) => outcome !== null) ?? null;
  const selected = moment % 3 === 0 ? address : null;
  const focus = focusOn(world, { selected, followed, isHeld: moment % 2 === 0 });
  sums.add('gauges', system.gauges?.(world, judged));
  sums.add('views', system.view(world, judged, { selected }));
  sums.add('scenes', [system.scene?.(world, judged, focus), system.seenBy?.(world, address)]);
  sums.add('inspector', system.describe?.state?.(world.process(address).state));
  const reasons = Object.values(system.properties).map((property) => property.explain?.(world, judged));
  sums.add('reasons', [followed && system.explain?.(followed, world, judged), reasons]);
}

/** The same system, which adds the state and the effects of each step to the checksum of its role. */
function withChecksums<P extends ProtocolTypes, J>(system: AnySystem<P, J>, sums: Checksums): AnySystem<P, J> {
  const watched = (role: string, machine: Machine<P>): Machine<P> => {
    const took = ({ state, effects }: Step<P>, before: unknown, ctx: Parameters<typeof passOn<P>>[1]) => {
      sums.add(role, [state === before ? 'unchanged' : state, effects]);
      passOn(effects, ctx);
      return state;
    };
    return {
      start: (boot, durable, ctx) => took(startOf(machine, boot, durable, ctx), null, ctx),
      handle: (state, input, ctx) => took(stepOf(machine, state, input, ctx), state, ctx),
    };
  };
  return Object.keys(system.roles).reduce((now, role) => withMachine(now, role, (own) => watched(role, own)), system);
}

/** Tables of a database are large, and the next state has most of them again. */
const LARGE = new Set(['tables', 'committed', 'snapshot', 'log']);

class Checksums {
  private readonly hashes = new Map<string, Hash>();
  private readonly known = new WeakMap<object, string>();

  add(name: string, value: unknown): void {
    const text = JSON.stringify(value ?? null, name === 'database' ? (key, part) => this.short(key, part) : undefined);
    this.hashes.set(name, (this.hashes.get(name) ?? createHash('sha1')).update(text));
  }

  text(): string {
    return [...this.hashes].map(([name, hash]) => `${name} ${hash.digest('hex').slice(0, 8)}`).join(', ');
  }

  private short(key: string, part: object | null): unknown {
    if (part === null || !LARGE.has(key)) return part;
    if (!this.known.has(part)) this.known.set(part, createHash('sha1').update(JSON.stringify(part)).digest('hex'));
    return this.known.get(part);
  }
}

function numbersText(numbers: Readonly<Record<string, number>>): string {
  return Object.entries(numbers)
    .map(([name, value]) => `${name} ${formatNumber(value, 6)}`)
    .join(', ');
}
