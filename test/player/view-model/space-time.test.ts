import { describe, expect, it, test } from 'vitest';
import type { LogEntry } from '../../../player/timeline/log-entry.ts';
import { NO_FILTER, parseFilter } from '../../../player/view-model/log-filter.ts';
import {
  busiestProcesses,
  chooseDiagram,
  chooseLanes,
  findLossEnd,
  latestRows,
  senderRows,
} from '../../../player/view-model/space-time.ts';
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

  it.each([
    [0, 10, 5],
    [0, 20, 15],
    [40, 0, 5],
  ])('ends a lost message from %i to %i at %i, between the last two lanes on its way', (from, to, end) => {
    expect(findLossEnd(from, to, 10)).toBe(end);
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

describe('the diagram of a network with more nodes than lanes', () => {
  const script = 'script: { at: 5s, lookup: { node: n1, key: 9 } }';
  const view = viewAt(`system: chord\nduration: 9s\nnodes: 30\nnetwork: { latency: 40ms }\n${script}`, 5.5);
  const room = { lanes: 6, rows: 12 };

  it.each([[[]], [[20]], [[3, 20, 25]]])(
    'with the chosen nodes %j fills its rows with events of its lanes',
    (chosen) => {
      const { processes, rows, hidesNodes } = chooseDiagram(view, NO_FILTER, chosen, room);
      const route = view.scene.steps.flatMap(({ from, to }) => [from, to]);
      expect(hidesNodes).toBe(true);
      expect(processes).toEqual(expect.arrayContaining(chosen.length > 0 ? chosen : [1, ...route]));
      expect(rows).toHaveLength(room.rows);
      expect(rows.filter(({ event, process }) => event < view.events && !processes.includes(process))).toEqual([]);
    },
  );

  it('gives its lanes to the client and the latest steps of a route that is too long', () => {
    const [first, last] = [view.scene.steps[0], view.scene.steps.findLast(({ isReply }) => !isReply)];
    expect(last.to).not.toBe(first.to);
    const { processes } = chooseDiagram(view, NO_FILTER, [], { ...room, lanes: 2 });
    expect(new Set(processes)).toEqual(new Set([first.from, last.to]));
  });

  it('has a row for each of the latest matches of a filter', () => {
    const filter = parseFilter('kind:timer');
    const timers = view.entries.filter(({ kind }) => kind === 'timer');
    expect(chooseDiagram(view, filter, [], room).rows).toEqual(timers.slice(-room.rows));
  });
});

test('a diagram whose nodes all have a lane leaves out no event', () => {
  const view = viewAt(GREETINGS, 7);
  const { rows, hidesNodes } = chooseDiagram(view, NO_FILTER, [], { lanes: 3, rows: 8 });
  expect([rows, hidesNodes]).toEqual([latestRows(NO_FILTER, view, 8), false]);
});
