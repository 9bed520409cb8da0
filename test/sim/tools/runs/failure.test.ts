/** When two failures are one. */
import { describe, expect, test } from 'vitest';
import { type Plan, SECOND, Simulation } from '../../../../sim/index.ts';
import { engineBugFailure, type NameSource, normalizeMessage } from '../../../../sim/tools/runs/failure.ts';
import { planFromRaw, runPlan } from '../../../../sim/tools/runs/run.ts';
import { plainOf } from '../../../support/cli/commands.ts';
import { loadText, SYSTEMS } from '../../../support/load-text.ts';

const names: NameSource = {
  world: {
    named: (name) => (/^(n\d+|node-\d+|agent\d|49|X|josé|小明)$/.test(name) ? ({ role: 'peer' } as never) : undefined),
  },
  history: [{ operation: { kind: 'publish', area: 'sport', text: 'a b' } as never }],
};

describe('the kind of a failure is its message without', () => {
  test.each([
    ['names', 'n3 trusts n12, which is dead', 'peer trusts peer, which is dead'],
    ['short names', 'X trusts n12, which is dead', 'peer trusts peer, which is dead'],
    ['names in other alphabets', 'josé trusts 小明, which is dead', 'peer trusts peer, which is dead'],
    ['how many there are', 'registered nowhere: node-1, node-2, node-3', 'registered nowhere: peer'],
    ['how many there are, in words', 'registered nowhere: node-1, node-2 and 3 more', 'registered nowhere: peer'],
    [
      'numbers',
      'version 4 of n2, which was made more than 2m25s ago',
      'version # of peer, which was made more than # ago',
    ],
    ['numbers with commas', '1,234 wrong', '# wrong'],
    [
      'what clients have named',
      'sport, which agent1 served, was assigned to agent2',
      '*, which peer served, was assigned to peer',
    ],
    [
      'words with digits',
      'http://host-6:8000/files/file-12.txt never had file-24.txt',
      'http://*:#/files/* never had *',
    ],
    [
      'what is behind the first line',
      'no order explains 1 of 41 operations:\n  a\n  b',
      'no order explains # of # operations:',
    ],
    ['remarks', 'published twice (2 such cases, this is the last)', 'published twice'],
    ['names that are numbers', '2 separate rings, through 49, 7 (3)', '# separate rings, through peer, #'],
    ['the length of a list of numbers', 'as #3, #4, #9', 'as #'],
  ])('%s', (_, message, kind) => {
    expect(normalizeMessage(message, names)).toBe(kind);
  });

  test('does not count the items of a list, even if each has several words', () => {
    expect(normalizeMessage('n1 lacks old key 3, old key 7 and old key 9', names)).toBe('peer lacks old key #');
  });

  test('but keeps what distinguishes two kinds', () => {
    expect(normalizeMessage('n3 has n4, which is dead', names)).not.toBe(
      normalizeMessage('n3 has n4, which is not registered', names),
    );
    expect(normalizeMessage('n3 lacks n4', names)).not.toBe(normalizeMessage('n3 lacks itself', names));
  });
});

const planWith = (keys: string): Plan => loadText(`{ system: greeters, duration: 40s, nodes: 2, ${keys} }`).plan;

test('an error of the engine is the same failure at any place of a run', () => {
  const run = new Simulation(planWith('seed: 1'));
  run.runUntil(SECOND);
  expect(engineBugFailure(new Error('greeter-1 has 3 ends (event 4, at 5 us, seed 6\n7)'), run)).toEqual({
    key: 'no defect: greeter has # ends',
    property: 'no defect',
    message: 'greeter-1 has 3 ends',
    text: 'nothing throws',
    ...{ us: SECOND, event: 4, sinceUs: SECOND, kind: 'safety' },
  });
});

describe('the kind of a message', () => {
  test.each([
    ['after 1.5s and 20ms', 'after #'],
    ['keys 1 2 3 are lost', 'keys # are lost'],
    ['a → a → a; a', 'a'],
    ['x1, x2, and x3 wait', '* wait'],
    ['x1 x2, x3 x4', '*'],
    ['it (one) is (two) late', 'it is late'],
    ['7 waits', '# waits'],
  ])('"%s" is "%s"', (message, kind) => {
    expect(normalizeMessage(message, null)).toBe(kind);
  });

  test('has no names from the first 2,000 operations', () => {
    const history = Array.from({ length: 2_001 }, (_, index) => ({
      operation: { kind: 'read', area: { 0: 'first', 1999: 'last', 2000: 'late' }[index] ?? '' },
    }));
    const names: NameSource = { world: { named: () => undefined }, history };
    expect(normalizeMessage('read first or last or late', names)).toBe('read * or * or late');
  });
});

const scenarioOf = (keys: string) => plainOf(`{ system: greeters, duration: 10s, nodes: 2, ${keys} }`);

test('an exception is known by its message and by the one place that threw it', () => {
  const plan = planFromRaw(scenarioOf('seed: 1'), SYSTEMS);
  const { greeter } = plan.system.roles;
  function inner(): never {
    throw new Error('greeter-1 has 3 ends');
  }
  function outer(): never {
    return inner();
  }
  const roles = { greeter: { ...greeter, machine: { ...greeter.machine, handle: outer } } };
  const throwing: Plan = { ...plan, system: { ...plan.system, roles } };
  const run = new Simulation(throwing);
  run.runUntil(SECOND);
  const stack = run.contractViolation?.stack ?? [];
  expect(stack.slice(0, 2)).toEqual([expect.stringContaining('inner'), expect.stringContaining('outer')]);
  expect(runPlan(throwing, {}).failures.map(({ key }) => key)).toEqual([
    `no exception: greeter threw on timer: greeter has # ends at ${stack[0]}`,
  ]);
});

test('a long message without spaces has a kind too', () => {
  // In quadratic time, this would take longer than a test may.
  const json = JSON.stringify(Array.from({ length: 30_000 }, (_, id) => ({ successor: id })));
  expect(normalizeMessage(`n1, n2 have ${json}`, names)).toBe(`peer have ${json.replace(/\d+/g, '#')}`);
});
