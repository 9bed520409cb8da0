/** A test never passes on a check that gave up, or that checked nothing. */
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { type FuzzOptions, fuzz, simulate } from '../../../lib/test.ts';
import type { System } from '../../../sim/index.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { copies } from '../../support/systems/copies.ts';
import { countersWith, GAVE_UP, TWO_REQUESTS } from '../../support/systems/counters.ts';

const filePath = join(temporaryFolder(), 'some.test.ts');
const ALWAYS = `${TWO_REQUESTS}expect: { fine: always }`;
const holding = countersWith(() => null);
const givingUp = countersWith(() => GAVE_UP);

function fuzzed(system: System, options: FuzzOptions): Promise<void> {
  return new Promise((resolve) => {
    const defaults = { nodes: 2, duration: '5s', runs: 3, operations: { next: '2/s' } };
    fuzz('a test', system, { ...defaults, ...options, test: (_name, _options, body) => resolve(body({ filePath })) });
  });
}

describe('fuzz', () => {
  test('passes if its property held', () => fuzzed(holding, { always: ['fine'] }));

  test('passes with default expectations, even without operations', () =>
    fuzzed(
      countersWith(() => null, { aboutAnswers: true }),
      { operations: {} },
    ));

  test.each([
    ['a check gave up', givingUp, { always: ['fine'] }, 'too much to do\n.*shorter "duration"'],
    ['it had no time for a run', holding, { always: ['fine'], seconds: 0 }, 'no run was completed'],
    [
      'no run had a fault to count from',
      holding,
      { eventually: ['fine'], faults: [{ restart: 'any' }], within: '1s' },
      'no run decided.*\n.*under "faults"',
    ],
    [
      'the property has nothing to check, whatever words it uses for that',
      countersWith(() => null, { whyUntested: () => 'no operation has a time limit' }),
      { always: ['fine'] },
      '\nChange "config"',
    ],
    [
      'the property is about results, and there are none',
      countersWith(() => null, { aboutAnswers: true }),
      { always: ['fine'], operations: {} },
      'no operation had a result. Add',
    ],
    [
      'one kind of fault was impossible in each run',
      { ...holding, membership: { ...holding.membership, join: () => null } },
      { always: ['fine'], faults: ['pause', 'join'], duration: '20s', runs: 8 },
      'what "join" does.*Change the entry',
    ],
    [
      'a misspelt field is read in only some runs',
      countersWith((world) => world.seed !== '2' || !world.process(0).state.cuont),
      { always: ['fine'] },
      'state.cuont',
    ],
    ['no run had an operation', holding, { always: ['progress'], operations: {} }, '\n.*under "operations"'],
  ])('is undecided, and names the remedy, if %s', async (_, system, options, reason) => {
    // A fault without effect also gets a warning.
    vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    await expect(fuzzed(system, options)).rejects.toThrow(new RegExp(`undecided: .*${reason}`));
  });
});

describe('a single run', () => {
  test('does not look like a pass before it has run', () => {
    expect(simulate(holding, ALWAYS).failures).toEqual([expect.stringContaining('call finish()')]);
  });

  test('lists an undecided expectation among its failures, before and at its end', () => {
    const run = simulate(givingUp, ALWAYS);
    expect(run.runUntil('5s').failures).toEqual([expect.stringMatching(/^fine: always: undecided: .*finish\(\)/)]);
    expect(run.finish().failures).toEqual([expect.stringMatching(/^fine: always: undecided: /)]);
  });

  test('lists a deadline that a later fault could still move, but not what holds so far', () => {
    const scenario = `${TWO_REQUESTS}faults: { at: 3s, crash: 1 }\nexpect: { fine: stable within 2s of the last fault }`;
    const needsAll = countersWith((world) => world.alive(1));
    expect(simulate(needsAll, scenario).runUntil('8s').failures).toEqual([expect.stringContaining('due by 5s')]);
    expect(simulate(holding, scenario).runUntil('8s').failures).toEqual([]);
  });

  test('has no verdict at time 0, unless the test asks for that time', () => {
    expect(simulate(holding, TWO_REQUESTS).violation('fine')).toMatch(/^undecided: .*finish\(\)/);
    expect(simulate(holding, TWO_REQUESTS).runUntil(0).violation('fine')).toBeNull();
  });

  test('tells a check that gave up from a violation, and uses the complete check', () => {
    const lazy = countersWith(() => null, { checkFully: () => GAVE_UP });
    expect(simulate(lazy, TWO_REQUESTS).violation('fine')).toBe('undecided: too much to do');
  });
});

test.each([
  ['fuzz', (system: System) => fuzzed(system, { always: ['fine'] }).catch(String)],
  ['failures', (system: System) => simulate(system, ALWAYS).finish().failures.join()],
  ['failures before the end', (system: System) => simulate(system, ALWAYS).runUntil('5s').failures.join()],
  ['violation', (system: System) => simulate(system, TWO_REQUESTS).finish().violation('fine')],
])('a misspelt field is undecided in %s', async (_, use) => {
  expect(await use(countersWith((world) => !world.process(0).state.cuont))).toMatch(/undecided: .*state\.cuont/);
});

test.each([
  [/wrong results/, { operations: { echo: { rate: '2/s', reply: 'wrong' } } }],
  [/never changed.*restart/, { faults: [{ restart: 'any' }] }],
])('fuzz passes, and warns: %s', async (text, options) => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await fuzzed({ ...copies }, { operations: {}, always: ['converged'], ...options });
  expect(warn.mock.calls.join()).toMatch(text);
});
