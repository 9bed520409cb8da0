/** The numbers of a report add up for its reader. */
import { expect, test } from 'vitest';
import { paletteFor } from '../../../cli/shell/terminal.ts';
import { reportText } from '../../../cli/text/report.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { runText } from '../../support/load-text.ts';
import { ABOUT, ask, clerksReport, script } from '../../support/systems/clerks.ts';

const LAYOUT = { palette: paletteFor({ isTerminal: false }, false, {}), width: 300 };
const numbersIn = (text: string, pattern: RegExp) => text.match(pattern)?.[1].match(/\d+/g)?.map(Number) ?? [];
const sum = (numbers: readonly number[]) => numbers.reduce((total, each) => total + each, 0);

test.each([
  ['chord', 'lookup', 'n1'],
  ['gossip', 'whoHas', 'n1'],
  ['news', 'read', 'user1'],
  ['supernode', 'find', 'node-1'],
  ['superpeer', 'search', 'peer-1'],
])('each total in a report of %s is the number of requests that the client has made', (system, operation, client) => {
  // 40 requests: from 1.05s to 4.95s. The client is down for some, and the last ones may not end.
  const run = runText(`{ system: ${system}, nodes: 4, duration: 5s, network: { latency: 100ms },
    workload: { ${operation}: { every: 100ms, from: 950ms, by: ${client} } },
    faults: { at: 2s, crash: { nodes: ${client}, restart: 500ms } } }`);
  const report = reportOf(run, ABOUT);
  const text = reportText(report, LAYOUT);
  const details = reportText(report, { ...LAYOUT, details: true });
  const shown = report.transcript.lines.filter(({ kind }) => kind === 'answer').length;
  const [issued, ...parts] = numbersIn(details, /issued +completed.*\n(.*)/);
  expect(text).toContain('unserved');
  expect({
    overview: sum(numbersIn(text, /Clients issued (\d+)/)),
    transcript: shown + sum(numbersIn(text, /(\d+) more operations/)),
    verdicts: sum(numbersIn(text, /Verdicts\n(.*)/)),
    details: issued,
    columns: sum(parts),
  }).toEqual({ overview: 40, transcript: 40, verdicts: 40, details: 40, columns: 40 });
});

const ASKS = script(ask('1s'), ask('2s', '1ms', 'wrong'), ask('3s'), ask('9s', '5s'));

test.each([
  ['{ at least: 50% }', '66.667% (2 of 3)'],
  ['{ at least: 50%, until: 5s }', '66.667% (2 of 3)'],
  ['{ at least: 50%, from: 2500ms, until: 8s }', '– 100%\n'],
  ['{ count: { at least: 1 } }', '– 2\n'],
])('a share has the counts of its own window: %s', (bound, text) => {
  const report = clerksReport(`expect: { asks correct: ${bound} }\n${ASKS}`);
  expect(reportText(report, LAYOUT)).toContain(text);
  expect(reportText(report, LAYOUT)).toContain('1 of 4 asks was wrong.');
});
