import { describe, expect, test } from 'vitest';
import { Fingerprint, hashText } from '../../../sim/engine/fingerprint.ts';

describe('a fingerprint', () => {
  const textAfter = (change: (fingerprint: Fingerprint) => void) => {
    const fingerprint = new Fingerprint();
    change(fingerprint);
    return fingerprint.text;
  };
  const mixed = (...values: readonly number[]) =>
    textAfter((fingerprint) => {
      for (const value of values) fingerprint.mix(value);
    });

  test('begins with the digits of π, and keeps zeros in front', () => {
    expect(mixed()).toBe('243f6a8885a308d3');
    expect(textAfter((each) => each.restore({ high: 1, low: -1 }))).toBe('00000001ffffffff');
  });

  test('takes an event as three numbers', () => {
    expect(textAfter((each) => each.mixEvent(5, -6, 7))).toBe(mixed(5, -6, 7));
  });

  test.each([
    [7, 7, 0],
    [3 * 2 ** 32 + 5, 5, 3],
    [0.25, 250_000, 0],
  ])('takes %d as the halves %d and %d', (value, low, high) => {
    expect(textAfter((each) => each.mixNumber(value))).toBe(mixed(low, high));
  });

  test('takes texts by FNV-1a', () => {
    expect(['', 'a', 'foobar'].map((text) => hashText(text) >>> 0)).toEqual([0x811c9dc5, 0xe40c292c, 0xbf9cf968]);
  });
});
