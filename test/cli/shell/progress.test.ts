import { describe, expect, test } from 'vitest';
import { barLine, costLine, Progress, progressLine, timeLeft } from '../../../cli/shell/progress.ts';
import { StatusLine } from '../../../cli/shell/status-line.ts';

const SECOND = 1_000_000;

describe('progress', () => {
  test('says how far the run is, how fast, and how long it will take', () => {
    const position = { nowUs: 200.7 * SECOND, events: 1_234_567 };
    expect(progressLine(position, 600 * SECOND, 4_000)).toBe(
      '3m20s of 10m (33%), 1,234,567 events, 309,000/s, about 8 s left',
    );
  });

  test('does not estimate the time left too early', () => {
    expect(progressLine({ nowUs: 0, events: 10 }, 600 * SECOND, 1)).toBe('0us of 10m (0%), 10 events, 10,000/s');
  });

  test('ends with the total time and rate', () => {
    expect(costLine({ nowUs: 600 * SECOND, events: 260_967 }, 1_240)).toBe(
      '10m of virtual time in 1.2 s: 260,967 events, 210,000/s',
    );
    expect(costLine({ nowUs: SECOND, events: 5 }, 900_000)).toBe('1s of virtual time in 15 min: 5 events, 0.00556/s');
  });

  /** What is written when the run is looked at every so often. */
  function written(isTerminal: boolean, everyMs: number, untilMs: number): readonly string[] {
    const texts: string[] = [];
    let nowMs = 0;
    const err = { write: (text: string) => texts.push(text), isTerminal, columns: 40 };
    const progress = new Progress({ err, nowMs: () => nowMs }, 100 * SECOND);
    for (; nowMs <= untilMs; nowMs += everyMs) progress.tick({ nowUs: nowMs * 100, events: nowMs });
    progress.finish({ nowUs: untilMs * 100, events: untilMs });
    return texts;
  }

  test('is one line on a terminal, updated ten times a second, cut to the width, and cleared at the end', () => {
    const texts = written(true, 30, 1_000);
    const drawn = texts.filter((text) => text.startsWith('\r') && text.length > 4);
    expect(drawn.length).toBeGreaterThan(5);
    expect(drawn.length).toBeLessThanOrEqual(10);
    for (const text of drawn) {
      expect(text.endsWith('\u001b[K')).toBe(true);
      expect(text.length).toBeLessThanOrEqual(1 + 39 + 3);
    }
    expect(texts.at(-2)).toBe('\r\u001b[K');
    expect(texts.at(-1)).toMatch(/^100ms of virtual time in 1\.0 s: .*\n$/);
  });

  test('is a new line from time to time elsewhere, and none for a short run', () => {
    expect(written(false, 100, 4_000)).toHaveLength(1);
    const texts = written(false, 100, 100_000);
    expect(texts).toHaveLength(5);
    for (const text of texts) expect(text).toMatch(/^[\w ().,:/%]+\n$/);
  });
});

describe('progress at the limits', () => {
  test.each([
    [0, 0, '0us of 0us (100%), 5 events, 5/s, about 0 s left'],
    [999_999, 100 * SECOND, '999.999ms of 1m40s (0%), 5 events, 5/s'],
    [2 * SECOND, 100 * SECOND, '2s of 1m40s (2%), 5 events, 5/s'],
    [1.9 * SECOND, 90 * SECOND, '1s of 1m30s (2%), 5 events, 5/s, about 46 s left'],
  ])('at %i of %i us', (nowUs, limitUs, line) => {
    expect(progressLine({ nowUs, events: 5 }, limitUs, 1_000)).toBe(line);
  });

  test('has rates with few digits, also if no time has passed', () => {
    expect(costLine({ nowUs: 0, events: 5 }, 0)).toBe('0us of virtual time in 0 ms: 5 events, 5,000/s');
    expect(barLine(1, 2, 'run', 0.004_123)).toBe('[############            ] 1 of 2 runs, 4.1/s');
  });

  test('in a log comes after five seconds, and then at least each minute', () => {
    let nowMs = 0;
    const times: number[] = [];
    const err = { write: () => times.push(nowMs / 1000), isTerminal: false, columns: 80 };
    const progress = new Progress({ err, nowMs: () => nowMs }, SECOND);
    for (; nowMs <= 200_000; nowMs += 500) progress.tick({ nowUs: 0, events: 0 });
    expect(times).toEqual([5, 15, 35, 75, 135, 195]);
  });

  test('on a terminal leaves the last column free, and is cleared once', () => {
    let nowMs = 0;
    const texts: string[] = [];
    const shell = {
      err: { write: (text: string) => texts.push(text), isTerminal: true, columns: 5 },
      nowMs: () => nowMs,
    };
    const [line, progress] = [new StatusLine(shell), new Progress(shell, SECOND)];
    line.leave();
    nowMs = 100;
    line.show(() => 'abcdefg');
    line.leave();
    line.leave('end');
    progress.tick({ nowUs: 0, events: 0 });
    progress.clear();
    expect(texts).toEqual(['\rabcd\u001b[K', '\r\u001b[K', 'end\n', '\r0us \u001b[K', '\r\u001b[K']);
  });
});

test.each([
  [0, '0 s'],
  [1_001, '2 s'],
  [9_999, '10 s'],
  [10_000, '10 s'],
  [119_400, '119 s'],
  [119_500, '2 min'],
  [3_600_000, '60 min'],
])('%i ms are left: %s', (ms, text) => {
  expect(timeLeft(ms)).toBe(text);
});

test.each([
  [0.4, '0 ms'],
  [999, '999 ms'],
  [1_000, '1.0 s'],
  [9_949, '9.9 s'],
  [10_000, '10 s'],
])('a run took %d ms: %s', (ms, text) => {
  expect(costLine({ nowUs: 0, events: 1 }, ms)).toContain(`in ${text}: 1 event, `);
});
