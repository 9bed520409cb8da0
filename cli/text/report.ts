/** The report as text, in order of interest. The result comes last, where people look when a run ends. */

import { groupBy } from '../../sim/base/collections.ts';
import { counted, formatTitle } from '../../sim/base/format.ts';
import { formatDuration } from '../../sim/index.ts';
import type { ExpectationOutcome } from '../../sim/report/expectation.ts';
import type { Report } from '../../sim/report/report.ts';
import type { ExpectationResult } from '../../sim/report/results.ts';
import { churnLines } from './churn.ts';
import { codeLines } from './code.ts';
import { faultLines, missedFaultLines, noEffectText } from './faults.ts';
import { hangingIndent, paragraph, type ReportLayout, wrapText } from './layout.ts';
import { messageLines } from './messages.ts';
import { distributionLines, operationLines } from './operations.ts';
import { countIfAny } from './quantities.ts';
import { numberLines, overviewLines, verdictCountLines } from './summary.ts';
import { transcriptLines } from './transcript.ts';
import { describeMeasuredTime, valueLines } from './values.ts';
import { contractViolationLines, violationLines } from './violations.ts';

export function reportText(original: Report, layout: ReportLayout): string {
  const report = { ...original, values: original.values.map(labelled), measures: original.measures.map(labelled) };
  const sections = [
    headLines(report, layout),
    section('What happened', overviewLines(report, layout), layout),
    [...transcriptLines(report, layout), ...missedFaultLines(report, layout)],
    section('Verdicts', [...verdictCountLines(report, layout), ...warningLines(report, layout)], layout),
    section('Expectations', [...expectationLines(report, layout), ...limitLines(report, layout)], layout),
    section('Violations', [...contractViolationLines(report, layout), ...violationLines(report, layout)], layout),
    section('Statistics', numberLines(report, layout), layout),
    ...(layout.details ? detailSections(report, layout) : []),
    [
      ...(report.noSuccess ? [layout.palette.warning(NO_SUCCESS)] : []),
      ...resultLines(report, layout),
      ...(report.why === null ? [] : [`Why? ${report.why}`]),
    ],
  ];
  return `${sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n')}\n`;
}

/** People read the label of a metric; JSON has its key. */
function labelled<T extends { readonly name: string; readonly label?: string }>(metric: T): T {
  return { ...metric, name: metric.label ?? metric.name };
}

function detailSections(report: Report, layout: ReportLayout): readonly (readonly string[])[] {
  return [
    section('The run', runLines(report, layout), layout),
    section('Operations', operationLines(report, layout), layout),
    section('Distributions', distributionLines(report, layout), layout),
    section('Metrics', valueLines(report, layout), layout),
    section('Messages', messageLines(report, layout), layout),
    section('Churn', churnLines(report, layout), layout),
    section('Faults', faultLines(report, layout), layout),
  ];
}

function section(title: string, lines: readonly string[], { palette }: ReportLayout): readonly string[] {
  return lines.length === 0 ? [] : [palette.heading(title), ...lines];
}

function headLines({ scenario, run }: Report, { palette, width }: ReportLayout): readonly string[] {
  const { file, system, variant, nodes, seed, overrides, files = [] } = scenario;
  const facts = [
    `${system}, variant ${variant}`,
    ...(nodes === null ? [] : [counted(nodes, 'node')]),
    `seed ${seed}`,
    ...overrides.map((override) => `with ${override}`),
  ];
  return [
    ...wrapText(formatTitle(scenario), width).map(palette.heading),
    ...paragraph(`${file}: ${facts.join(', ')}`, 0, width).map(palette.dim),
    ...codeLines(scenario.code).map(palette.dim),
    ...files.flatMap((read) => paragraph(`${read.file}: ${read.form}`, 0, width)).map(palette.dim),
    ...earlyEnd(run).map(palette.warning),
  ];
}

function earlyEnd({ ending, reachedUs, durationUs }: Report['run']): readonly string[] {
  if (ending === 'complete') return [];
  const how = ending === 'broken' ? 'contract violation' : ending;
  return [`${how} at ${formatDuration(reachedUs)} of ${formatDuration(durationUs)}`];
}

function runLines(report: Report, { width }: ReportLayout): readonly string[] {
  const { processes } = report.run;
  const when = describeMeasuredTime(report);
  const states = (['up', 'paused', 'down', 'gone'] as const).flatMap((status) => countIfAny(processes[status], status));
  const created = counted(processes.created, 'process', 'processes');
  return [
    ...paragraph(`${created}; at the end ${states.join(', ')}`, 2, width),
    ...(when === null ? [] : paragraph(`operations, rates and gauges are measured ${when}`, 2, width)),
  ];
}

function warningLines({ warnings }: Report, { palette, width }: ReportLayout): readonly string[] {
  return warnings.flatMap((warning) => hangingIndent('! ', warning, 2, width).map(palette.warning));
}

const LABELS = { passed: 'passed  ', failed: 'FAILED  ', undecided: 'OPEN    ' } as const;
const COLOURS = { passed: 'good', failed: 'bad', undecided: 'warning' } as const;

function expectationLines({ expectations, scenario, run }: Report, layout: ReportLayout): readonly string[] {
  // Why expectations are open is clear if the run ended early: the last line says so.
  const isClear = (result: ExpectationOutcome) =>
    result === 'passed' || (result === 'undecided' && run.ending !== 'complete');
  return expectations.flatMap((expectation) =>
    isClear(expectation.result) && !layout.details
      ? shortExpectation(expectation, layout)
      : wholeExpectation(expectation, scenario.file, layout),
  );
}

/** Each bound once: in a large run, all properties have the same one. */
function limitLines({ expectations }: Report, { palette, width }: ReportLayout): readonly string[] {
  const limited = expectations.filter(({ limitedBy }) => limitedBy !== undefined);
  return [...groupBy(limited, ({ limitedBy }) => limitedBy)].flatMap(([limit, results]) => {
    const subjects = [...new Set(results.map(({ subject }) => subject))];
    return hangingIndent('! ', `${limit}: ${subjects.join(', ')}`, 2, width).map(palette.warning);
  });
}

/** The expectations that do not hold, with their reasons. */
export function failureLines({ expectations, scenario }: Report, layout: ReportLayout): readonly string[] {
  return expectations.flatMap((expectation) =>
    expectation.result === 'passed' ? [] : wholeExpectation(expectation, scenario.file, layout),
  );
}

function shortExpectation(expectation: ExpectationResult, layout: ReportLayout): readonly string[] {
  const { text, result, brief } = expectation;
  return [
    ...hangingIndent(resultLabel(result, layout), `${text}${brief === '' ? '' : ` – ${brief}`}`, 2, layout.width),
    ...couldNotFailLines(expectation, layout),
  ];
}

function couldNotFailLines({ couldNotFail, result }: ExpectationResult, layout: ReportLayout): readonly string[] {
  if (couldNotFail === null) return [];
  const text = `could not have failed: ${couldNotFail}`;
  return paragraph(text, 2 + LABELS[result].length, layout.width).map(layout.palette.warning);
}

function wholeExpectation(expectation: ExpectationResult, file: string, layout: ReportLayout): readonly string[] {
  const { text, line, result, finding } = expectation;
  const location = result === 'passed' || line === null ? '' : ` (${file}:${line})`;
  return [
    ...hangingIndent(resultLabel(result, layout), text + location, 2, layout.width),
    ...(finding === expectation.couldNotFail
      ? []
      : paragraph(finding, 2 + LABELS[result].length, layout.width).map(layout.palette.dim)),
    ...couldNotFailLines(expectation, layout),
  ];
}

function resultLabel(result: ExpectationOutcome, { palette }: ReportLayout): string {
  return palette[COLOURS[result]](LABELS[result]);
}

export const NO_SUCCESS = 'No operation succeeded.';

export const BUG_ABSENT = 'The bug that this scenario shows did not occur.';

/** The result, at the end. */
function resultLines(report: Report, { palette, width }: ReportLayout): readonly string[] {
  const { result, expectations, run, violations, breakdown } = report;
  if (breakdown !== null) {
    const text = `The run ended at ${formatDuration(breakdown.timeUs)}: the system violated the contract rule "${breakdown.rule}". See "Violations".`;
    return wrapText(text, width).map(palette.bad);
  }
  if (expectations.length === 0) return [countLine(report)];
  const early = run.ending === 'complete' ? '' : ` The run ended early, at ${formatDuration(run.reachedUs)}.`;
  const broken = violations.some(({ isFailure }) => isFailure) ? ' See "Violations" to reproduce it.' : '';
  const counts = wrapText(countLine(report) + noEffectText(report) + early + broken, width);
  // A violation of another property is a real failure, and stays red.
  if (report.bugAbsent && broken === '')
    return [
      ...wrapText(BUG_ABSENT, width).map(palette.good),
      ...wrapText(`The scenario expects it: ${countLine(report)}`, width),
    ];
  return [...(report.bugAbsent ? wrapText(BUG_ABSENT, width) : []), ...counts.map(palette[COLOURS[result]])];
}

/** `7 of 9 expectations hold, 1 failed, 1 is open.` */
export function countLine({ expectations }: Pick<Report, 'expectations'>): string {
  const count = (wanted: ExpectationOutcome) => expectations.filter(({ result }) => result === wanted).length;
  const all = expectations.length;
  if (all === 0) return 'The scenario expects nothing.';
  const [passed, failed, open] = [count('passed'), count('failed'), count('undecided')];
  if (passed === all) return all === 1 ? 'The expectation holds.' : `All ${all} expectations hold.`;
  const rest = [
    ...(failed === 0 ? [] : [`${failed} failed`]),
    ...(open === 0 ? [] : [`${open} ${open === 1 ? 'is' : 'are'} open`]),
  ];
  return `${passed} of ${all} expectations hold, ${rest.join(', ')}.`;
}
