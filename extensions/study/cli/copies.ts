/** The copies of a study and of its scenarios in the folder of its results. */
import { parse, stringify } from 'yaml';
import { orNull } from '../../../loader/process/errors.ts';
import { childOf, toOrderedValue } from '../../../sim/scenario/syntax/tree.ts';
import type { LoadedStudy } from './load.ts';

export const STUDY = 'study.yaml';
export const SCENARIO = 'scenario.yaml';

/** The text of each copy, by its name. */
export type Copies = Readonly<Record<string, string>>;

/** The copy of a study's scenario: `scenario.yaml`, `scenario-2.yaml`, … */
export function scenarioFile(index: number): string {
  return index === 0 ? SCENARIO : `scenario-${index + 1}.yaml`;
}

export function createCopies({ root, sources }: LoadedStudy): Copies {
  const entries = sources.map(({ label, set }, index) => [label, { file: scenarioFile(index), set }] as const);
  const scenario = childOf(root, 'scenario')?.kind === 'scalar' ? SCENARIO : new Map(entries);
  const texts = Object.fromEntries(sources.map(({ text }, index) => [scenarioFile(index), text]));
  return { [STUDY]: stringify((toOrderedValue(root) as Map<string, unknown>).set('scenario', scenario)), ...texts };
}

/** A YAML text without its comments and its layout; null if it is invalid. */
export function normalizeYaml(text: string): string | null {
  return orNull(() => stringify(parse(text, { logLevel: 'error' })));
}
