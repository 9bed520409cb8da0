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
  const shown = sum(report.transcript.lines.map((line) => ('question' in line ? 1 + (line.similar ?? 0) : 0)));
  const [issued, ...parts] = numbersIn(details, /issued +completed.*\n(.*)/);
  expect(text).toContain('unserved');
  expect({
    transcript: shown + sum(numbersIn(text, /(\d+) more requests/)),
    table: sum(numbersIn(text, /\nRequests.*\n.*?( \d+ +\d+)\n/)),
    details: issued,
    columns: sum(parts),
  }).toEqual({ transcript: 40, table: 40, details: 40, columns: 40 });
});

const ASKS = script(ask('1s'), ask('2s', '1ms', 'wrong'), ask('3s'), ask('9s', '5s'));

// The last request is correct, but ends after the run.
test.each([
  ['{ at least: 50% }', '(2 of 3)', /\n +asks +2 +1 +0 +3 +1\n\n/],
  ['{ at least: 70% }', '(3 of 4)', /\n +played out +3 +1 +0 +4 +0\n/],
  ['{ at least: 50%, from: 1500ms, until: 8s }', '(1 of 2)', /\n +1.5s to 8s +1 +1 +0 +2 +0\n/],
])('the share of the expectation %s follows from a row of the table', (bound, counts, row) => {
  const text = reportText(clerksReport(`expect: { asks correct: ${bound} }\n${ASKS}`), LAYOUT);
  expect(text).toContain(counts);
  expect(text).toMatch(row);
});
