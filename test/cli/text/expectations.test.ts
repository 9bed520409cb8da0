import { expect, test } from 'vitest';
import { expectationLines } from '../../../cli/text/expectations.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { ABOUT, clerksReport, clerksRun, does, script } from '../../support/systems/clerks.ts';
import { textOf } from './sections.ts';

test.each(['stable', 'eventually'])('the command for a missed "%s" deadline shows the violation', (kind) => {
  const steps = script(does('1s', 'close'), does('4s', 'open'));
  const lines = `expect: [ open: ${kind} within 1s of the last fault ]\nfaults: [ { at: 2s, crash: 1 } ]\n${steps}`;
  const textAt = (until: string) => textOf(expectationLines, reportOf(clerksRun(lines, until), ABOUT));
  const until = clerksReport(lines).violations[0].command.split('--until ')[1];
  expect(textAt(until)).toMatch(/undecided.*closed at/s);
  expect(textAt('2999ms')).not.toContain('closed at');
});
