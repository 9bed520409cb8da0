import { describe, expect, test } from 'vitest';
import { loadScenario } from '../../../../sim/scenario/load.ts';
import { systems } from '../../../support/systems/echo-system.ts';
import { problemsOfLines } from '../load-lines.ts';

const load = (lines: string) => loadScenario(`system: echo\nduration: 10m\n${lines}`, { file: 'a', systems });

function wrongIn(lines: string): readonly string[] {
  const loaded = load(lines);
  return loaded.ok ? [] : loaded.problems.map(({ path }) => path);
}

test.each(['pause: 1', 'isolate: 1', 'heal: all', 'restart: 1', 'join: 1', 'crashHost: 1'])(
  'a fault without a length ends when it begins: %s',
  (fault) => {
    const within = (time: string) =>
      wrongIn(`faults: { at: 8m, ${fault} }\nexpect: { all are heard: stable within ${time} of the last fault }`);
    expect([within('2m'), within('2m1us')]).toEqual([[], ['expect.all are heard']]);
  },
);

describe('a deadline after the last fault', () => {
  const within = (time: string) => `expect: { all are heard: stable within ${time} of the last fault }`;

  test('may count from the faults of a hunt', () => {
    expect(problemsOfLines(`hunt: { faults: [ crash: any ] }\n${within('10m')}`)).toBe('ok');
    expect(problemsOfLines(`hunt: { faults: [ crash: any ] }\n${within('10m1us')}`)).toMatch(
      /a deadline no later than the end/,
    );
  });

  test.each(['{ faults: [] }', '{ loss: 1% }'])('has nothing to count from with hunt: %s', (hunt) => {
    expect(problemsOfLines(`hunt: ${hunt}\n${within('1m')}`)).toMatch(
      /because the scenario has no faults and no churn/,
    );
  });

  test('counts from the end of the last fault that a rate can begin', () => {
    const faults = 'faults: { rate: 1/m, until: 8m, pause: { nodes: 1, for: 1m } }\n';
    expect(problemsOfLines(faults + within('1m'))).toBe('ok');
    expect(problemsOfLines(faults + within('61s'))).toMatch(/this one is 10m1s/);
  });
});

test.each([
  'always from 0.5us',
  'always until 0.5us',
  'eventually by 0.5us',
  'stable within 0.5us of the start',
  'stable within 1s of 0.5us',
])('a requirement has whole microseconds: %s', (text) => {
  expect(problemsOfLines(`expect: { all are heard: ${text} }`)).toMatch(
    `found "${text}", expected always, never, sometimes`,
  );
});
