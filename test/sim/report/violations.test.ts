import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Action, Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { commandTo } from '../../../sim/report/violations.ts';
import { loadText } from '../../support/load-text.ts';
import { runs } from '../../support/long.ts';
import { ABOUT, ask, clerksReport, clerksRun, does, script } from '../../support/systems/clerks.ts';

const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

test.each([
  ['never occurs', 'open: violated', [], true],
  ['is repaired, but should last', 'open: violated for good', [does('1s', 'close'), does('2s', 'open')], true],
  ['occurs', 'open: violated', [does('1s', 'close')], undefined],
  [
    'occurs in one of two forms',
    'open: violated, open: violated for good',
    [does('1s', 'close'), does('2s', 'open')],
    undefined,
  ],
  ['is not expected', 'open: always', [], undefined],
])('a violation that %s', (_, expectations, steps, bugAbsent) => {
  expect(clerksReport(`expect: [ ${expectations} ]\n${script(...steps)}`).bugAbsent).toBe(bugAbsent);
});

describe('a violation', () => {
  /** The door is closed from 1s to 2s, from 3s to 5s, from 6s to 7s, and then as given. */
  const doors = (...more: readonly string[]) =>
    script(...['1s', '2s', '3s', '5s', '6s', '7s', ...more].map((at, index) => does(at, index % 2 ? 'open' : 'close')));

  function told(requirements: readonly string[], lines: string) {
    const { violations } = clerksReport(`expect: [ ${requirements.join(', ')} ]\n${lines}`);
    return violations.map(({ timeUs, isFailure, message, states }) => [
      timeUs / 1e6,
      isFailure,
      message,
      states.length,
    ]);
  }

  test.each([
    ['that is the first has its states', ['open: always'], [1, true, 'closed at 1s', 1]],
    ['that is the last has its states', ['open: always from 5s'], [6, true, 'closed at 6s', 1]],
    ['between them has its states', ['open: always from 2s'], [3, true, 'closed at 3s', 1]],
    ['within the first gap has its message', ['open: always from 1500ms'], [1.5, true, 'closed at 1s', 1]],
    ['within the last gap has its message', ['open: always from 6500ms'], [6.5, true, 'closed at 6s', 1]],
    ['is the earliest of several', ['open: always from 5s', 'open: always'], [1, true, 'closed at 1s', 1]],
    ['that was expected is no failure', ['open: violated'], [1, false, 'closed at 1s', 1]],
    [
      'is a failure if any expectation failed',
      ['open: always from 5s', 'open: violated'],
      [1, true, 'closed at 1s', 1],
    ],
  ])('%s', (_, requirements, expected) => {
    expect(told(requirements, doors())).toEqual([expected]);
  });

  test('has the message of its own time', () => {
    expect(told(['open: always from 9s'], doors('8s'))).toEqual([[9, true, 'closed at 8s', 1]]);
    expect(told(['open: always from 4s'], doors('8s'))).toEqual([[4, true, 'closed at 3s', 1]]);
  });

  test('is not told for a property that should never be true, or was never false', () => {
    expect(told(['open: never', 'honest: violated'], doors())).toEqual([]);
  });

  test('has the source of its property, or null', () => {
    const { violations } = clerksReport(`expect: [ open: always, closed: always ]\n${doors()}`);
    expect(violations.map(({ source, command }) => [source, command])).toEqual([
      ['the sign', 'peerscope a.yaml --seed 1 --until 1s'],
      [null, 'peerscope a.yaml --seed 1'],
    ]);
  });
});

describe('the message and the states of a violation', () => {
  // Whole seconds make faults, deadlines and the edges of windows coincide.
  const time = (max: number) => fc.integer({ min: 1, max }).map((seconds) => `${seconds}s`);
  const fault = fc
    .tuple(time(25), fc.integer({ min: 1, max: 4 }), fc.option(time(6)))
    .map(
      ([at, peer, restart]) =>
        `{ at: ${at}, crash: { nodes: peer-${peer}${restart ? `, restart: after ${restart}` : ''} } }`,
    );
  const origin = fc.oneof(time(20), fc.constant('the last fault'));
  const requirement = fc.oneof(
    time(25).map((from) => `always from ${from}`),
    fc
      .tuple(fc.constantFrom('eventually', 'stable'), time(4), origin)
      .map(([kind, us, from]) => `${kind} within ${us} of ${from}`),
    fc.constantFrom('always', 'violated', 'violated for good'),
  );
  const scenario = fc
    .record({
      variant: fc.constantFrom('described', 'hardened'),
      check: fc.constantFrom('event', '700ms'),
      faults: fc.array(fault, { minLength: 2, maxLength: 8 }),
      requirements: fc.uniqueArray(requirement, { minLength: 1, maxLength: 2 }),
    })
    .map(
      ({ variant, check, faults, requirements }) =>
        `{ system: superpeer, variant: ${variant}, nodes: 4, duration: 40s, check: ${check}, config: { superpeers: 1 },
          faults: [${faults}], expect: [${requirements.map((each) => `indexes accurate: ${each}`)}] }`,
    );

  test('are those of a run that stops at its time', async () => {
    let changedLater = 0;
    const property = fc.property(fc.noBias(scenario), (text) => {
      const { plan } = loadText(text);
      const whole = new Simulation(plan, { gauges: false });
      whole.run();
      for (const { property, timeUs, event, message, states } of reportOf(whole, ABOUT).violations) {
        // This run has no monitor. It stops after the violation's event, since an instant may have several.
        const stopped = new Simulation({ ...plan, expect: [] }, { gauges: false });
        stopped.runUntil(timeUs, (event ?? 0) - stopped.events);
        expect(stopped.nowUs === timeUs || stopped.nextEventUs > timeUs, 'no event is left before its time').toBe(true);
        const { check } = plan.system.properties[property];
        const found = check(stopped.world, stopped.judged);
        expect(message).toBe(found?.message);
        expect(states.map(({ address }) => address)).toEqual(found?.processes);
        if (check(whole.world, whole.judged)?.message !== message) changedLater++;
      }
    });
    await fc.assert(property, { numRuns: runs(150) });
    expect(changedLater).toBeGreaterThan(5);
  });
});

describe('the command that explains', () => {
  const LINES = script(ask('1s'), ask('2s', '1ms', 'wrong'), does('3s', 'close'));

  test.each([
    ['a failure first', `expect: [ open: violated, closed: always ]\n${LINES}`, 'peerscope why a.yaml --seed 1 closed'],
    ['then a wrong answer', `expect: [ open: violated ]\n${LINES}`, 'peerscope why a.yaml --seed 1 1'],
    [
      'then what was meant to break',
      `expect: [ open: violated ]\n${script(does('3s', 'close'))}`,
      'peerscope why a.yaml --seed 1 open',
    ],
    [
      'the wrong result that came first, as in the timeline',
      script(ask('1s', '2s', 'wrong'), ask('2s', '1ms', 'wrong')),
      'peerscope why a.yaml --seed 1 1',
    ],
    ['nothing if all is well', script(ask('1s'), ask('1s', '1m')), null],
  ])('%s', (_, lines, command) => {
    expect(clerksReport(lines).why).toBe(command);
  });

  test('begins as the program was started, and is missing after a change by hand', () => {
    const simulation = clerksRun(LINES, '5s');
    expect(reportOf(simulation, { ...ABOUT, program: './sim' }).why).toBe('./sim why a.yaml --seed 1 1');
    simulation.inject(CRASH, 'by hand');
    expect(reportOf(simulation, ABOUT).why).toBeNull();
  });

  test('has an exact time, and quotes for the shell', () => {
    expect(commandTo(1_000_001, { file: "it's.yaml", seed: 'a b', overrides: ['x=1'], systemsOption: 'a$b' })).toBe(
      `peerscope "it's.yaml" --seed "a b" --set x=1 --systems 'a$b' --until 1.000001s`,
    );
  });
});

test('of several properties that were meant to break, the first is explained', () => {
  const doors = script(does('1s', 'close'), does('2s', 'open'));
  expect(clerksReport(`expect: [ closed: violated, open: violated ]\n${doors}`).why).toBe(
    'peerscope why a.yaml --seed 1 closed',
  );
});

test('the first operation of a run can be the wrong answer that is explained', () => {
  expect(clerksReport(script(ask('1s', '1ms', 'wrong'))).why).toBe('peerscope why a.yaml --seed 1 0');
});

test('a command stops at the first microsecond, but not at the start', () => {
  const origin = { file: 'a', seed: '1', overrides: [] };
  expect([0, 1].map((us) => commandTo(us, origin))).toEqual([
    'peerscope a --seed 1',
    'peerscope a --seed 1 --until 1us',
  ]);
});
