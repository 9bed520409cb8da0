/**
 * Experiments with the five original student programs, as an oracle for the variant `described`.
 *
 * We ran each program unchanged on loopback, and noted what its clients were told. An experiment
 * has the same steps as a script, and each observed result in our own words. Where the model gives
 * another result, the step says which one, and names the row of the manual that explains it.
 */
import type { OperationRecord, World } from '../../../sim/index.ts';
import { runText } from '../../support/load-text.ts';

export interface Experiment {
  readonly name: string;
  /** The settings and participants of the scenario, in YAML. */
  readonly setup: string;
  readonly steps: readonly Step[];
  /** Replaces the system's `describe`. */
  readonly describe?: DescribeResult;
}

export interface Step {
  readonly atSeconds: number;
  /** An entry of the script without its time, in YAML. */
  readonly action: string;
  /** Missing if nothing is compared. */
  readonly observed?: Observation;
}

export interface Observation {
  /** The process that the client asked. */
  readonly node: string;
  /** What the original program told the client. */
  readonly program: string;
  /** Missing if the model gives the same result. */
  readonly difference?: Difference;
}

export interface Difference {
  /** What the model tells the client instead. */
  readonly model: string;
  /** The first cell of a row under "The original" on the system's page, for the reader. */
  readonly row: string;
}

/** Puts an outcome into the words of the experiments, and omits what the program did not tell. */
// biome-ignore lint/suspicious/noExplicitAny: each system has outcomes of its own
export type DescribeResult = (outcome: any, nameOf: (address: number) => string) => string;

export interface Original {
  readonly system: string;
  readonly describe: DescribeResult;
  readonly experiments: readonly Experiment[];
}

/** The programs ran on a busy host, so we only distinguish a prompt result from a late one. */
const LATE_US = 5_000_000;
/** Longer than any operation of the model takes. */
const LAST_WAIT_SECONDS = 20;

/** A fault, a join, or an operation whose result is not compared. */
export const act = (atSeconds: number, action: string): Step => ({ atSeconds, action });

/** An operation, and the program's result. @param operation its name, and then any arguments: `read area: sport`. */
export function ask(
  atSeconds: number,
  node: string,
  operation: string,
  program: string,
  difference?: Difference,
): Step {
  const [name, ...args] = operation.split(' ');
  const action = `${name}: { node: ${node}, ${args.join(' ')} }`;
  return { atSeconds, action, observed: { node, program, difference } };
}

export const differs = (row: string, model: string): Difference => ({ row, model });

export const listOrNone = (names: readonly string[]) => [...names].sort().join(', ') || 'none';

/** The model's result of each step that has an observation. */
export function runExperiment({ system, describe }: Original, experiment: Experiment) {
  const { history, world } = runText(toScenario(system, experiment));
  return experiment.steps.flatMap(({ atSeconds, action, observed }) => {
    if (observed === undefined) return [];
    const issuer = world.named(observed.node).address;
    const record = history.find((each) => each.issuer === issuer && each.startUs === Math.round(atSeconds * 1e6));
    const result = describeRecord(record, experiment.describe ?? describe, world);
    return { step: `${atSeconds}s ${action}`, observed, result };
  });
}

function toScenario(system: string, { setup, steps }: Experiment): string {
  const end = Math.max(...steps.map(({ atSeconds }) => atSeconds)) + LAST_WAIT_SECONDS;
  const script = steps.map(({ atSeconds, action }) => `{ at: ${atSeconds}s, ${action} }`);
  const common = `system: ${system}, variant: described, duration: ${end}s, network: { latency: 1ms }`;
  return `{ ${common}, ${setup}, script: [${script.join(', ')}] }`;
}

/** @param record is missing if the process was not running, so that the operation never began. */
function describeRecord(record: OperationRecord | undefined, describe: DescribeResult, world: World): string {
  if (record === undefined) return 'not running';
  if (record.outcome === null) return 'no response';
  const result = describe(record.outcome, (address) => world.process(address).name);
  return record.endUs - record.startUs > LATE_US ? `${result}, late` : result;
}
