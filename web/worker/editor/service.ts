/** The part of the editor that runs in the worker, where the schema and the loader of scenarios are. */
import type { System } from '../../../sim/index.ts';
import { scenarioJsonSchema } from '../../../sim/scenario/json-schema.ts';
import { loadScenario } from '../../../sim/scenario/load.ts';
import { shortProblemText } from '../../../sim/scenario/problem.ts';
import type { RunData } from '../../run-data.ts';
import { type Completions, completionsAt, type Hover, hoverAt } from './complete.ts';
import type { Schema } from './schema.ts';

export type Question =
  | { readonly kind: 'check'; readonly run: RunData }
  | { readonly kind: 'complete' | 'explain'; readonly text: string; readonly offset: number };

/** The answer to each kind of question. */
export interface Answers {
  readonly check: readonly Diagnostic[];
  readonly complete: Completions | null;
  readonly explain: Hover | null;
}

export interface Diagnostic {
  /** 1-based; null if the mistake is not in the text, but in a seed or an override. */
  readonly line: number | null;
  readonly column: number | null;
  readonly text: string;
  readonly hint: string | null;
}

export type Systems = ReadonlyMap<string, System>;

export function assist(question: Question, systems: Systems): Answers[Question['kind']] {
  switch (question.kind) {
    case 'check':
      // Soon the user types, and needs the schema. It takes a moment to build.
      setTimeout(getSchema, 0, systems);
      return diagnose(question.run, systems);
    case 'complete':
      return completionsAt(question.text, question.offset, getSchema(systems));
    case 'explain':
      return hoverAt(question.text, question.offset, getSchema(systems));
  }
}

function diagnose({ scenario, seed, overrides }: RunData, systems: Systems): readonly Diagnostic[] {
  const options = { file: scenario.file, systems, overrides, ...(seed === null ? {} : { seed }) };
  const loaded = loadScenario(scenario.text, options);
  if (loaded.ok) return [];
  return loaded.problems.map((problem) => {
    const { line, column, hint, file } = problem;
    return {
      line,
      column,
      text: line === null ? `${file}: ${shortProblemText(problem)}` : shortProblemText(problem),
      hint,
    };
  });
}

let schema: Schema | undefined;

function getSchema(systems: Systems): Schema {
  schema ??= scenarioJsonSchema(systems) as Schema;
  return schema;
}
