/** `demo/five`: its rows are true, and its seed is a typical one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadExperiment } from '../../../loader/experiment.ts';
import { buildBoard } from '../../../player/side-by-side/board.ts';
import { Runs } from '../../../player/side-by-side/runs.ts';
import { indices } from '../../../sim/base/collections.ts';
import type { RequestCounts } from '../../../sim/report/requests.ts';
import { BoardLines, countCells } from '../../../tui/side-by-side/lines.ts';
import { command } from '../../extensions/support/shell.ts';
import { readReport, readRow } from '../../player/side-by-side/experiments.ts';
import { ROOT, systems } from '../../support/cli/commands.ts';
import { temporaryFolder } from '../../support/cli/fake-shell.ts';
import { isFull } from '../../support/long.ts';

/** What a reader takes from a row: which failures have at least a fifth of the requests. */
function conclude({ wrong, noResult, total }: RequestCounts): string {
  return (
    [wrong >= total / 5 && 'wrong', noResult >= total / 5 && 'no result'].filter(Boolean).join(', ') || 'mostly correct'
  );
}

const OK = 'mostly correct';
/** For chord, gossip, supernode, superpeer and news, as `docs/explanation/comparison.md` has them. */
const CONCLUSIONS = {
  partition: ['wrong', 'wrong', 'wrong', 'no result', 'no result'],
  crash: [OK, OK, OK, OK, OK],
  'crash-single': [OK, OK, OK, OK, 'no result'],
  churn: [OK, OK, OK, OK, OK],
  slow: [OK, OK, OK, OK, 'no result'],
  slower: ['wrong, no result', OK, 'no result', 'no result', 'no result'],
  loss: [OK, OK, OK, OK, OK],
  pause: [OK, OK, OK, OK, OK],
};

/** Also checks each row against a headless run of its own. */
async function play(fault: string, seed?: string): Promise<readonly string[]> {
  const context = { env: { INIT_CWD: ROOT }, systems: async () => systems };
  const { factors, sources } = await loadExperiment('demo/five', { vary: ['system', `fault=${fault}`], seed }, context);
  const runs = new Runs({ title: '', factors, runs: sources });
  runs.advance(runs.stepAt(Infinity));
  const board = buildBoard(runs, runs.ready, countCells(sources, 80));
  const { rows, isFair } = board;
  // Between the title and the keys of a small terminal, each row has its strips and its whole cause.
  const lines = new BoardLines(board, 80);
  const drawn = [
    ...lines.drawHead(),
    ...rows.flatMap((row) => lines.drawRow(row, false, row.strips.length + 1)),
    ...lines.drawLegend(),
  ];
  const texts = drawn.map((line) => line.map(([text]) => text).join(''));
  expect(texts.length).toBeLessThanOrEqual(22);
  expect(texts.filter(({ length }) => length > 80)).toEqual([]);
  for (const { cause } of rows) expect(texts.join('\n')).toContain(cause[0] ?? '');
  expect(rows.map(readRow)).toEqual(sources.map(({ plan }) => readReport(plan, Infinity)));
  expect(isFair).toBe(true);
  return rows.map(({ measured }) => conclude(measured));
}

describe.each(Object.entries(CONCLUSIONS))('the fault %s', (fault, expected) => {
  test.runIf(isFull || fault === 'partition')('has its conclusion with the shipped seed', async () => {
    expect(await play(fault)).toEqual(expected);
  });

  test.runIf(isFull)(
    'has it in most of 20 seeds',
    async () => {
      const all: (readonly string[])[] = [];
      for (const seed of indices(20)) all.push(await play(fault, String(seed + 1)));
      for (const [run, conclusion] of expected.entries())
        expect(all.filter((each) => each[run] === conclusion).length).toBeGreaterThan(10);
    },
    600_000,
  );
});

const folder = temporaryFolder();

test('the copy of the starter `five` runs all systems on the same terms', async () => {
  const setting = { env: { INIT_CWD: folder } };
  expect((await command(['new', 'mine.yaml', '--starter', 'five'], setting)).out).toContain('mine.yaml --vary system');
  const { runs, result, differsFromUs, terms } = JSON.parse(
    (await command(['mine.yaml', '--vary', 'system', '--json'], setting)).out,
  );
  expect([runs.length, result, differsFromUs, terms.length]).toEqual([5, 'passed', {}, 2]);
});

test.runIf(isFull)('a study and the expectations count as the rows do', async () => {
  const out = join(folder, 'study');
  const options = ['demo/five', '--vary', 'system=gossip,superpeer', '--vary', 'fault=partition', '--quiet'];
  const bound = 'expect={ requests wrong: { at most: 100% } }';
  const { runs } = JSON.parse((await command([...options, '--seed', '1', '--set', bound, '--json'])).out);
  await command(['study', ...options, '--repeat', '1', '--measure', 'requests wrong', '--out', out]);
  const [head, ...lines] = readFileSync(join(out, 'results.csv'), 'utf8').trim().split(/\r?\n/);
  const column = head.split(',').indexOf('mean');
  for (const [index, { requests, report }] of runs.entries()) {
    expect(Number(lines[index].split(',')[column])).toBeCloseTo(requests.wrong / requests.total, 5);
    expect(report.expectations[0].measured).toBeCloseTo(requests.wrong / requests.total, 9);
  }
});
