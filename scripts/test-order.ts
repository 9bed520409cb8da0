/**
 * Starts the long test files before the short ones, so that no worker is left alone with a slow file at
 * the end. Vitest knows the durations only after a first run, and CI always has a fresh clone.
 */
import { BaseSequencer, type TestSpecification } from 'vitest/node';

const isShort = ({ moduleId }: TestSpecification) => !/\.(long|full)\.test\./.test(moduleId);

export default class LongFirstSequencer extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    return (await super.sort(files)).toSorted((a, b) => Number(isShort(a)) - Number(isShort(b)));
  }
}
