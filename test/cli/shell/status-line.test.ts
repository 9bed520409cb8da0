import { expect, test } from 'vitest';
import { bar, StatusLine } from '../../../cli/shell/status-line.ts';

const sink = (isTerminal: boolean, columns = 80) => ({ write: () => {}, isTerminal, columns });

test('a bar is full at the end', () => {
  expect([0, 0.5, 0.99, 1].map(bar)).toEqual([
    '[                        ]',
    '[############            ]',
    '[####################### ]',
    '[########################]',
  ]);
});

/** When a status line writes, if it may do so at each millisecond. */
function writtenAt(isTerminal: boolean, untilMs: number, ...limits: readonly number[]): readonly number[] {
  const times: number[] = [];
  let nowMs = 0;
  const err = { ...sink(isTerminal), write: () => void times.push(nowMs) };
  const line = new StatusLine({ err, nowMs: () => nowMs }, ...limits);
  for (; nowMs <= untilMs; nowMs++) line.show(() => 'text');
  return times;
}

test('a status line is updated ten times a second, and elsewhere written ever less often', () => {
  expect(writtenAt(true, 350)).toEqual([100, 200, 300]);
  expect(writtenAt(false, 100_000)).toEqual([]);
  expect(writtenAt(false, 100, 10, 40)).toEqual([10, 30, 70]);
  expect(writtenAt(false, 35, 10)).toEqual([10, 20, 30]);
});
