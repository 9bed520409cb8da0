import { describe, expect, test } from 'vitest';
import { ask, clerksReport, does, script } from '../../../support/systems/clerks.ts';

describe('an expectation could not have failed', () => {
  const ANYWAY = 'every possible value is within the bounds';
  const START = 'nothing that it depends on changed after the start';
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
    ['open: always from 3001ms', FLICKER, 'nothing that it depends on changed after 3.001s'],
    ['honest: always', script(ask('1s'), does('2s', 'close')), null],
    ['honest: always', `measure: { from: 5s }\n${script(ask('1s'), does('2s', 'close'))}`, null],
  ])('%s, %#', (expectation, lines, why) => {
    expect(clerksReport(`expect: { ${expectation} }\n${lines}`).expectations[0].couldNotFail).toBe(why);
  });

  test('only if the run has ended', () => {
    expect(clerksReport('expect: { open: always }', '9s').expectations[0].couldNotFail).toBeNull();
  });
});

test.each([
  ['open: always from 1us', '', 'nothing that it depends on changed after 1us'],
  ['open: stable after 5s', script(does('0s', 'close'), does('0s', 'open')), null],
  ['asks: { at least: 0.5 }', script(ask('1s')), null],
])('whether "%s" could have failed', (expectation, lines, why) => {
  expect(clerksReport(`expect: { ${expectation} }\n${lines}`).expectations).toMatchObject([
    { result: 'passed', couldNotFail: why },
  ]);
});
