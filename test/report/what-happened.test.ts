/** What a report tells of a run: its answers, faults, violations and breakdown, and whether it tested anything. */
import { describe, expect, test } from 'vitest';
import { type Action, Simulation } from '../../sim/index.ts';
import { defineMachine, type System } from '../../sim/protocol.ts';
import { faultsReport } from '../../sim/report/faults.ts';
import { reportOf } from '../../sim/report/report.ts';
import { buildTranscript, type TranscriptChoice } from '../../sim/report/transcript.ts';
import { commandTo } from '../../sim/report/violations.ts';
import { ask, clerks, clerksPlan, clerksRun, does, script } from '../support/systems/clerks.ts';

const ABOUT = { title: 'A test', file: 'a.yaml', overrides: [] };
const report = (lines: string, until?: string) => reportOf(clerksRun(lines, until), ABOUT);
const CRASH: Action = { kind: 'crash', who: [{ kind: 'name', name: '1' }], restartAfterUs: null, guard: false };

describe('the transcript', () => {
  /** Each line in a few words, then the number of questions that are left out. */
  function told(lines: string, answers: TranscriptChoice['answers'] = 'some', only: readonly string[] = []) {
    const transcript = buildTranscript(clerksRun(lines), { answers, only });
    const texts = transcript.lines.map((line) =>
      line.kind === 'answer'
        ? `${Math.floor(line.startUs / 1e6)}s ${line.verdict}`
        : `${line.kind}: ${line.what}${line.nothingBecause === null ? '' : `, but ${line.nothingBecause}`}`,
    );
    return [...texts, transcript.leftOut];
  }
  /** Questions that are not from the script, all in one second. */
  const load = (second: number, count: number, takes: string, verdict = 'correct') =>
    `  - ask: { by: 0, every: 10ms, from: ${second}s, count: ${count}, takes: ${takes}, verdict: ${verdict} }\n`;

  test('has all answers of a run with 20 questions, and examples of one with 21', () => {
    expect(told(`workload:\n${load(1, 20, '1ms')}`)).toEqual([...new Array(20).fill('1s correct'), 0]);
    expect(told(`workload:\n${load(1, 20, '1ms')}${load(2, 1, '1m')}`)).toEqual(['1s correct', 20]);
  });

  test('has the slowest good answer among the first 20, and the first of equal ones', () => {
    const loads = [load(1, 18, '1ms'), load(2, 1, '2ms'), load(3, 1, '2ms'), load(4, 1, '9ms')];
    expect(told(`workload:\n${loads.join('')}`)).toEqual(['2s correct', 20]);
    expect(told(`workload:\n${load(1, 19, '1ms')}${load(2, 1, '2ms')}${load(3, 1, '1ms')}`)).toEqual([
      '2s correct',
      20,
    ]);
  });

  test('has the first answer with each bad verdict, and all of the script, but no aborted example', () => {
    const loads = [load(1, 20, '1ms'), load(2, 1, '1ms', 'wrong'), load(3, 1, '9ms', 'wrong'), load(4, 1, '1m')];
    const lines = `workload:\n${loads.join('')}faults: { at: 6s, crash: 0 }\n${script(ask('0s', '9ms'))}`;
    expect(told(lines)).toEqual(['0s correct', '1s correct', '2s wrong', 'action: crash 0', 21]);
  });

  const MIXED = script(
    '{ at: 4s, crash: 1 }',
    ask('1s', '1ms', 'wrong'),
    ask('2s', '1m', 'fair', 1),
    does('3s', 'shout'),
    ask('5s', '1ms', 'fair', 1),
    '{ after-event: 3, pause: { nodes: 0, for: 1ms } }',
    '{ at: 6s, crash: 1 }',
  );

  test('has steps, faults, and questions that were not asked, in the order of time', () => {
    expect(told(MIXED, 'all')).toEqual([
      '1s wrong',
      '2s aborted',
      'step: shout at 0',
      'action: crash 1',
      'action: ask (takes 1000, verdict fair) at 1, but clerk-1 was not running',
      'action: crash 1, but clerk-1 was not running',
      0,
    ]);
  });

  test('has only answers if it is about wrong ones, or about some processes', () => {
    expect(told(MIXED, 'wrong')).toEqual(['1s wrong', 1]);
    expect(told(MIXED, 'all', ['clerk-1'])).toEqual(['2s aborted', 1]);
    expect(told(MIXED, 'none')).toEqual([2]);
  });

  test('gives no reason for an action that changed one of two processes', () => {
    expect(told(script('{ at: 1s, crash: 1 }', '{ at: 2s, crash: [0, 1] }'))).toEqual([
      'action: crash 1',
      'action: crash 0, 1',
      0,
    ]);
  });

  test('has no action that has not happened yet', () => {
    expect(report('faults: { at: 4s, crash: 1 }', '3s').transcript.lines).toEqual([]);
  });
});

describe('a fault that changed nothing', () => {
  const FAULTS = `faults:
  - { at: 2s, crash: 0 }
  - { at: 2s, crash: 1 }
  - { at: 3s, crash: 1 }
  - { after-event: 999, crash: 1 }
  - { rate: 0, crash: 1 }
  - { rate: 1/1000h, crash: 1 }
`;

  test('has its reason, also if the run stops between two events of one instant', () => {
    const simulation = clerksRun(FAULTS, '1999ms');
    simulation.step();
    simulation.inject(CRASH, 'by hand');
    expect(faultsReport(simulation).map(({ line, nothingBecause }) => [line, nothingBecause])).toEqual([
      [4, null],
      [5, 'it did not happen'],
      [6, 'it was due at 3s, after the end'],
      [7, 'the run ended before event 999'],
      [8, 'with a rate of 0/s, it never happened in this run'],
      [9, 'with a rate of 2.778e-7/s, it never happened in this run'],
      [null, null],
    ]);
  });

  test('is random only if it has a rate', () => {
    const simulation = clerksRun(FAULTS, '1s');
    simulation.inject(CRASH, 'by hand');
    expect(faultsReport(simulation).map(({ isRandom }) => isRandom)).toEqual([
      ...[false, false, false, false],
      ...[true, true],
      false,
    ]);
  });
});

describe('an expectation could not have failed', () => {
  const ANYWAY = 'every possible value is within the bounds';
  const START = 'nothing that matters for it changed after the start';
  const FLICKER = script(does('2s', 'close'), does('3s', 'open'));
  const ASKED = script(ask('1s'));

  test.each([
    ['asks correct: { at least: 0% }', ASKED, ANYWAY],
    ['asks correct: { at least: 1% }', ASKED, null],
    ['asks correct: { between: [0%, 100%] }', ASKED, ANYWAY],
    ['asks correct: { at most: 100% }', ASKED, ANYWAY],
    ['asks wrong: { at most: 99% }', ASKED, null],
    ['asks: { at least: 0 }', ASKED, ANYWAY],
    ['asks: { at most: 1000 }', ASKED, null],
    ['doors: { at least: 0 }', '', null],
    ['asks correct: { at least: 1% }', '', 'no asks have ended'],
    ['open: always', '', START],
    ['open: eventually by 5s', '', START],
    ['open: stable after 5s', '', START],
    ['closed: never', '', START],
    ['open: sometimes', '', null],
    ['open: never', '', null],
    ['open: stable after 5s', FLICKER, null],
    ['open: always until 1s', script(does('2s', 'close')), null],
    ['open: always from 3s', FLICKER, null],
    ['open: always from 3001ms', FLICKER, 'nothing that matters for it changed after 3.001s'],
    ['honest: always', FLICKER, 'no client got an answer'],
    ['honest: always', script(ask('1s', '1m')), 'no client got an answer'],
    ['honest: always', script(ask('1s'), does('2s', 'close')), null],
    ['honest: always', `measure: { from: 5s }\n${script(ask('1s'), does('2s', 'close'))}`, null],
  ])('%s, %#', (expectation, lines, why) => {
    expect(report(`expect: { ${expectation} }\n${lines}`).expectations[0].couldNotFail).toBe(why);
  });

  test('only if the run has ended', () => {
    expect(report('expect: { open: always }', '9s').expectations[0].couldNotFail).toBeNull();
  });
});

describe('a violation', () => {
  /** The door is closed from 1s to 2s, from 3s to 5s, from 6s to 7s, and then as given. */
  const doors = (...more: readonly string[]) =>
    script(...['1s', '2s', '3s', '5s', '6s', '7s', ...more].map((at, index) => does(at, index % 2 ? 'open' : 'close')));

  function told(requirements: readonly string[], lines: string) {
    const { violations } = report(`expect: [ ${requirements.join(', ')} ]\n${lines}`);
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
    ['between them has only its time', ['open: always from 2s'], [3, true, null, 0]],
    ['within the first gap has its message', ['open: always from 1500ms'], [1.5, true, 'closed at 1s', 0]],
    ['within the last gap has its message', ['open: always from 6500ms'], [6.5, true, 'closed at 6s', 0]],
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

  test('has the last message only if the property has been false since then', () => {
    expect(told(['open: always from 9s'], doors('8s'))).toEqual([[9, true, 'closed at 8s', 0]]);
    expect(told(['open: always from 4s'], doors('8s'))).toEqual([[4, true, null, 0]]);
  });

  test('is not told for a property that should never be true, or was never false', () => {
    expect(told(['open: never', 'honest: violated'], doors())).toEqual([]);
  });

  test('has the source of its property, or null', () => {
    const { violations } = report(`expect: [ open: always, closed: always ]\n${doors()}`);
    expect(violations.map(({ source, command }) => [source, command])).toEqual([
      ['the sign', 'peerscope a.yaml --seed 1 --until 1s'],
      [null, 'peerscope a.yaml --seed 1'],
    ]);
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
    ['nothing if all is well', script(ask('1s'), ask('1s', '1m')), null],
  ])('%s', (_, lines, command) => {
    expect(report(lines).why).toBe(command);
  });

  test('begins as the program was started, and is missing after a change by hand', () => {
    const simulation = clerksRun(LINES, '5s');
    expect(reportOf(simulation, { ...ABOUT, program: './sim' }).why).toBe('./sim why a.yaml --seed 1 1');
    simulation.inject(CRASH, 'by hand');
    expect(reportOf(simulation, ABOUT).why).toBeNull();
  });

  test('has an exact time, and quotes for the shell', () => {
    expect(commandTo(1_000_001, { file: "it's.yaml", seed: 'a b', overrides: ['x=1'], systemsOption: 'a$b' })).toBe(
      "peerscope 'it'\\''s.yaml' --seed 'a b' --set x=1 --systems 'a$b' --until 1.000001s",
    );
  });
});

describe('a breakdown', () => {
  function brokenWith(parts: Partial<System>, lines = '') {
    const simulation = new Simulation({ ...clerksPlan(lines), system: { ...clerks, ...parts } });
    simulation.runUntil(simulation.plan.durationUs);
    return reportOf(simulation, { ...ABOUT, cutShort: 'interrupted' });
  }
  const fail = () => {
    throw new Error('a defect');
  };
  const FAINT = script(does('2s', 'faint'));

  test('fails the run, and names the process and its input', () => {
    expect(brokenWith({}, FAINT)).toMatchObject({
      result: 'failed',
      run: { ending: 'broken' },
      values: [],
      breakdown: { process: 'clerk-0', input: 'a client asks clerk-0: faint', timeUs: 2_000_000 },
    });
  });

  test('has the kind of the input if the system cannot describe it', () => {
    expect(brokenWith({ describe: { operation: fail } }, FAINT).breakdown?.input).toBe('operation');
  });

  test('at the start of a process has no input', () => {
    const roles = { clerk: { description: '', machine: defineMachine({ start: fail }) } };
    expect(brokenWith({ roles }).breakdown).toMatchObject({ input: null, command: 'peerscope a.yaml --seed 1' });
  });

  test('outside of a machine has no process', () => {
    const judge = { ...clerks.judge, verdict: fail };
    expect(brokenWith({ judge }, script(ask('1s'))).breakdown).toMatchObject({ process: null, input: null });
  });
});
