// Small runs with many faults, for the systems that share files. A run is pinned with its numbers, and with a digest of
// each thing that the system says in it. A digest that changes tells where to look; the transcripts tell what is right.

import { createHash } from 'node:crypto';
import {
  type Arrow,
  formatNumber,
  type Machine,
  type OperationRecord,
  type Plan,
  type ProtocolTypes,
  passOn,
  type RunSummary,
  type SceneFocus,
  Simulation,
  type Step,
  type System,
  startOf,
  stepOf,
  type World,
} from '../../../sim/index.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { problemText } from '../../../sim/scenario/problem.ts';
import { type AnySystem, watching, withMachine } from './runs.ts';

/** The plan of a scenario in short YAML, without its `system:`. */
export function planFrom<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): Plan<P> {
  const systems = new Map([[system.name, system as unknown as System]]);
  const loaded = loadScenario(`{ system: ${system.name}, ${scenario} }`, { file: 'a.yaml', systems });
  if (!loaded.ok) throw new Error(loaded.problems.map(problemText).join('\n'));
  return loaded.plan as unknown as Plan<P>;
}

/** The world and the judge's memory at that time of a scenario. */
export function momentOf<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string, us: number) {
  const simulation = new Simulation<P>(planFrom(system, scenario));
  simulation.runUntil(us);
  return { simulation, world: simulation.world, judged: simulation.judged as J };
}

/** A viewer who sees all processes, and follows nothing. */
export function focusOn<P extends ProtocolTypes>(world: World<P>, parts: Partial<SceneFocus<P>> = {}): SceneFocus<P> {
  const shown = Array.from({ length: world.size }, (_, address) => world.process(address));
  return { selected: null, followed: null, isHeld: false, arrows: [], answers: [], named: new Set(), shown, ...parts };
}

export function arrowOf(from: number, to: number, message: Arrow['message'], parts: Partial<Arrow> = {}): Arrow {
  return { from, to, message, reply: null, step: 1, fate: 'sent', isWrong: false, words: ['its text'], ...parts };
}

/** An operation that began at that time, and has ended with this outcome. */
export function recordOf<P extends ProtocolTypes>(
  issuer: number,
  operation: P['Operation'],
  outcome: P['Outcome'] | null,
  startUs = 0,
): OperationRecord<P> {
  const rest = { endUs: null, status: 'completed', judgement: null, startSequence: 0, scripted: true } as const;
  return { id: 0, issuer, operation, outcome, startUs, ...rest };
}

export interface Subject<P extends ProtocolTypes, J> {
  readonly system: AnySystem<P, J>;
  /** What only this system's judge remembers. */
  memoryOf(judged: J): unknown;
  /** Outcomes that no process gave. The judge rates them too, so that all its memory counts. */
  madeUp(world: World<P>, startUs: number): readonly OperationRecord<P>[];
}

const PARTS = ['steps', 'judge', 'verdicts', 'properties', 'reasons', 'numbers', 'pictures'] as const;
type Add = (part: (typeof PARTS)[number], ...values: readonly unknown[]) => void;

/** How often a run is looked at. */
const MOMENTS = 24;

export function roughRun<P extends ProtocolTypes, J>(subject: Subject<P, J>, scenario: string) {
  const hashes = Object.fromEntries(PARTS.map((part) => [part, createHash('sha1')]));
  const add: Add = (part, ...values) => void hashes[part].update(JSON.stringify(values));
  const { system } = subject;
  const plan = planFrom(system, scenario);
  const expect = Object.keys(system.properties).map(watching);
  const simulation = new Simulation<P>({ ...plan, system: recorded(subject, add) as System<P>, expect });
  let earlier = { judged: simulation.judged as J, us: 0 };
  for (let moment = 1; moment <= MOMENTS; moment++) {
    simulation.runUntil(Math.round((plan.durationUs * moment) / MOMENTS));
    look(subject, simulation, moment, earlier, add);
    earlier = { judged: simulation.judged as J, us: simulation.nowUs };
  }
  simulation.run();
  for (const { name, trueIntervals } of simulation.watches) add('properties', name, trueIntervals);
  const summary = system.summary?.(simulation.summary() as RunSummary<P, J>) ?? {};
  add('numbers', summary);
  const digests = PARTS.map((part) => `${part} ${hashes[part].digest('hex').slice(0, 6)}`).join(', ');
  return { simulation, summary, line: `${simulation.fingerprint}: ${digests}` };
}

/** The same with the numbers, the verdicts and the broken properties in words. */
export function roughReport<P extends ProtocolTypes, J>(subject: Subject<P, J>, scenario: string): string {
  const { simulation, summary, line } = roughRun(subject, scenario);
  const verdicts = simulation.history.map(({ judgement }) => judgement?.verdict ?? 'open');
  const counts = [...new Set(verdicts)]
    .sort()
    .map((one) => `${verdicts.filter((other) => other === one).length} ${one}`);
  const numbers = Object.entries(summary).map(([name, value]) => `${name} ${formatNumber(value, 6)}`);
  const broken = simulation.watches.flatMap(({ name, firstBreak: at }) =>
    at === null ? [] : `${name}, at ${at.timeUs / 1000}ms: ${at.violation.message}`,
  );
  return [line, `${simulation.events} events: ${counts.join(', ')}`, numbers.join(', '), ...broken].join('\n');
}

/** The same system, which also records each step, each observation and each verdict. */
function recorded<P extends ProtocolTypes, J>({ system, memoryOf }: Subject<P, J>, add: Add): AnySystem<P, J> {
  const { judge, describe, properties } = system;
  const touches = Object.values(properties);
  const recording = (machine: Machine<P>): Machine<P> => {
    const take = ({ state, effects }: Step<P>, before: P['State'] | null) => {
      add('steps', effects, state === before ? 'same' : describe?.state?.(state));
      if (before === null || state === before) return effects;
      add('judge', judge.watches?.(before, state));
      add('properties', ...touches.map(({ touchedBy }) => touchedBy?.(before, state)));
      return effects;
    };
    return {
      start(boot, durable, ctx) {
        const step = startOf(machine, boot, durable, ctx);
        passOn(take(step, null), ctx);
        return step.state;
      },
      handle(state, input, ctx) {
        const step = stepOf(machine, state, input, ctx);
        passOn(take(step, state), ctx);
        return step.state;
      },
    };
  };
  return {
    ...Object.keys(system.roles).reduce((now, role) => withMachine(now, role, recording), system),
    judge: {
      ...judge,
      observe(before, seen, world) {
        const after = judge.observe(before, seen, world);
        add('judge', after === before ? 'same' : memoryOf(after));
        return after;
      },
      verdict(judged, atStart, record, world) {
        const judgement = judge.verdict(judged, atStart, record, world);
        add('verdicts', record.operation, judgement);
        add('reasons', system.explain?.({ ...record, judgement }, world, judged));
        return judgement;
      },
    },
  };
}

function look<P extends ProtocolTypes, J>(
  { system, madeUp }: Subject<P, J>,
  simulation: Simulation<P>,
  moment: number,
  earlier: { readonly judged: J; readonly us: number },
  add: Add,
): void {
  const { world, history } = simulation;
  const judged = simulation.judged as J;
  for (const record of madeUp(world, earlier.us)) {
    const judgement = system.judge.verdict(judged, earlier.judged, record, world);
    add('verdicts', judgement);
    add('reasons', system.explain?.({ ...record, judgement }, world, judged));
  }
  for (const property of Object.values(system.properties)) {
    add('properties', property.check(world, judged));
    add('reasons', property.explain?.(world, judged));
  }
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  const { churns, isOutside } = system.membership;
  add('numbers', system.gauges?.(world, judged), ...processes.map((one) => [churns?.(one), isOutside?.(one)]));
  const focus = focusOn(world, {
    selected: moment % world.size,
    followed: history.at(-1 - (moment % 3)) ?? null,
    arrows: world.inFlight().map(({ from, to, message }) => arrowOf(from, to, message)),
    shown: processes.filter(({ address }) => moment % 2 === 0 || world.alive(address)),
  });
  add('pictures', system.view(world, judged, focus as never), system.scene?.(world, judged, focus));
}

/**
 * The properties whose result the engine has missed after some event, because `touchedBy` said that nothing had changed.
 * Those without `touchedBy` read the time, and may change between events.
 */
export function missedChanges<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): string[] {
  const names = Object.keys(system.properties).filter((name) => system.properties[name].touchedBy !== undefined);
  const simulation = new Simulation<P>({ ...planFrom(system, scenario), expect: names.map(watching) });
  const missed = new Set<string>();
  while (simulation.step()) {
    for (const { name, holds } of simulation.watches) {
      if (holds !== (system.properties[name].check(simulation.world, simulation.judged as J) === null))
        missed.add(name);
    }
  }
  return [...missed];
}

/** Crashes, pauses, partitions and slow links at random times, and processes that come and go. @param head a role. */
export function troubleFor(head: string): string {
  return `faults: [
    { rate: 8/min, crash: { nodes: any, restart: after 3s } },
    { rate: 4/min, crash: { nodes: any, restart: after 100ms } },
    { rate: 4/min, crashHost: { nodes: any, restart: after 6s } },
    { rate: 3/min, pause: { nodes: any, for: 4s } },
    { rate: 4/min, isolate: { nodes: any, for: 5s } },
    { rate: 2/min, isolate: { nodes: any, for: 2s, answers: unreachable } },
    { rate: 3/min, crash: { nodes: ${head}-1, restart: after 2s } },
    { rate: 3/min, degrade: { latency: { uniform: [0ms, 700ms] }, for: 2s } },
  ], churn: { joins: 5/min, leaves: 4/min, crashes: 1/min, keep: 3 }`;
}
