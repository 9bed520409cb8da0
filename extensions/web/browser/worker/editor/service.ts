/** The requests of the scenario editor. The worker has the loader and the schema. */

import type { RunData } from '../../../../../player/recording/run-data.ts';
import { shortProblemText } from '../../../../../sim/scenario/errors/problem.ts';
import { scenarioJsonSchema } from '../../../../../sim/scenario/language/json-schema.ts';
import { loadScenario } from '../../../../../sim/scenario/load.ts';
import type { WorkerState } from '../state.ts';
import { type Completions, completionsAt, type Hover, hoverAt } from './complete.ts';
import type { Schema } from './schema.ts';

export interface Diagnostic {
  /** 1-based; null if the error is not in the text, but in a seed or an override. */
  readonly line: number | null;
  readonly column: number | null;
  readonly text: string;
  readonly hint: string | null;
}

interface TextPosition {
  readonly text: string;
  readonly offset: number;
}

export function diagnose({ run }: { readonly run: RunData }, state: WorkerState): readonly Diagnostic[] {
  const { scenario, seed, overrides } = run;
  const options = { file: scenario.file, systems: state.systems, overrides, ...(seed === null ? {} : { seed }) };
  const loaded = loadScenario(scenario.text, { ...options, byHand: true });
  if (loaded.ok) return [];
  return loaded.problems.map((problem) => {
    const { line, column, file, notes = [] } = problem;
    const hint = [problem.hint ?? [], notes].flat().join('\n') || null;
    const text = shortProblemText(problem);
    return { line, column, text: line === null ? `${file}: ${text}` : text, hint };
  });
}

export interface TraitSwitch {
  readonly name: string;
  /** By the scenario's text, without the overrides of traits. */
  readonly isOn: boolean;
}

/** The traits of the scenario's system that are on or off. */
export function listTraits({ run }: { readonly run: RunData }, { systems }: WorkerState): readonly TraitSwitch[] {
  const overrides = run.overrides.filter((edit) => !edit.startsWith('traits.'));
  const loaded = loadScenario(run.scenario.text, { file: run.scenario.file, systems, overrides });
  const traits = Object.entries((loaded.ok && loaded.plan.configInputs?.traits) || {});
  return traits.flatMap(([name, isOn]) => (typeof isOn === 'boolean' ? { name, isOn } : []));
}

export function complete({ text, offset }: TextPosition, state: WorkerState): Completions | null {
  return completionsAt(text, offset, getSchema(state));
}

export function hover({ text, offset }: TextPosition, state: WorkerState): Hover | null {
  return hoverAt(text, offset, getSchema(state));
}

function getSchema(state: WorkerState): Schema {
  state.schema ??= scenarioJsonSchema(state.systems) as Schema;
  return state.schema;
}
