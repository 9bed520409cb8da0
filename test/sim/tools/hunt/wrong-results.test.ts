import { expect, test, vi } from 'vitest';
import { search } from '../../../../lib/index.ts';
import { simulate } from '../../../../lib/test.ts';
import { copies } from '../../../support/systems/copies.ts';

/** One result in five is wrong. */
function searchWith(bound: object, parts = {}, options = {}) {
  vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  const workload = [{ echo: { every: '1s' } }, { echo: { every: '4s', reply: 'wrong' } }];
  return search(
    copies,
    { nodes: 2, duration: '20s', workload, expect: [bound, { progress: 'always' }], ...parts },
    { runs: 1, ...options },
  );
}

test.each([{ 'echos correct': '100%' }, { 'echos correct': { 'at least': '90%' } }, { 'echos wrong': 0 }])(
  'wrong results that violate %j are a counterexample, which fails by itself',
  async (bound) => {
    const { counterexample } = await searchWith(bound);
    expect(simulate(copies, counterexample?.scenario).finish().failures).toEqual([
      expect.stringMatching(/^correct results/),
    ]);
  },
);

test('a search passes with what it was not asked to check, and warns of it', async () => {
  const { result, warnings } = await searchWith(
    { 'echos wrong': { 'at most': '50%' } },
    { faults: [{ at: '1s', restart: 0 }] },
    { run: 5 },
  );
  expect(result).toBe('passed');
  expect(warnings).toEqual(
    [/"run".*runs/, /echos wrong/, /wrong results/, /never changed.*restart/].map((text) =>
      expect.stringMatching(text),
    ),
  );
});
