import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { search } from '../../../../lib/index.ts';
import { simulate } from '../../../../lib/test.ts';
import { findWarnings } from '../../../../sim/report/warnings/table.ts';
import { copies } from '../../../support/systems/copies.ts';

function createScenario(wrong: number, all: number, bound: string) {
  const echo = (reply: string, count: number) => ({ echo: { every: '100ms', count, reply } });
  const expected = { [`${copies.operations.echo.plural} wrong`]: parse(bound) };
  return { nodes: 1, workload: [echo('wrong', wrong), echo('correct', all - wrong)], expect: [expected] };
}

test.each([
  [5, 100, '{ at most: 5 }', 'passed'],
  [5, 10, '{ at most: 5 }', 'undecided'],
  [6, 200, '{ at most: 5 }', 'undecided'],
  [6, 10, '{ at most: 5 }', 'failed'],
  [6, 10, '{ between: [0, 5] }', 'failed'],
  [6, 10, '{ at most: 5, until: 30s }', 'failed'],
  [5, 10, '{ count: { at most: 5 } }', 'passed'],
  [6, 200, '{ count: { at most: 5 } }', 'failed'],
])(
  'with %i wrong results of %i, the expectation %s on wrong results is %s, and fuzzing agrees',
  async (wrong, all, bound, result) => {
    const scenario = createScenario(wrong, all, bound);
    expect(simulate(copies, scenario).finish().report.expectations).toMatchObject([{ result, couldNotFail: null }]);
    expect((await search(copies, scenario, { runs: 1 })).result === 'failed').toBe(result === 'failed');
  },
);

test.each([
  ['{ at most: 5 }', ['failed', 'passed']],
  ['{ at least: 20 }', ['passed', 'failed']],
])(
  'the warning that the bound %s is ambiguous suggests valid spellings for a percentage and for a count',
  (bound, results) => {
    const run = (text: string) => simulate(copies, createScenario(3, 10, text)).finish();
    const [{ remedy }] = findWarnings(run(bound).simulation, 'report');
    expect(remedy.match(/\{.+?\}(?= for)/g).map((text) => run(text).report.result)).toEqual(results);
  },
);
