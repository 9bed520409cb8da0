import { describe, expect, test } from 'vitest';
import { findFix } from '../../../sim/why/fixes.ts';
import { runToCompletion } from '../../../sim/why/question.ts';
import { labFor, planWith } from './timed-relays.ts';

const call = (at: string, node = 1, hops = 1) => `{ at: ${at}, call: { node: ${node}, hops: ${hops} } }`;
const crash = (at: string, node: number) => `{ at: ${at}, crash: ${node} }`;

describe('luck', () => {
  test('is no cure: with the trait, it fails with other delays', () => {
    const lab = labFor(planWith(`script: ${call('1s')}, expect: { on time and careful: always }`));
    expect(runToCompletion(findFix(lab))).toEqual([]);
    expect(lab.notes).toMatchInlineSnapshot(`
      [
        "from event 0 {} with { careful: true, quick: false }: holds",
        "from event 0 { delays: { fromUs: 0, seed: 1 } } with { careful: true, quick: false }: fails",
        "from event 0 {} with { careful: false, quick: true }: fails",
        "from event 0 {} with { careful: true, quick: true }: holds",
        "from event 0 { delays: { fromUs: 0, seed: 1 } } with { careful: true, quick: true }: fails",
      ]
    `);
  });
});

test('a cure is tried as it is, with three sets of other delays, and by hand', () => {
  const lab = labFor(planWith(`faults: ${crash('1s', 0)}, expect: { careful or quick: always }`));
  expect(runToCompletion(findFix(lab))).toEqual([['careful', true]]);
  expect(lab.notes).toMatchInlineSnapshot(`
    [
      "from event 0 {} with { careful: true, quick: false }: holds",
      "from event 0 { delays: { fromUs: 0, seed: 1 } } with { careful: true, quick: false }: holds",
      "from event 0 { delays: { fromUs: 0, seed: 2 } } with { careful: true, quick: false }: holds",
      "from event 0 { delays: { fromUs: 0, seed: 3 } } with { careful: true, quick: false }: holds",
      "by hand { afterEvent: 0, actions: [] } with { careful: true, quick: false }: holds",
    ]
  `);
});
