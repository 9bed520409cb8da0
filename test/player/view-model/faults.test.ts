/** What both UIs show of faults and requests is what the report of a plain run has. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { HOPS } from '../../../player/pacing/speed.ts';
import { highlightText, listEventRows } from '../../../player/view-model/highlights.ts';
import { Simulation } from '../../../sim/index.ts';
import { formatIncidents } from '../../../sim/report/incident-text.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { formatCounts, sumRequests } from '../../../sim/report/requests.ts';
import { loadText } from '../../support/load-text.ts';
import { openScenario } from '../../support/ui/open-scenario.ts';
import { compareWith } from '../branch-comparison/compared.ts';
import { crashOf, open } from '../open.ts';

const read = (name: string) => readFileSync(`scenarios/${name}.yaml`, 'utf8');

test.each([
  [
    'chord',
    'churn={ joins: 0.2/s, crashes: 0.2/s, from: 5s, until: 20s }',
    'faults={ at: 10s, pause: { nodes: n1, for: 4s } }',
  ],
  ['superpeer', 'variant=described', 'faults={ at: 10s, crash: superpeer-1 }'],
  ['supernode', 'variant=hardened', 'faults={ at: 10s, crash: { nodes: supernode-1, restart: after 15s } }'],
  ['news', 'variant=hardened', 'faults={ at: 10s, pause: { nodes: all, for: 60s } }'],
])('%s with %s and %s has the rows and counts of the report, also after going back', (system, ...changes) => {
  const overrides = ['nodes=8', 'duration=40s', 'cool-down=0s', 'expect=', 'measure=', ...changes];
  const loaded = loadText(read(`start/${system}`), { overrides });
  const run = new Simulation(loaded.plan, { recoveries: true });
  run.run();
  const report = reportOf(run, { title: '', file: '', overrides });
  const counts = sumRequests(report.requests);
  const { press, view, screen } = openScenario(loaded, { size: { columns: 200, rows: 60 } });
  press('end', 'home', 'end', '9');

  expect(view().statistics.requests).toEqual(report.requests);
  expect(view().statistics.faults.incidents).toEqual(report.incidents);
  for (const [name, ...cells] of formatIncidents(report).rows) {
    const line = screen()
      .split('\n')
      .find((each) => each.startsWith(` ${name}: `));
    for (const cell of cells.filter((each) => !['–', '0'].includes(each))) expect(line).toContain(cell);
  }
  const events = listEventRows(view()).map((row) => highlightText(row, view()));
  const count = (words: string) => events.filter((text) => text.startsWith(words)).length;
  expect(counts.wrong + counts.noResult).toBeGreaterThan(0);
  expect([count('wrong'), count('no result')]).toEqual([counts.wrong, counts.noResult]);
  for (const { kind, what } of report.transcript.faultLines)
    if (kind === 'ended' || kind === 'repaired') expect(events).toContain(what);
  press('7');
  expect(screen()).toContain(`Requests ${formatCounts(counts)}`);
});

test('a read that outlasts the repair is named there, and then counts for the crash', () => {
  const opened = open(read('demo/news'), { speed: HOPS });
  const { session, state } = opened;
  opened.goTo(8.5);
  opened.act({ kind: 'whatIf', action: crashOf('west') });
  for (let steps = 0; steps < 100 && !state().view.scene.steps.at(-1)?.isSummary; steps++) {
    session.act({ kind: 'playStep', direction: 1 });
    while (session.driver.isBusy) session.driver.elapse(200, () => false);
  }
  expect(state().view.sentence).toMatch(/^Repaired after .* again\. 1 earlier request is unfinished\.$/);
  const { view } = opened.goTo(30);
  expect(view.statistics.faults.rows).toEqual([{ name: 'crash west', cells: expect.arrayContaining(['1 no result']) }]);
  expect(compareWith(opened, 0).difference.summary.map(({ text }) => text)).toContainEqual(
    expect.stringMatching(/^In branch 1, crash west: repaired after \S+; 1 no result\.$/),
  );
});
