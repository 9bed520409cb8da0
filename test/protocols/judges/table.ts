// What the tables of this folder consist of: a check, and a mutant that it must catch.

import { formatDuration, type Machine, SECOND } from '../../../sim/index.ts';
import { type AnySystem, at, operation, type Parts, run, withMachine } from '../../support/protocols/runs.ts';

export interface Mutant {
  /** The mutant in a few words: `a supernode that …`. */
  readonly by: string;
  /** By role: what takes the place of the real machine. */
  // biome-ignore lint/suspicious/noExplicitAny: roles have states of their own
  readonly machines?: Readonly<Record<string, Machine<any>>>;
  /** What else happens in both runs, the mutated one and the real one. */
  readonly parts?: Parts;
  /** What happens in the mutated run only: where a fault breaks the run, and no machine. */
  readonly faults?: Parts['actions'];
  /** What the check says: `12s: …` for a property, `wrong: …` for an answer. */
  readonly finds: string;
}

/** An answer to a client after 15 seconds, which the judge must find bad. */
export interface AnswerMutant extends Mutant {
  readonly asks: readonly [operation: string, node: string, args?: Readonly<Record<string, unknown>>];
  /** The verdict on the real machine's answer. Default: correct. */
  readonly insteadOf?: string;
}

export interface Judges {
  // biome-ignore lint/suspicious/noExplicitAny: the tables do not depend on the types of a system
  readonly system: AnySystem<any, any>;
  /** What happens in every run of the table. */
  readonly parts: Parts;
  readonly properties: Readonly<Record<string, Mutant>>;
  readonly answers: readonly AnswerMutant[];
}

const ASKED_US = 15 * SECOND;
const ANSWERED_US = 30 * SECOND;

/** The verdict that the judge must give: `wrong` of `wrong: …`. */
export function verdictOf({ finds }: AnswerMutant): string {
  return finds.split(':')[0];
}

/** The properties, verdicts and operations of the system that its table does not have. */
export function missingIn({ system, properties, answers }: Judges): readonly string[] {
  const lacking = (what: string, names: readonly string[], known: readonly string[]) =>
    names.filter((name) => !known.includes(name)).map((name) => `${what} "${name}"`);
  const verdicts = answers.flatMap((row) => [verdictOf(row), row.insteadOf ?? 'correct']);
  const operations = Object.keys(system.operations).filter((name) => system.operations[name].step !== true);
  return [
    ...lacking('the property', Object.keys(system.properties), Object.keys(properties)),
    ...lacking('the verdict', Object.keys(system.judge.verdicts), verdicts),
    ...lacking(
      'an answer to',
      operations,
      answers.map(({ asks }) => asks[0]),
    ),
  ];
}

/** What a property says at the end of the mutated run, and of the real one: since when it is false, and why. */
export function findingsOf(judges: Judges, property: string): readonly (string | null)[] {
  return bothRuns(judges, judges.properties[property], [property]).map(({ monitor }) => {
    const { holds, sinceUs, lastViolation } = monitor(property);
    return holds === true ? null : `${formatDuration(sinceUs)}: ${lastViolation?.message}`;
  });
}

/** The verdicts on the last answer of the mutated run and of the real one. */
export function verdictsOf(judges: Judges, row: AnswerMutant): readonly string[] {
  const [name, node, args] = row.asks;
  const actions = [...(row.parts?.actions ?? []), at(ASKED_US, operation(name, node, args))];
  const parts: Parts = { ...row.parts, actions, durationUs: ANSWERED_US };
  return bothRuns(judges, { ...row, parts }, []).map(({ simulation }) => {
    const { verdict, why } = simulation.history.findLast((record) => record.operation.kind === name)?.judgement ?? {};
    return why === undefined ? `${verdict}` : `${verdict}: ${why}`;
  });
}

function bothRuns(
  { system, parts }: Judges,
  { machines = {}, parts: more = {}, faults = [] }: Mutant,
  watch: readonly string[],
) {
  const settings = { ...parts.settings, ...more.settings };
  const actions = [...(parts.actions ?? []), ...(more.actions ?? [])];
  const both: Parts = { ...parts, ...more, settings, actions };
  const mutant = Object.entries(machines).reduce(
    (now, [role, machine]) => withMachine(now, role, () => machine),
    system,
  );
  return [run(mutant, { ...both, actions: [...actions, ...faults] }, { watch }), run(system, both, { watch })];
}
