/** What a pass does not cover, for the short forms of a report. The full one has each caveat in its section. */
import { describeLeftOut } from '../../sim/contract/missing-results.ts';
import type { ExpectationResult } from '../../sim/report/expectations/result.ts';
import { describeNoSuccess } from '../../sim/report/metrics/operations.ts';
import type { Report } from '../../sim/report/report.ts';

export function listCaveats(report: Report): readonly string[] {
  const { noSuccess, operations, warnings, faults, expectations, run } = report;
  const idle = run.ending === 'complete' ? faults.filter(({ nothingBecause }) => nothingBecause !== null) : [];
  return [
    ...(noSuccess ? [describeNoSuccess(operations)] : []),
    ...warnings,
    ...idle.map(({ label, nothingBecause }) => `"${label}" changed nothing: ${nothingBecause}`),
    ...expectations.filter(({ result }) => result === 'passed').flatMap(describeLimits),
  ];
}

function describeLimits({ text, couldNotFail, leftOut = {}, limitedBy }: ExpectationResult): readonly string[] {
  const omitted = describeLeftOut(leftOut);
  return [
    ...(couldNotFail ? [`"${text}" could not have failed: ${couldNotFail}`] : []),
    ...(omitted ? [`"${text}" leaves out ${omitted}`] : []),
    ...(limitedBy ? [`"${text}": ${limitedBy}`] : []),
  ];
}
