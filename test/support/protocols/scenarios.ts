// Scenarios as objects or in short YAML, and the parts of a run that the judge and the pictures take as arguments.

import { Document, isCollection, isPair, isSeq, type YAMLMap } from 'yaml';
import {
  type Arrow,
  type OperationRecord,
  type Plan,
  type ProtocolTypes,
  type SceneFocus,
  Simulation,
  type System,
  type World,
} from '../../../sim/index.ts';
import { problemText } from '../../../sim/scenario/errors/problem.ts';
import { type LoadResult, loadRawScenario, loadScenario } from '../../../sim/scenario/load.ts';
import { type AnySystem, watching } from './runs.ts';

/** The keys and values of a scenario file, without its `system:`. */
export type Scenario = Readonly<Record<string, unknown>>;

/** A part of a scenario's `config`. */
export type Settings = Readonly<Record<string, unknown>>;

/** The plan of a scenario in short YAML, without its `system:`. */
export function planFrom<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): Plan<P> {
  return expectPlan(loadScenario(`{ system: ${system.name}, ${scenario} }`, optionsFor(system)));
}

export function planFromObject<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: Scenario): Plan<P> {
  return expectPlan(loadRawScenario({ system: system.name, ...scenario }, optionsFor(system)));
}

function optionsFor<P extends ProtocolTypes, J>(system: AnySystem<P, J>) {
  return { file: 'a.yaml', systems: new Map([[system.name, system as unknown as System]]) };
}

function expectPlan<P extends ProtocolTypes>(loaded: LoadResult): Plan<P> {
  if (!loaded.ok) throw new Error(loaded.problems.map(problemText).join('\n'));
  return loaded.plan as unknown as Plan<P>;
}

/** A scenario as a YAML file, with one line for each key, participant, fault and operation. */
export function formatScenario(scenario: Scenario): string {
  const document = new Document<YAMLMap>(scenario, { aliasDuplicateObjects: false });
  for (const { key, value } of document.contents.items) {
    const isList = isSeq(value) || String(key) === 'participants';
    if (!isCollection(value)) continue;
    value.flow = !isList || value.items.length === 0;
    for (const item of value.items) {
      const entry = isPair(item) ? item.value : item;
      if (isCollection(entry)) entry.flow = true;
    }
  }
  return document.toString({ lineWidth: 0 });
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

/**
 * The properties whose result the engine has missed after some event, because `touchedBy` said that nothing had changed.
 * Those without `touchedBy` read the time, and may change between events.
 */
export function missedChanges<P extends ProtocolTypes, J>(system: AnySystem<P, J>, scenario: string): string[] {
  const names = Object.keys(system.properties).filter((name) => system.properties[name].touchedBy !== undefined);
  const simulation = new Simulation<P>({ ...planFrom(system, scenario), expect: names.map(watching) });
  const missed = new Set<string>();
  while (simulation.step()) {
    for (const { name, holds } of simulation.monitors) {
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

/** A workload in short YAML: every operation that needs no arguments, each at this rate. */
export function allOperations<P extends ProtocolTypes, J>(system: AnySystem<P, J>, rate: string): string {
  const names = Object.keys(system.operations).filter((name) => system.operations[name].step !== true);
  return `workload: [${names.map((name) => `${name}: { rate: ${rate} }`).join(', ')}]`;
}
