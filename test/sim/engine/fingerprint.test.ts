/** The fingerprints of the shipped scenarios pin its bits; these tests say what it covers. */
import { describe, expect, test } from 'vitest';
import { Fingerprint } from '../../../sim/engine/fingerprint.ts';
import { at, does, MS, runToEnd } from '../../support/engine/scripted-runs.ts';
import { doing } from '../../support/engine/scripted-system.ts';

describe('the fingerprint', () => {
  const withVerdict = (verdict: string, hops?: number) => {
    const judge = { verdict: () => ({ verdict, ...(hops !== undefined && { measures: { hops } }) }) };
    return runToEnd({ system: { judge }, actions: [does(1, 0)] }).fingerprint;
  };

  test('includes verdicts and their measures', () => {
    const measured = [0, 1, 1.5, 2 ** 40].map((hops) => withVerdict('correct', hops));
    expect(new Set([withVerdict('correct'), withVerdict('wrong'), ...measured]).size).toBe(6);
  });

  test('includes aborted operations', () => {
    const crashAfter = (operation: ReturnType<typeof doing>) => runToEnd({ actions: [operation, at(2, 'crash', 0)] });
    expect(crashAfter(doing(MS, 0, [])).fingerprint).not.toBe(crashAfter(does(1, 0)).fingerprint);
  });

  test('has sixteen hexadecimal digits, with zeros in front', () => {
    const fingerprint = new Fingerprint();
    fingerprint.restore({ high: 1, low: -1 });
    expect(fingerprint.text).toBe('00000001ffffffff');
  });
});
