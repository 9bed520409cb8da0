import { expect, test } from 'vitest';
import { reportToJson } from '../../../cli/run/print.ts';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { reportText } from '../../../cli/text/report.ts';
import { ask, clerksReport, script } from '../../support/systems/clerks.ts';

const LAYOUT = { palette: paletteFor({ isTerminal: false }, false, {}), width: 200 };
const printRun = (expectations: string, entries = [ask('1s')], until = '10s') =>
  reportText(clerksReport(`expect: [ ${expectations} ]\n${script(...entries)}`, until), LAYOUT);
const lastPart = (text: string) => text.trimEnd().split('\n\n').at(-1);
const [HOLDS, FAILS, UNDECIDED] = ['open: always', 'open: never', 'calls correct: 100%'];

test.each([
  [[], '10s', 'The scenario expects nothing.'],
  [[HOLDS], '10s', 'The expectation holds.'],
  [[HOLDS, 'doors: 1'], '10s', 'All 2 expectations hold.'],
  [[FAILS], '10s', 'The expectation failed.'],
  [[UNDECIDED], '10s', 'The expectation is undecided.'],
  [[HOLDS, FAILS, UNDECIDED], '10s', '1 of 3 expectations hold, 1 failed, 1 is undecided.'],
  [[], '2s', 'Stopped at 2s of 10s. The scenario expects nothing.'],
  [[HOLDS, UNDECIDED], '2s', 'Stopped at 2s of 10s. No expectation has failed so far. 2 are undecided.'],
  [[HOLDS, FAILS], '2s', 'Stopped at 2s of 10s. 1 expectation has failed so far. 1 is undecided.'],
  [['open: violated', FAILS], '10s', 'The bug that this scenario shows did not occur. But 1 other expectation failed.'],
])('with the expectations %j, the report of a run until %s ends with "%s"', (expectations, until, text) => {
  expect(lastPart(printRun(expectations.join(), undefined, until))).toBe(text);
});

test('the report of a passing run offers `why` for the first wrong result', () => {
  const entries = ['correct', 'stale', 'wrong'].map((verdict, index) => ask(`${index + 1}s`, '1ms', verdict));
  expect(lastPart(printRun(HOLDS, entries))).toBe(
    'The expectation holds.\nTo explain #1: peerscope why a.yaml --seed 1 1',
  );
});

test('if a scenario expects a bug that is fixed, the text says that the bug is gone, and the JSON result stays failed', () => {
  const report = clerksReport(`expect: [ open: violated, asks correct: 0% ]\n${script(ask('1s'))}`);
  expect(reportText(report, LAYOUT)).toMatch(/gone +open.*gone +asks correct.*did not occur\.\nExit code 1, because/s);
  expect(reportText(report, LAYOUT)).not.toMatch(/failed|why/i);
  expect(reportToJson(report)).toMatchObject({ result: 'failed', bugAbsent: true });
  expect(reportToJson(report)).not.toHaveProperty('symptoms');
});

test('if operations succeeded only in the warm-up, the last lines do not deny that', () => {
  const report = clerksReport(`measure: { from: 2s }\n${script(ask('1s'), ask('3s', '1ms', 'wrong'))}`);
  expect(reportText(report, LAYOUT)).toContain('No operation succeeded after the warm-up.');
});
