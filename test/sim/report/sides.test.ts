import { expect } from 'vitest';
import { Simulation } from '../../../sim/index.ts';
import { reportOf } from '../../../sim/report/report.ts';
import { scoreSides } from '../../../sim/report/sides.ts';
import { requestRows } from '../../../sim/report/tables.ts';
import { overdueAfterUs } from '../../../sim/scenario/deadlines.ts';
import { loadText } from '../../support/load-text.ts';
import { isLong, runs } from '../../support/long.ts';
import { test } from '../../support/property.ts';
import { planSplit, splitCases } from '../../support/sim/random-splits.ts';

const COLUMNS = ['correct', 'wrong', 'noResult', 'total', 'unfinished'];

function readCsv(run: Simulation) {
  const [head, ...rows] = requestRows(run);
  return rows.map((row) => Object.fromEntries(head.map((name, index) => [name, row[index]])));
}

function finish(plan) {
  const run = new Simulation(plan);
  run.run();
  return { run, rows: reportOf(run, { title: '', file: '', overrides: [] }).requests };
}

test.prop([splitCases()], { numRuns: runs(isLong ? 45 : 6) })(
  'the score of each side is that of its requests in the CSV, and the rows of the report add up',
  (drawn) => {
    const { loaded, sides, sinceUs, untilUs } = planSplit(drawn);
    const { run, rows } = finish(loaded.plan);
    const { verdicts } = run.plan.system.judge;
    const isHealed = untilUs < run.nowUs;
    const during = readCsv(run).filter(({ start_us }) => sinceUs <= start_us && start_us < untilUs);
    const expected = sides.map((names) => {
      const own = during.filter(({ node }) => names.includes(node));
      const inTime = own.filter(({ end_us }) => end_us !== null && end_us < untilUs);
      // The heal has changed nothing for a request that was overdue by then, and got no result.
      const isGivenUp = ({ start_us, operation, verdict }) =>
        start_us + overdueAfterUs(run.plan, operation) < untilUs &&
        (verdicts[verdict] === undefined || verdicts[verdict].noResult);
      const total = new Set([...inTime, ...own.filter(isGivenUp)]).size;
      const correct = inTime.filter(({ verdict }) => verdicts[verdict]?.good).length;
      const wrong = inTime.filter(({ verdict }) => verdicts[verdict]?.good === false && !verdicts[verdict].noResult);
      return { correct, wrong: wrong.length, all: own.length, ...(isHealed && { total }) };
    });
    const scores = scoreSides(run.observers.splits.list[0], run).map((score) => ({
      ...score,
      all: score.total + score.unfinished,
    }));
    expect(run.observers.splits.list).toMatchObject([
      { sinceUs, untilUs: isHealed ? untilUs : null, oneWay: drawn.isOneWay },
    ]);
    expect(scores).toMatchObject(expected);

    for (const whole of rows.filter(({ part }) => part === undefined)) {
      const parts = rows.filter(({ operation, bySide }) => operation === whole.operation && bySide);
      for (const column of parts.length === 0 ? [] : COLUMNS) {
        expect(parts.reduce((sum, row) => sum + row[column], 0)).toBe(whole[column]);
        expect(parts.filter((row) => row[column] < 0)).toEqual([]);
      }
    }
    const measured = during.filter(({ start_us, node }) => start_us >= drawn.warmUp * 1e6 && sides[0].includes(node));
    const ofFirst = rows.filter(({ part }) => part?.startsWith('side A'));
    expect(ofFirst.reduce((sum, row) => sum + row.total + row.unfinished, 0)).toBe(measured.length);
  },
);

const ring = (faults: string) =>
  finish(loadText(`{ system: chord, nodes: 6, duration: 30s, workload: { lookup: 4/s }, faults: ${faults} }`).plan);

test.each([
  ['no partition', '[{ at: 5s, crash: n1 }]', []],
  [
    'one partition',
    '[{ at: 5s, partition: [[n0, n1], rest] }]',
    ['side A (n0 +1) while cut', 'side B (n2 +3) while cut'],
  ],
  [
    'two partitions',
    '[{ at: 5s, isolate: { nodes: n0, for: 5s } }, { at: 20s, isolate: n1 }]',
    ['side A (n0) at 5s', 'side B (n1 +4) at 5s', 'side A (n1) at 20s', 'side B (n0 +4) at 20s'],
  ],
  [
    'many partitions',
    `[${[5, 10, 15, 20].map((at, index) => `{ at: ${at}s, isolate: { nodes: n${index}, for: 4s } }`)}]`,
    ['largest side while cut', 'other sides while cut'],
  ],
])('the table names the sides of %s', (_, faults, expected) => {
  const parts = ring(faults).rows.flatMap(({ part }) => part ?? []);
  const inTime = parts.filter((part) => !part.includes('outlasted'));
  expect(inTime).toEqual(expected.length === 0 ? [] : [...expected, 'other requests']);
});
