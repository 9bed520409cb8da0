import { describe, expect, it, test } from 'vitest';
import type { LogEntry } from '../../../session/playback/log-entry.ts';
import { NO_FILTER } from '../../../session/view/log-filter.ts';
import { busiestProcesses, chooseLanes, latestRows, senderRows } from '../../../session/view/space-time.ts';
import { entryWith } from '../fixtures.ts';
import { GREETINGS, viewAt } from '../open.ts';

describe('a space-time diagram', () => {
  const row = (process: number, peer = -1, parts: Partial<LogEntry> = {}) => entryWith({ process, peer, ...parts });

  it('has lanes for the partners of a chosen process before the latest others', () => {
    const rows = [row(1, 5), row(5, 2), row(0), row(3, 4)];
    expect([2, 3, 4, 9].map((most) => chooseLanes(rows, [5], most))).toEqual([
      [2, 5],
      [1, 2, 5],
      [1, 2, 3, 5],
      [0, 1, 2, 3, 4, 5],
    ]);
    expect(busiestProcesses([row(1, 5), row(2, 5), row(2), row(0)], [5, 0, 1, 2], 2)).toEqual([2, 5]);
  });

  it('draws a message from the first row of the event that sent it', () => {
    const rowOf = senderRows([-1, 0, 0, 4].map((sequence, timeUs) => row(0, -1, { sequence, timeUs })));
    expect([0, 4, -1].map((cause) => rowOf({ cause, bornUs: 2 }))).toEqual([1, 3, 2.4]);
  });
});

test('the rows are the latest events, without those of the network', () => {
  const rows = latestRows(NO_FILTER, viewAt(GREETINGS, 2.07), 4);
  expect(rows.map(({ event, kind }) => `${event} ${kind}`)).toEqual([
    '8 reply',
    '8 outcome',
    '9 operation',
    '12 request',
  ]);
});
