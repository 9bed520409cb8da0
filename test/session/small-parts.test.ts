/** The small functions of a session: speeds, the filter of the log, rows of bars, clocks, lanes. */
import { describe, expect, it, test } from 'vitest';
import type { LogEntry } from '../../session/playback/event-log.ts';
import { Player } from '../../session/playback/player.ts';
import { nextSpeed, parseSpeed, type Speed, speedText } from '../../session/playback/speed.ts';
import { extractEmbeddedRun } from '../../session/recording/html-file.ts';
import { Follower } from '../../session/view/follower.ts';
import { filterText, isFiltering, lastMatching, parseFilter } from '../../session/view/log-filter.ts';
import { busiestProcesses, chooseLanes, latestRows, senderRows } from '../../session/view/space-time.ts';
import { downsample, sparkline } from '../../session/view/sparkline.ts';
import { Texts } from '../../session/view/texts.ts';
import { clockText, shortDuration } from '../../session/view/view-model.ts';
import { loadText } from '../support/load-text.ts';
import { TestClock } from '../support/ui/clock.ts';

describe('a speed', () => {
  it('can be faster and slower, up to the ends', () => {
    const faster = [{ kind: 'events', perSecond: 0.5 } as Speed];
    for (let i = 0; i < 15; i++) faster.push(nextSpeed(faster[i], 1));
    expect(faster.map(speedText).join(', ')).toBe(
      '0.5 events/s, 1 event/s, 4 events/s, 16 events/s, ×0.01, ×0.03, ×0.1, ×0.3, ×1, ×3, ×10, ×30, ×100, ×1000, max, max',
    );
    const slower = [{ kind: 'max' } as Speed];
    for (let i = 0; i < 14; i++) slower.push(nextSpeed(slower[i], -1));
    expect(slower.map(speedText)).toEqual([...faster.slice(1, -1).reverse(), faster[1]].map(speedText));
  });

  it.each([
    ['0.1', '×0.1'],
    ['x10', '×10'],
    ['10x', '×10'],
    [' ×2.5 ', '×2.5'],
    ['4/s', '4 events/s'],
    ['1 event/s', '1 event/s'],
    ['2.5 events/s', '2.5 events/s'],
    ['MAX', 'max'],
    ['0', null],
    ['0/s', null],
    ['-1', null],
    ['fast', null],
    ['4/m', null],
  ])('%j is %j', (text, expected) => {
    const speed = parseSpeed(text);
    expect(speed && speedText(speed)).toBe(expected);
  });
});

const { plan } = loadText(`system: greeters
duration: 10s
nodes: 4
network: { latency: 20ms, loss: 10% }
workload: [ { greet: { rate: 1/s } } ]
faults: [ { at: 3s, crash: greeter-1 } ]
`);
const player = new Player(plan);
player.forward(4_600_000);
const texts = new Texts(plan.system, player.simulation.world);
const { entries } = player.log;
const line = (entry: LogEntry) => `${entry.event} ${texts.name(entry.process)} ${entry.kind} ${texts.entry(entry)}`;

describe('the filter of the log', () => {
  const FILTERS = [
    '',
    'node:greeter-1',
    'kind:loss,fault',
    'node:greeter-0,greeter-3 kind:out',
    'HELLO greeter-2',
    'node:nobody',
  ];

  it('chooses the last lines that pass', async () => {
    const lines = FILTERS.flatMap((text) => {
      const filter = parseFilter(text);
      if ('error' in filter) throw new Error(filter.error);
      const found = lastMatching(filter, entries, texts, 4).map((entry) => `  ${line(entry)}`);
      return [`"${filterText(filter)}"${isFiltering(filter) ? '' : ', all'}`, ...found];
    });
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('filtered.txt');
  });

  it('says which kinds there are', () => {
    expect(parseFilter('a kind:nothing')).toEqual({
      error:
        'there is no kind "nothing"; expected one of message, request, reply, failure, timer, operation, outcome, note, loss, fault, property, start, leave, network, schedule',
    });
    expect(parseFilter('node:,a, kind:t x  y')).toEqual({ nodes: ['a'], kinds: ['timer'], words: ['x', 'y'] });
  });
});

test('a space-time diagram has rows and lanes for the latest events', async () => {
  const rows = latestRows({ nodes: [], kinds: [], words: [] }, { entries, texts } as never, 30);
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
  await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('space-time.txt');
});

test.each([
  [[0, 0, 0], 5, '▁▁▁'],
  [[3, 3], 5, '▄▄'],
  [[0, 1, 2, 3, 4, 5, 6, 7], 8, '▁▂▃▄▅▆▇█'],
  [[0, Number.NaN, 8], 3, '▁ █'],
  [[Number.NaN], 3, ' '],
  [[], 3, ''],
  [[0, 0, 4, 4, 8, 8], 3, '▁▅█'],
])('the bars of %j in %i columns', (values, columns, bars) => {
  expect(sparkline(values, columns)).toBe(bars);
});

test('thinned values are means, without those that are missing', () => {
  expect(downsample([1, 3, Number.NaN, 5, Number.NaN, Number.NaN], 3)).toEqual([2, 5, Number.NaN]);
  expect(downsample([1, 2, 3, 4, 5], 2)).toEqual([1.5, 4]);
  expect(downsample([1, 2], 0)).toEqual([]);
  expect(downsample([1, 2], 2)).toEqual([1, 2]);
});

test.each([
  [1_234_567, 59_999_999, '01.234567'],
  [1_234_567, 60_000_000, '00:01.234567'],
  [3_661_000_001, 3_599_999_999, '01:01.000001'],
  [3_661_000_001, 3_600_000_000, '1:01:01.000001'],
])('%i us in a run of %i us is %s', (us, durationUs, text) => {
  expect(clockText(us, durationUs)).toBe(text);
});

test.each([
  [999, '999us'],
  [1_000, '1.00ms'],
  [12_345, '12.3ms'],
  [100_000, '100ms'],
  [999_000, '999ms'],
  [1_000_000, '1.00s'],
  [59_900_000, '59.9s'],
  [60_000_000, '1m'],
  [61_400_000, '1m1s'],
  [-2_000, '-2.00ms'],
])('%i us is short: %s', (us, text) => {
  expect(shortDuration(us)).toBe(text);
});

test('a page that was exported has its run, and other texts have none', () => {
  const page = '<!doctype html><p></p><script type="application/json" id="run">{"a":\n1}</script>';
  expect([extractEmbeddedRun(page), extractEmbeddedRun(page.slice(1)), extractEmbeddedRun('<!doctype html>')]).toEqual([
    { a: 1 },
    null,
    null,
  ]);
});

test('an answer stays for 1.5 seconds while the run plays, unless the user chose it', () => {
  const run = new Player(plan);
  const clock = new TestClock();
  const follow = new Follower(run, clock);
  const idAfter = (ms: number) => {
    clock.pass(ms);
    return follow.current(true, false)?.id;
  };
  run.forward(2_500_000);
  const first = idAfter(0);
  run.forward(6_000_000);
  expect([idAfter(0), idAfter(1_499)]).toEqual([first, first]);
  const next = idAfter(1);
  expect(next).not.toBe(first);
  follow.next();
  expect([idAfter(0), idAfter(9_000)]).toEqual([next, next]);
  follow.release();
  expect(follow.current(true, true)?.id).toBe(next);
});
