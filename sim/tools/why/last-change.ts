/**
 * Finds the step that last changed what a property reads in the state of a process, at any depth. In
 * a protocol of layers, each step changes some layer, so the fields at the top tell nothing.
 */

import type { Address } from '../../contract/protocol-types.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import { pause, SLICE } from './budget.ts';
import type { CounterfactualRunner } from './counterfactual-runner.ts';
import type { Pausable } from './question.ts';
import { checkAgain } from './read-fields.ts';
import type { Transition } from './state-history.ts';

/** What a check has read of one value. */
export interface Reads {
  readonly fields: Map<string, Reads>;
  /** Whether it has listed the keys. */
  hasKeys: boolean;
}

type Container = Record<string, unknown>;

const createReads = (): Reads => ({ fields: new Map(), hasKeys: false });

const isContainer = (value: unknown): value is Container =>
  Array.isArray(value) ||
  (typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype);

/** Checks the property once more. @returns what it has read of each of these processes. */
export function findReads(name: string, processes: readonly Address[], run: Simulation): ReadonlyMap<Address, Reads> {
  const reads = new Map(processes.map((address) => [address, createReads()]));
  checkAgain(name, run, (process) => {
    const own = reads.get(process.address);
    // A state that is a number or a text has no parts.
    if (own === undefined || !isContainer(process.state)) return process;
    return Object.create(process, { state: { value: record(process.state, own) } });
  });
  return new Map([...reads].filter(([, { fields, hasKeys }]) => fields.size > 0 || hasKeys));
}

function record(value: unknown, reads: Reads): unknown {
  if (!isContainer(value)) return value;
  const read = (field: string) => {
    const inner = reads.fields.get(field) ?? createReads();
    reads.fields.set(field, inner);
    return record(value[field], inner);
  };
  // A proxy of a frozen object cannot return other values, so this one has a copy.
  return new Proxy<object>(Array.isArray(value) ? [...value] : { ...value }, {
    get: (copy, field) =>
      typeof field === 'symbol' || (field in copy && !Object.hasOwn(copy, field))
        ? Reflect.get(copy, field)
        : read(field),
    has(copy, field) {
      if (typeof field === 'string') read(field);
      return field in copy;
    },
    ownKeys(copy) {
      reads.hasKeys = true;
      return Reflect.ownKeys(copy);
    },
  });
}

function differs(before: unknown, after: unknown, reads: Reads): boolean {
  if (Object.is(before, after)) return false;
  if (!isContainer(before) || !isContainer(after)) return true;
  if (reads.hasKeys && Object.keys(before).join() !== Object.keys(after).join()) return true;
  return [...reads.fields].some(([field, inner]) => differs(before[field], after[field], inner));
}

/** Null if the recorded part of the run has no such step. @throws OutOfTime */
export function* findLastChange(
  process: Address,
  reads: Reads,
  runner: CounterfactualRunner,
): Pausable<Transition | null> {
  const isChange = ({ before, after }: Transition) => differs(before, after, reads);
  const kept = runner.transitionsOf(process).findLast(isChange);
  if (kept !== undefined || runner.history.hasAll(process)) return kept ?? null;
  // The history has only the latest transitions, so the others take a replay.
  const steps = runner.replayableSteps;
  if (steps.length === 0) return null;
  const run = runner.goToStep(steps[0]);
  const readState = () => (process < run.world.size ? run.world.process(process).state : undefined);
  let last: Transition | null = null;
  for (const [index, step] of steps.entries()) {
    if (index % SLICE === 0) yield* pause(runner.hasTime);
    const before = readState();
    while (run.events < step.event.number && run.step());
    const transition = { step, before, after: readState() };
    if (before != null && isChange(transition)) last = transition;
  }
  return last;
}
