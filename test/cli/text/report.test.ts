import { describe, expect, test } from 'vitest';
import type { ReportLayout } from '../../../cli/text/layout.ts';
import { reportText } from '../../../cli/text/report.ts';
import { withColourNames } from '../../support/cli/colours.ts';
import { compareTranscript } from '../transcript.ts';
import { PAGE, REPORT } from './sections.ts';

const sectionsOf = (parts: object, page: Partial<ReportLayout> = {}) =>
  withColourNames(reportText({ ...REPORT, ...parts }, { ...PAGE, ...page })).split('\n\n');
const sectionOf = (title: string, parts: object, page: Partial<ReportLayout> = {}) =>
  sectionsOf(parts, page).find((section) => section.startsWith(`<heading>${title}</>`));

test('the head names the files that were read, and how the run ended early', () => {
  const scenario = { ...REPORT.scenario, title: 'a', nodes: null, files: [{ file: 'm.csv', form: 'a matrix' }] };
  const run = { ...REPORT.run, ending: 'broken', reachedUs: 2e6 };
  expect(sectionsOf({ scenario, run })[0]).toMatchInlineSnapshot(`
    "<heading>A</>
    <dim>fails.yaml: greeters, variant polite, seed 1</>
    <dim>m.csv: a matrix</>
    In 2s, 2 greeters took part.
    <warning>contract violation at 2s of 10s</>"
  `);
});

test('the head counts the participants by role, without those that never started', () => {
  const run = { ...REPORT.run, roles: { peer: 6, server: 1, agent: 2 }, absent: { peer: 4 } };
  expect(sectionsOf({ run })[0]).toContain('In 10s, 2 peers, 1 server and 2 agents took part; 4 more never started.');
});

test('the details count the processes by their status, and name the end of the warm-up', () => {
  const run = { ...REPORT.run, processes: { created: 1, up: 2, paused: 3, down: 0, gone: 4 } };
  expect([0, 1].map((measuredFromUs) => sectionOf('The run', { run, measuredFromUs }, { details: true }))).toEqual([
    '<heading>The run</>\n  1 process; at the end 2 up, 3 paused, 4 gone',
    '<heading>The run</>\n  1 process; at the end 2 up, 3 paused, 4 gone\n  operations, rates and gauges are measured from 1us on',
  ]);
});

test('a warning stands below the requests', () => {
  expect(
    sectionOf('Requests', { warnings: ['too short'] })
      .split('\n')
      .at(-1),
  ).toBe('<warning>  ! too short</>');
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

  test('are printed with what was observed if they do not hold, or if --details is given', () => {
    const texts = [false, true].map((details) => sectionOf('Expectations', { expectations }, { details }));
    expect(texts.join('\n\n')).toMatchInlineSnapshot(`
      "<heading>Expectations</>
        <good>passed     </>short – 5ms
        <good>passed     </>empty
      <warning>             could not have failed: no answers</>
        <good>passed     </>only empty
      <warning>             could not have failed: no answers</>
        <warning>undecided  </>open (fails.yaml:3)
      <dim>             found</>
        <bad>FAILED     </>nowhere
      <dim>             found</>

      <heading>Expectations</>
        <good>passed     </>short
      <dim>             found</>
        <good>passed     </>empty
      <dim>             found</>
      <warning>             could not have failed: no answers</>
        <good>passed     </>only empty
      <warning>             could not have failed: no answers</>
        <warning>undecided  </>open (fails.yaml:3)
      <dim>             found</>
        <bad>FAILED     </>nowhere
      <dim>             found</>"
    `);
  });
});

test.each(['runs', 'several', 'details'])('%s', (name) =>
  compareTranscript(`${import.meta.dirname}/testdata/${name}.txt`, { showsReport: true }),
);
