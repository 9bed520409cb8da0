/** Results of studies whose runs have given numbers. */
import { Results } from '../../../extensions/study/results.ts';
import type { RunResult } from '../../../extensions/study/run.ts';
import { studyWith } from './studies.ts';

export type Numbers = Pick<RunResult, 'values' | 'unended' | 'broke'>;
/** @param set the edits of the cell. */
export type NumbersOf = (set: string, seed: number) => Numbers;

export function resultsOf(text: string, numbersOf: NumbersOf): Results {
  const results = new Results(studyWith(text));
  for (const task of results.missing()) {
    const numbers = numbersOf(task.set.join(), Number(task.seed));
    results.add({ ...task, events: 1, fingerprint: numbers.broke === undefined ? '' : 'broken', ...numbers });
  }
  return results;
}
