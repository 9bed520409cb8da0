import { describe, expect, it, test } from 'vitest';
import type { LogEntry } from '../../../session/playback/event-log.ts';
import { Player } from '../../../session/playback/player.ts';
import { busiestProcesses, chooseLanes, latestRows, senderRows } from '../../../session/view/space-time.ts';
import { Texts } from '../../../session/view/texts.ts';
import { loadText } from '../../support/load-text.ts';
import { entryWith } from '../fixtures.ts';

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

const { plan: lossyPlan } = loadText(`system: greeters
duration: 10s
nodes: 4
network: { latency: 20ms, loss: 10% }
workload: [ { greet: { rate: 1/s } } ]
faults: [ { at: 3s, crash: greeter-1 } ]
`);
const player = new Player(lossyPlan);
player.forward(4_600_000);
const lossyTexts = new Texts(lossyPlan.system, player.simulation.world);
const { entries } = player.log;
const line = (entry: LogEntry) =>
  `${entry.event} ${lossyTexts.name(entry.process)} ${entry.kind} ${lossyTexts.entry(entry)}`;

test('a space-time diagram has rows and lanes for the latest events', async () => {
  const rows = latestRows({ nodes: [], kinds: [], words: [] }, { entries, texts: lossyTexts } as never, 30);
  const rowOf = senderRows(rows);
  const lanes = [
    chooseLanes(rows, [], 9),
    chooseLanes(rows, [], 2),
    chooseLanes(rows, [2], 2),
    chooseLanes(rows, [3, 1, 0], 2),
  ];
  const most = [
    busiestProcesses(rows, [0, 1, 2, 3], 2),
    busiestProcesses(rows, [3, 1], 1),
    busiestProcesses(rows, [3, 1], 5),
  ];
  const lines = [
    ...rows.map((row, index) => `${index}: ${line(row)}, sent in row ${rowOf(row)}`),
    `lanes: ${lanes.join(' | ')}`,
    `busiest: ${most.join(' | ')}`,
  ];
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('testdata/space-time.txt');
});
