/**
 * Whole reports of small runs. A transcript in `testdata/runs/` has a scenario, and these questions:
 *
 *     > report               everything that a report has
 *     > warnings until 3s    a part of it, of a run that ends early
 *     > answers wrong n1     the transcript that `--answers` gives, here only of n1
 *     > table requests       rows for R and spreadsheets: requests, gauges or histograms
 */
import { Simulation } from '../../../sim/index.ts';
import { parseDuration } from '../../../sim/protocol.ts';
import { csvText } from '../../../sim/report/csv.ts';
import { histogramRows } from '../../../sim/report/histogram-table.ts';
import { type Report, reportOf } from '../../../sim/report/report.ts';
import { gaugeRows, requestRows } from '../../../sim/report/tables.ts';
import type { TranscriptChoice } from '../../../sim/report/transcript.ts';
import { linesOf } from '../../support/lines-of.ts';
import { loadText } from '../../support/load-text.ts';
import { testTranscripts } from '../../support/transcripts.ts';

const ABOUT = { title: 'A test', file: 'a test.yaml', overrides: ["title=It's mine"], systemsOption: 'mine.ts' };

testTranscripts('test/sim/report/testdata/runs', (text) => {
  const { plan } = loadText(text);
  return (question) => {
    const [, what, end] = /^(.*?)(?: until (\S+))?$/.exec(question) ?? [];
    const simulation = new Simulation(plan, { keepFirst: Infinity });
    simulation.runUntil(parseDuration(end ?? '') ?? Infinity);
    const report = (transcript?: TranscriptChoice) =>
      reportOf(simulation, { ...ABOUT, text, ...(transcript === undefined ? {} : { transcript }) });
    const [word, choice, ...only] = what.split(' ');
    if (word === 'report') return Object.entries(report()).flatMap(([name, part]) => linesOf(name, part));
    if (word === 'answers')
      return linesOf('transcript', report({ answers: choice as TranscriptChoice['answers'], only }).transcript);
    if (word === 'table')
      return csvText(tableOf(choice, simulation, report()))
        .trimEnd()
        .split('\r\n');
    return linesOf(word, report()[word as keyof Report]);
  };
});

function tableOf(name: string, simulation: Simulation, report: Report) {
  if (name === 'requests') return requestRows(simulation);
  return name === 'gauges' ? gaugeRows(report.series) : histogramRows(report);
}
