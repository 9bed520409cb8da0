import { BEATS, GREETINGS, QUIET } from '../open.ts';

export const listTexts = ({ summary }) => summary.map(({ text }) => text);

export const RESTART = `${QUIET}faults: [{ at: 5s, restart: greeter-1 }]\n`;

export const UP = 'expect: [all are up: sometimes]\n';

/** Each has the scenario, the second and the victim of a crash, and the sentences that the scenario's text implies. */
export const CASES: readonly (readonly [string, string, number, string, readonly string[]])[] = [
  [
    'a verdict that changes',
    `${GREETINGS}expect: [greetings in vain: { at most: 30% }, greetings correct: { at least: 60% }]\n`,
    1.5,
    'greeter-2',
    ['Only branch 1 fails "greetings in vain: at most 30%" and 1 more.'],
  ],
  [
    'a failure of both runs',
    `${GREETINGS}expect: [all are up: always]\n`,
    7,
    'greeter-1',
    ['Both runs fail "all are up: always".', 'In branch 1, crash greeter-1: not repaired.'],
  ],
  [
    'a repair',
    RESTART + UP,
    2,
    'greeter-1',
    ['Both runs meet all expectations.', 'In branch 1, crash greeter-1: repaired after 3s.'],
  ],
  [
    "a repair that the scenario's own fault delays",
    `${QUIET}faults: [{ at: 3s, crash: greeter-2 }, { at: 5s, restart: greeter-1 }, { at: 6s, restart: greeter-2 }]\n${UP}`,
    2,
    'greeter-1',
    ['In branch 1, crash greeter-1 + crash greeter-2: repaired after 4s.'],
  ],
  [
    "a fault during the repair of the scenario's own",
    `${QUIET}faults: [{ at: 1s, crash: greeter-2 }, { at: 3s, restart: greeter-2 }, { at: 5s, restart: greeter-1 }]\n`,
    2,
    'greeter-1',
    [
      'In branch 1, crash greeter-2 + crash greeter-1: repaired after 4s.',
      'In the trunk, crash greeter-2: repaired after 2s.',
    ],
  ],
  [
    'two broken runs',
    `${QUIET}faults: [{ at: 1s, crash: greeter-2 }]\n`,
    2,
    'greeter-1',
    ['In branch 1, crash greeter-2 + crash greeter-1: not repaired.', 'In the trunk, crash greeter-2: not repaired.'],
  ],
  [
    'a metric',
    `${GREETINGS}measure: { metrics: [round trip] }\n`,
    1.5,
    'greeter-2',
    ['The metric "round trip, mean" is 60ms in branch 1, and 70ms in the trunk.'],
  ],
  ['no effect', QUIET, 1, 'greeter-2', ['No metric differs.']],
  [
    'chance',
    BEATS.replace('1000s', '5s').replace('20ms', '20ms, loss: 10%'),
    2.5,
    'greeter-1',
    ['Some differences may be due to chance (random network).'],
  ],
];
