/** Short runs of the scripted system, and their transcripts: each step, and the counts at the end. */
import { expect, test } from 'vitest';
import { formatDuration } from '../../../sim/base/time.ts';
import { FAULTS } from '../../../sim/faults/kinds.ts';
import {
  type Action,
  type PlanParts,
  planOf,
  Simulation,
  type SimulationOptions,
  type System,
  type World,
} from '../../../sim/index.ts';
import { type Fact, type RunStep, StepRecorder } from '../../../sim/steps/recorder.ts';
import { factText, type TextContext, textContextOf } from '../../../sim/steps/text.ts';
import { eachNth } from '../long.ts';
import { observableState } from './observable-state.ts';
import { doing, scripted } from './scripted-system.ts';

export const MS = 1_000;
export const S = 1_000_000;
export const UDP = { transport: 'udp', rtoUs: 200 * MS, retries: 0 } as const;
export const constant = (ms: number) => ({ kind: 'constant', us: ms * MS }) as const;

/** A fault as a scenario writes it. */
export function fault(kind: string, entry: unknown): Action {
  return { kind, ...(FAULTS[kind].schema.parse(entry) as object) } as Action;
}

export const at = (ms: number, kind: string, entry: unknown) => ({ atUs: ms * MS, action: fault(kind, entry) });

export const joins = (ms: number, args: Record<string, unknown> = {}, count = 1) =>
  ({ atUs: ms * MS, action: { kind: 'join', arguments: args, count } }) as const;

/** A process carries out these effects, and its operation ends. */
export const does = (ms: number, node: number | string, ...effects: Parameters<typeof doing>[2]) => ({
  ...doing(ms * MS, node, effects, 'done'),
  label: `do at ${node}`,
});

type Changes = { readonly [Key in keyof System]?: object };

/** Processes named p0, p1, …. The number of a message is its size in bytes. */
export function scriptedWith({ membership, judge, ...rest }: Changes = {}): System {
  const sized = { purpose: 'tests', bytes: ({ n }: { n: number }) => n, text: short };
  const populate: typeof scripted.membership.populate = (config, setup) =>
    scripted.membership.populate(config, setup).map((spec, address) => ({ ...spec, name: `p${address}` }));
  return {
    ...scripted,
    messages: Object.fromEntries(['echo', 'echoed', 'silence', 'slowly', 'twice', 'quit'].map((kind) => [kind, sized])),
    describe: { operation: ({ kind }: { kind: string }) => kind, timer: short },
    ...rest,
    membership: { ...scripted.membership, populate, ...membership },
    judge: { ...scripted.judge, ...judge },
  } as unknown as System;
}

function short({ kind, n }: { kind: string; n: number }): string {
  return `${kind} ${n}`;
}

export interface RunSpec extends PlanParts {
  readonly system?: Changes;
}

export function planFor({ system, ...parts }: RunSpec) {
  return planOf(scriptedWith(system), { durationUs: 5_000 * MS, sampleUs: 2_000 * MS, ...parts });
}

export function runToEnd(spec: RunSpec, options: SimulationOptions = {}): Simulation {
  const run = new Simulation(planFor(spec), options);
  run.run();
  return run;
}

/** An `expect` that makes a run watch this property or metric. */
export const expecting = (name: string, kind: 'property' | 'metric' = 'property') =>
  [{ text: '', place: null, subject: { kind, name, statistic: null }, requirement: { kind: 'never' } }] as const;

/** Adds a property that no change of a state touches, with a judge that never changes. */
export function withProperty(check: (world: World) => unknown, spec: RunSpec = {}): RunSpec {
  const system = {
    properties: { sure: { check, touchedBy: () => false } },
    judge: { observe: (same: unknown) => same },
  };
  return { ...spec, system, expect: expecting('sure') };
}

/** Compares the transcripts with a file, which `-u` rewrites, and repeats each run from checkpoints. */
export function testTranscripts(file: string, specs: Readonly<Record<string, RunSpec>>): void {
  test('the transcripts are those in the file', async () => {
    const texts = Object.entries(specs).map(([name, spec]) => [`# ${name}`, ...transcribe(spec), ''].join('\n'));
    await expect(texts.join('\n')).toMatchFileSnapshot(file);
  });

  test.each(Object.entries(specs))('is the same from its checkpoints: %s', (_, spec) => {
    const run = new Simulation(planFor(spec));
    const seen = () => JSON.stringify(observableState(run));
    const checkpoints = [];
    do {
      expect(run.countInFlight()).toBe(run.counters.inFlight);
      checkpoints.push({ checkpoint: run.snapshot(), atThatTime: seen() });
    } while (run.step());
    const end = seen();
    for (const { checkpoint, atThatTime } of eachNth(4, checkpoints).toReversed()) {
      run.restore(checkpoint);
      expect(seen()).toBe(atThatTime);
      run.runUntil(Infinity);
      expect(seen()).toBe(end);
    }
  });
}

function transcribe(spec: RunSpec): readonly string[] {
  const steps = new Set<RunStep>();
  const recorder = new StepRecorder({ read: (_, step) => step !== null && steps.add(step) });
  const run = new Simulation(planFor(spec), { observer: recorder });
  run.runUntil(Infinity);
  const context = textContextOf(run);
  const lines = [...steps].flatMap(({ event, facts }) => {
    if (event.kind === 'start' && event.cause < 0 && facts.every((fact) => fact.what !== 'fault')) return [];
    const texts = new Set(facts.flatMap((fact) => textOf(fact, context)));
    return [`${formatDuration(event.timeUs).padStart(9)}  ${[...texts].join('; ') || '(nothing)'}`];
  });
  return [...lines, ...countsOf(run).map((line) => `  = ${line}`)];
}

function textOf(fact: Fact, context: TextContext): readonly string[] {
  if (fact.what === 'effect' || fact.what === 'began' || fact.what === 'script') return [];
  if (fact.what === 'event' && fact.event.kind === 'action') return [];
  if (fact.what === 'ended' && fact.record.judgement?.verdict === 'correct') return [];
  return [factText(fact, context)];
}

function countsOf(run: Simulation): readonly string[] {
  const { world, counters, lastDisturbanceUs } = run;
  const { duplicated, retransmitted, bytes, inFlight } = counters;
  const processes = Array.from({ length: world.size }, (_, address) => world.process(address));
  const unusual = run.faults.filter(({ struck, changed, why }) => struck !== 1 || changed !== 1 || why !== null);
  const tallies = run.faults.filter((tally) => tally.lasts || unusual.includes(tally));
  return [
    ...tallies.map(({ label, struck, changed, lasts, why }) =>
      [
        `${label}: fired ${struck}`,
        `changed ${changed}${lasts ? ' and lasts' : ''}`,
        ...(why === null ? [] : [why]),
      ].join(', '),
    ),
    ...run.churn.map((tally) => `churn: ${numbers(tally) || 'none'}`),
    ...run.observers.timeouts.short.all.map((found) => `short time-out of ${found.message}: ${numbers(found)}`),
    [
      ...processes.filter(({ status }) => status !== 'up').map(({ name, status }) => `${name} ${status}`),
      numbers({ duplicated, retransmitted, bytes, inFlight, unserved: run.unserved.do, skipped: run.skipped.do }),
      numbers({ 'unserved naps': run.unserved.nap }),
      lastDisturbanceUs === null ? '' : `last disturbed at ${formatDuration(lastDisturbanceUs)}`,
    ]
      .filter((text) => text !== '')
      .join(', '),
  ].filter((line) => line !== '');
}

function numbers(values: object): string {
  const some = Object.entries(values).filter(([, value]) => typeof value === 'number' && value > 0);
  return some.map((entry) => entry.join(' ')).join(', ');
}
