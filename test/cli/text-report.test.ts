/** Sentences of a report that depend on one number or one flag of it. */
import { describe, expect, test } from 'vitest';
import { paletteFor } from '../../cli/shell/terminal.ts';
import { eventWithOrigin } from '../../cli/text/event-origin.ts';
import { missedFaultLines, noEffectText } from '../../cli/text/faults.ts';
import { formatFlowWithin } from '../../cli/text/flow-style.ts';
import { hangingIndent, paragraph, type ReportLayout, table } from '../../cli/text/layout.ts';
import { distributionLines } from '../../cli/text/operations.ts';
import { formatBrief, unitSuffix, valueAndUnit } from '../../cli/text/quantities.ts';
import { reportText } from '../../cli/text/report.ts';
import { overviewLines } from '../../cli/text/summary.ts';
import { transcriptLines } from '../../cli/text/transcript.ts';
import { eventsBetween } from '../../sim/compare/run-digest.ts';
import type { Report } from '../../sim/report/report.ts';
import { textContextOf } from '../../sim/steps/text.ts';
import { withColourNames } from '../support/cli/colours.ts';
import { sim } from '../support/cli/fake-shell.ts';
import { GOSSIP, planFrom } from '../support/sim/recordings.ts';

const palette = paletteFor({ write: () => {}, isTerminal: true, columns: 80 }, true, {});
const PAGE: ReportLayout = { palette, width: 80, details: false, definitions: false };
const USUAL: Report = JSON.parse((await sim(['fails.yaml', '--json', '--answers', 'none'])).out);
const textOf = (
  section: (report: Report, page: ReportLayout) => readonly string[],
  parts: object,
  page: Partial<ReportLayout> = {},
) => withColourNames(section({ ...USUAL, ...parts }, { ...PAGE, ...page }).join('\n'));
const sectionsOf = (parts: object, page: Partial<ReportLayout> = {}) =>
  withColourNames(reportText({ ...USUAL, ...parts }, { ...PAGE, ...page })).split('\n\n');
const sectionOf = (title: string, parts: object, page: Partial<ReportLayout> = {}) =>
  sectionsOf(parts, page).find((section) => section.startsWith(`<heading>${title}</>`));

test('the story adds up the churn of all entries', () => {
  const churn = [1, 10].map((n) => ({ joins: n, leaves: 2 * n, crashes: 3 * n, returns: 4 * n, notJoined: 5 * n }));
  const run = { ...USUAL.run, roles: { peer: 2, server: 1 } };
  expect(textOf(overviewLines, { churn, run, operations: [] }, { width: 200 })).toBe(
    '  In 10s, 2 peers and 1 server took part: 11 joined later, 22 left, 33 crashed, 44 came back and 55 could not join.',
  );
  const one = [{ joins: 0, leaves: 1, crashes: 0, returns: 0, notJoined: 0 }];
  expect(textOf(overviewLines, { churn: one, operations: [] })).toBe('  In 10s, 2 greeters took part: 1 left.');
});

test('the head names the files that were read, and how the run ended early', () => {
  const scenario = { ...USUAL.scenario, title: 'a', nodes: null, files: [{ file: 'm.csv', form: 'a matrix' }] };
  const run = { ...USUAL.run, ending: 'broken', reachedUs: 2e6 };
  expect(sectionsOf({ scenario, run })[0]).toMatchInlineSnapshot(`
    "<heading>A</>
    <dim>fails.yaml: greeters, variant polite, seed 1</>
    <dim>m.csv: a matrix</>
    <warning>broke down at 2s of 10s</>"
  `);
});

test('the details count the processes by their status, and name the end of the warm-up', () => {
  const run = { ...USUAL.run, processes: { created: 1, up: 2, paused: 3, down: 0, gone: 4 } };
  expect([0, 1].map((measuredFromUs) => sectionOf('The run', { run, measuredFromUs }, { details: true }))).toEqual([
    '<heading>The run</>\n  1 process; at the end 2 up, 3 paused, 4 gone',
    '<heading>The run</>\n  1 process; at the end 2 up, 3 paused, 4 gone\n  operations, rates and gauges are measured from 1us on',
  ]);
});

test('a warning stands below the verdicts', () => {
  expect(sectionOf('Was it right?', { operations: [], warnings: ['too short'] })).toBe(
    '<heading>Was it right?</>\n<warning>  ! too short</>',
  );
});

describe('expectations', () => {
  const expectation = (text: string, result: string, parts: object = {}) => ({
    ...{ text, result, line: 3, brief: '', finding: 'found', couldNotFail: null, ...parts },
  });
  const expectations = [
    expectation('short', 'passed', { brief: '5ms' }),
    expectation('empty', 'passed', { couldNotFail: 'no answers' }),
    expectation('only empty', 'passed', { couldNotFail: 'no answers', finding: 'no answers' }),
    expectation('open', 'undecided'),
    expectation('nowhere', 'failed', { line: null }),
  ];

  test('have their findings if they do not hold, or with details', () => {
    const texts = [false, true].map((details) => sectionOf('Expectations', { expectations }, { details }));
    expect(texts.join('\n\n')).toMatchInlineSnapshot(`
      "<heading>Expectations</>
        <good>holds   </>short – 5ms
        <good>holds   </>empty
      <warning>          could not have failed: no answers</>
        <good>holds   </>only empty
      <warning>          could not have failed: no answers</>
        <warning>OPEN    </>open (fails.yaml:3)
      <dim>          found</>
        <bad>FAILED  </>nowhere
      <dim>          found</>

      <heading>Expectations</>
        <good>holds   </>short
      <dim>          found</>
        <good>holds   </>empty
      <dim>          found</>
      <warning>          could not have failed: no answers</>
        <good>holds   </>only empty
      <warning>          could not have failed: no answers</>
        <warning>OPEN    </>open (fails.yaml:3)
      <dim>          found</>
        <bad>FAILED  </>nowhere
      <dim>          found</>"
    `);
  });

  test('lead to "What broke" only if a violation is a failure', () => {
    const lastOf = (isFailure: boolean) =>
      sectionsOf({ violations: [{ ...USUAL.violations[0], isFailure }], why: null }).at(-1);
    expect([lastOf(true), lastOf(false)]).toEqual([
      '<bad>2 of 3 expectations hold, 1 failed. See "What broke" to reproduce it.</>\n',
      '<bad>2 of 3 expectations hold, 1 failed.</>\n',
    ]);
  });
});

describe('faults', () => {
  const fault = (nothingBecause: string | null, isFault = true, struck = 0) => ({
    ...{ label: 'crash', line: 4, isFault, nothingBecause, struck },
  });

  test.each([
    [[], ''],
    [[fault('it is down', false)], ''],
    [[fault('it is down'), fault(null)], ''],
    [[fault('it is down'), fault(null, false)], ' But the fault changed nothing.'],
    [[fault('it is down'), fault('it is gone')], ' But none of the 2 faults changed anything.'],
  ])('%j end the report with "%s"', (faults, text) => {
    expect(noEffectText({ ...USUAL, faults } as unknown as Report)).toBe(text);
  });

  test('that never struck are named with their line', () => {
    expect(textOf(missedFaultLines, { faults: [fault('it is late'), fault('it is down', true, 1)] })).toBe(
      '<warning>  ! crash (fails.yaml:4) changed nothing: it is late</>',
    );
  });
});

test('a histogram has gaps for empty bins, and equal values have none', () => {
  const measure = (name: string, min: number, counts: readonly number[]) => ({
    ...{ name, unit: 'hops', description: 'Its meaning.' },
    distribution: { count: 1200, mean: 2, min, p1: 1, p50: 2, p90: 3, p99: 4, max: 5, histogram: { counts } },
  });
  const measures = [measure('way', 1, [1, 0, 4, 2]), measure('same', 5, [1])];
  expect(textOf(distributionLines, { operations: [], measures }, { definitions: true })).toMatchInlineSnapshot(`
    "  <dim></>             <dim>count</>  <dim>mean</>  <dim>p1</>  <dim>p50</>  <dim>p90</>  <dim>p99</>  <dim>max</>
      way (hops)   1,200     2   1    2    3    4    5
      same (hops)  1,200     2   1    2    3    4    5
      way  1  ▁ █▃  5
    <dim>    way: Its meaning.</>
    <dim>    same: Its meaning.</>"
  `);
  expect(textOf(distributionLines, { operations: [], measures: [] })).toBe('');
});

test('only steps that did something share a line, and a long action stays in its column', () => {
  const step = (what: string, kind = 'step') => ({ kind, startUs: 1_400, what, nothingBecause: null });
  const lines = [step('a', 'action'), step('b'), step('c'), step('d'), step('word '.repeat(7), 'action')];
  expect(textOf(transcriptLines, { transcript: { lines, leftOut: 0 } }, { width: 36 })).toMatchInlineSnapshot(`
    "<heading>  <dim>1ms  </>a</>
    <heading>  <dim>1ms  </>b, c, d</>
    <heading>  <dim>1ms  </>word word word word word word</>
    <heading>       word</>"
  `);
});

test('an event is scheduled by the scenario, or by an event with any number', () => {
  const { events, simulation } = eventsBetween(planFrom(GOSSIP), 0, 1);
  const originOf = (cause: number) =>
    / \(sequence .*/.exec(eventWithOrigin({ ...events[0], cause, sequence: 9 }, textContextOf(simulation)))?.[0];
  expect([-1, 0, 1].map(originOf)).toEqual(
    ['the scenario', 0, 1].map((cause) => ` (sequence 9, scheduled by ${cause})`),
  );
});

test('numbers have their unit once, and times their digits', () => {
  expect([unitSuffix('load', 'ratio'), unitSuffix('load', ''), unitSuffix('hopscotch', 'hops')]).toEqual([
    '',
    '',
    ' (hops)',
  ]);
  expect([valueAndUnit(1, 'us'), valueAndUnit(0, 'hops')]).toEqual([
    ['1us', ''],
    ['0', 'hops'],
  ]);
  expect([1, 61_600_000, 3_640_000_000].map((us) => formatBrief(us, 'us'))).toEqual(['1us', '1m2s', '1h1m']);
});

test('text fills its width to the last column', () => {
  const text = `${'x'.repeat(20)} y`;
  expect([24, 23].map((width) => paragraph(text, 2, width).length)).toEqual([1, 2]);
  expect([26, 25].map((width) => hangingIndent('- ', text, 2, width).length)).toEqual([1, 2]);
  const rows = [['name', '1', '22']];
  expect([12, 11].map((width) => table(rows, ['right', 'right', 'right'], 1, width))).toEqual([
    [' name  1  22'],
    [' name', '      1  22'],
  ]);
  expect([2, 3].map((most) => formatFlowWithin([1, 2, 3], most))).toEqual(['[1, …', '[1, …']);
});
