import { describe, expect, it, test } from 'vitest';
import { nextSpeed, parseSpeed, type Speed, speedText } from '../../../player/pacing/speed.ts';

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

test('a speed may be less than one, and one outside the table finds its neighbours', () => {
  expect(parseSpeed('0.5/s')).toEqual({ kind: 'events', perSecond: 0.5 });
  expect([nextSpeed({ kind: 'events', perSecond: 6e8 }, 1), nextSpeed({ kind: 'time', factor: 2 }, -1)]).toEqual([
    { kind: 'time', factor: 0.01 },
    { kind: 'time', factor: 1 },
  ]);
});
