/** A check that gave up or saw nothing does not pass, and a result names the bound that limits it. */
import { describe, expect, test } from 'vitest';
import { Simulation, type System } from '../../../../sim/index.ts';
import { reportOf } from '../../../../sim/report/report.ts';
import { loadText } from '../../../support/load-text.ts';
import { counters, countersWith, GAVE_UP, TWO_REQUESTS } from '../../../support/systems/counters.ts';

function report(system: System, lines: string, keepFirst = Infinity) {
  const { plan } = loadText(TWO_REQUESTS + lines, { systems: new Map([['counters', system]]) });
  const simulation = new Simulation(plan, { keepFirst });
  simulation.run();
  return reportOf(simulation, { title: '', file: 'a.yaml', overrides: [] });
}

const holding = countersWith(() => null);

describe('periodic checks', () => {
  test('are named with their period, and checks after each event are not', () => {
    const [periodic] = report(holding, 'check: 4s\nexpect: { fine: always }').expectations;
    expect(periodic).toMatchObject({ result: 'passed', limitedBy: 'checked only every 4s' });
    expect(report(holding, 'expect: { fine: always }').expectations[0]).not.toHaveProperty('limitedBy');
  });

  test.each([
    ['from 1s until 3s', 'undecided'],
    ['from 4001ms until 7999ms', 'undecided'],
    ['from 4s until 5s', 'passed'],
    ['from 5s until 8s', 'passed'],
    ['from 9s', 'passed'],
  ])('every 4s leave "always %s" %s', (window, result) => {
    expect(report(holding, `check: 4s\nexpect: { fine: always ${window} }`).result).toBe(result);
  });
});

describe('the complete check at the end', () => {
  const lazy = (found: unknown) => countersWith(() => null, { checkFully: () => found });

  test.each([
    [null, 'passed'],
    ['it is broken', 'failed'],
    [GAVE_UP, 'undecided'],
  ])('has the last word: %j', (found, result) => {
    expect(report(lazy(found), 'expect: { fine: always }').result).toBe(result);
  });

  test('is named if it comes after the window of an expectation', () => {
    expect(report(lazy(null), 'expect: { fine: always until 5s }').expectations[0].limitedBy).toMatch(/at the end/);
  });
});

test.each(['always', 'never', 'sometimes', 'violated', 'stable by 5s'])(
  'a check that gives up from the start leaves "%s" undecided',
  (requirement) => {
    expect(
      report(
        countersWith(() => GAVE_UP),
        `expect: { fine: ${requirement} }`,
      ).result,
    ).toBe('undecided');
  },
);

test('the time before the first result of a check is no violation', () => {
  const slowStart = countersWith((world) => (world.ended().length === 0 ? GAVE_UP : null));
  expect(report(slowStart, 'expect: { fine: always }').result).toBe('undecided');
});

test('a check that reads the time and gives up only at the end is undecided', () => {
  const late = countersWith(({ nowUs }) => (nowUs < 9_000_000 ? null : GAVE_UP));
  expect(report(late, 'expect: { fine: always }').result).toBe('undecided');
});

test('a convergence time has no value if the check of its property gave up', () => {
  const system = counters({
    properties: { fine: { description: '', check: () => GAVE_UP } },
    metrics: {
      settled: { unit: 'us', description: '', watches: 'fine', summary: (run) => run.holdsSinceUs.fine ?? NaN },
    },
  });
  expect(report(system, 'expect: { settled: { at most: 1s } }').result).toBe('undecided');
});

describe('if a run keeps only some operations', () => {
  test('a property that reads them too late is undecided', () => {
    const late = countersWith((world) => (world.nowUs < 9_000_000 || world.ended().length > 0 ? null : 'none'));
    expect(report(late, 'workload: { next: { rate: 1/s } }\nexpect: { fine: always }', 0).result).toBe('undecided');
  });
});
