/** Runs the test programs as `maelstrom test` does, without the command around it. */
import { fileURLToPath } from 'node:url';
import { loadScript } from '../../../extensions/hosted/javascript/index.ts';
import type { Program } from '../../../extensions/hosted/program.ts';
import { buildScenario, type TestOptions } from '../../../extensions/maelstrom/scenario.ts';
import { maelstromSystems } from '../../../extensions/maelstrom/systems.ts';
import { SECOND, Simulation } from '../../../sim/index.ts';
import type { RawMap } from '../../../sim/scenario/syntax/raw.ts';
import { findFailures } from '../../../sim/tools/runs/failure.ts';
import { planFromRaw } from '../../../sim/tools/runs/run.ts';

export const programPath = (name: string) => fileURLToPath(new URL(`./testdata/${name}.cjs`, import.meta.url));

export const loadProgram = (name: string, bug?: string) =>
  loadScript(programPath(name), bug === undefined ? [] : [bug]);

const SHORT_TEST: Omit<TestOptions, 'workload'> = {
  nodes: 3,
  timeLimit: 3,
  rate: 30,
  concurrency: '2n',
  latencyUs: 10_000,
  latencyDistribution: 'exponential',
  topology: 'grid',
  nemesisIntervalUs: SECOND,
  availability: 0,
  consistencyModels: ['read-committed'],
  keyCount: undefined,
  messageLimit: undefined,
};

export type Options = Partial<TestOptions> & { readonly workload: string };

export function createRun(program: Program, options: Options, seed = 1, edits: RawMap = {}): Simulation {
  const systems = new Map(maelstromSystems(program).map((system) => [system.name, system]));
  return new Simulation(
    planFromRaw({ ...buildScenario({ ...SHORT_TEST, ...options }, String(seed)), ...edits }, systems),
  );
}

/** The message of each rule that is violated or undecided at the end, by its name. */
export function runTest(...args: Parameters<typeof createRun>): Record<string, string> {
  const run = createRun(...args);
  run.run();
  const undecided = run.monitors.flatMap(({ name, gaveUp }) =>
    gaveUp ? [[name, `undecided: ${gaveUp.message}`]] : [],
  );
  return Object.fromEntries([...undecided, ...findFailures(run).map(({ property, message }) => [property, message])]);
}

/** A program without a runtime: `write` gets each message as an object, and returns lines of stdout. */
// biome-ignore lint/suspicious/noExplicitAny: any JSON
export function scriptedProgram(write: (message: any) => readonly unknown[]): Program {
  const toLine = (line: unknown) => (typeof line === 'string' ? line : JSON.stringify(line));
  const step = (_: number, input: string | null) => ({
    lines: (input ?? '').split('\n').flatMap((line) => write(JSON.parse(line)).map(toLine)),
    log: [],
    wakeUs: null,
    exit: null,
  });
  return { name: 'scripted', identity: `scripted ${scripts++}`, start: () => ({ step, stop() {} }) };
}

let scripts = 0;

/** The successful response to a request. */
// biome-ignore lint/suspicious/noExplicitAny: any JSON
export function ok({ src, dest, body }: any, fields: object = {}) {
  return { src: dest, dest: src, body: { type: `${body.type}_ok`, in_reply_to: body.msg_id, ...fields } };
}
