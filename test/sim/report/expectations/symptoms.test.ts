import { expect, test } from 'vitest';
import { ask, clerksReport, does, script } from '../../../support/systems/clerks.ts';

const [CORRECT, WRONG] = [ask('1s'), ask('2s', '1ms', 'wrong')];
const listSymptoms = (expectations: string, ...entries: string[]) =>
  clerksReport(`expect: [ ${expectations} ]\n${script(...entries)}`).symptoms;

test.each([
  ['asks stale: { at least: 1% }', 'gone'],
  ['asks correct: { at most: 10% }', 'differs'],
  ['asks wrong: { at least: 90% }', 'differs'],
  ['asks pending: 3', 'gone'],
  ['doors: 2', 'differs'],
  ['asks correct: { at least: 99% }', null],
  ['asks wrong: 0%', null],
  ['age: { at most: 1s }', null],
  ['closed: always', null],
  ['open: always', null],
])(
  'if an expected violation does not occur but half of the results are wrong, the report labels "%s" as %s',
  (expectation, mark) => {
    expect(listSymptoms(`open: violated, ${expectation}`, CORRECT, WRONG)).toEqual(['gone', mark]);
  },
);

test.each(['asks wrong: { at least: 90% }', 'asks correct: 0%'])(
  'a bug that a scenario expects with "%s" is reported as gone if no result is wrong, but not if some are',
  (expectation) => {
    expect(listSymptoms(expectation, CORRECT)).toEqual(['gone']);
    expect(listSymptoms(expectation, CORRECT, WRONG)).toBeUndefined();
  },
);

test('an expected bug is not reported as gone if its violation still occurs, or if no operation succeeds', () => {
  expect(listSymptoms('open: violated, asks wrong: { at least: 1% }', CORRECT, does('3s', 'close'))).toBeUndefined();
  expect(listSymptoms('asks stale: { at least: 1% }', WRONG)).toBeUndefined();
});
