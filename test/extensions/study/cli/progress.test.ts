/** What a study shows while it runs, on a clock that the test sets. */
import { PassThrough } from 'node:stream';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Shell } from '../../../../cli/shell/shell.ts';
import { paletteFor } from '../../../../cli/shell/terminal.ts';
import { panelLines } from '../../../../extensions/study/cli/panel.ts';
import { studyProgress } from '../../../../extensions/study/cli/progress.ts';
import { wholeStudy } from '../../../../extensions/study/cli/shard.ts';
import { buildPanels } from '../../../../extensions/study/panels.ts';
import { Results } from '../../../../extensions/study/results.ts';
import { LiveText } from '../../../../tui/live-text.tsx';
import { studyWith } from '../studies.ts';

const palette = paletteFor({ write: () => {}, isTerminal: false, columns: 80 }, false, {});

async function started(text: string, terminal: Shell['terminal'] = null) {
  const results = new Results(studyWith(text));
  const lines: string[] = [];
  let nowMs = 0;
  const err = {
    write: (line: string) => void lines.push(line.replace(/^\[.*\] |\n$/g, '')),
    isTerminal: false,
    columns: 80,
  };
  const shell = { err, terminal, env: {}, nowMs: () => nowMs } as unknown as Shell;
  const progress = await studyProgress(results, wholeStudy(results), palette, shell);
  const add = () => {
    const [task] = results.missing();
    results.add({ ...task, events: 1, fingerprint: '', values: { 'time-outs': nowMs, 'path length': 1 } });
  };
  const endAt = (ms: number) => {
    nowMs = ms;
    add();
    progress.tick();
  };
  const wait = (ms: number) => {
    nowMs += ms;
    vi.advanceTimersByTime(ms);
  };
  return { results, lines, add, endAt, wait, finish: progress.finish };
}

test('without a terminal, the first line comes after 5 s, and later ones at least once a minute', async () => {
  const { lines, endAt, finish } = await started('repeat: 10');
  for (const ms of [4_999, 5_000, 15_000, 35_000, 75_000, 134_999, 135_000]) endAt(ms);
  finish();
  expect(lines).toEqual([
    '2 of 10 runs, 0.4/s, about 20 s left',
    '3 of 10 runs, 0.2/s, about 35 s left',
    '4 of 10 runs, 0.11/s, about 53 s left',
    '5 of 10 runs, 0.067/s, about 75 s left',
    '7 of 10 runs, 0.052/s, about 58 s left',
    '7 of 10 runs, 0.052/s, about 58 s left',
  ]);
});

test.each([
  [2, 0, '2 runs, all in the journal already'],
  [1, 0, '1 of 2 runs, 0/s'],
  [1, 1, '2 of 2 runs, 1,000/s'],
])('with %i runs from the journal and %i new ones, the last line is "%s"', async (old, fresh, last) => {
  const { lines, add, endAt, finish } = await started('repeat: 2');
  for (let run = 0; run < old; run++) add();
  if (fresh > 0) endAt(0);
  finish();
  expect(lines).toEqual([last]);
});

test('a terminal has the first table, as far as it has room, four times a second', async () => {
  const [show, clear] = [vi.spyOn(LiveText.prototype, 'show'), vi.spyOn(LiveText.prototype, 'clear')];
  const stdout = Object.assign(new PassThrough().resume(), { columns: 60, rows: 7 });
  const text = 'vary: { nodes: [8, 9, 10] }\nrepeat: 2\nmeasure: [time-outs, path length]';
  const { results, lines, endAt, finish } = await started(text, { stdout } as unknown as Shell['terminal']);
  const counts = [0, 249, 250, 499, 500].map((ms) => {
    endAt(ms);
    return show.mock.calls.length;
  });
  expect(counts).toEqual([2, 2, 3, 3, 4]);
  const table = panelLines(buildPanels(results)[0], palette, 59);
  expect(show).toHaveBeenLastCalledWith([
    ...table.slice(0, 4),
    '',
    '[####################    ] 5 of 6 runs, 10/s, about 1 s left',
  ]);
  expect(lines).toEqual([]);
  finish();
  expect(clear.mock.calls.length).toBe(1);
  expect(lines.length).toBe(1);
});

test('a log shows that a study has begun, although no run has ended', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { lines, wait } = await started('repeat: 10');
  wait(5_000);
  expect(lines).toEqual([expect.stringMatching(/^0 of 10 runs/)]);
});
