// The corrected protocol under random joins, failures that the environment may allow, and stabilizations, one atomic
// step at a time.

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isFull, runs } from '../../../support/long.ts';
import { checkProperty } from '../../../support/property.ts';
import { Ring } from '../ring.ts';

const KEPT = [
  'inductive invariant',
  'valid ring',
  'no duplicates',
  'ordered successor lists',
  'one live successor',
  'sufficient principals',
];

type Step =
  | { readonly kind: 'join'; readonly id: number }
  | { readonly kind: 'fail'; readonly of: number }
  | { readonly kind: 'restart'; readonly of: number }
  | { readonly kind: 'stabilize'; readonly of: number };

interface History {
  readonly successors: number;
  readonly ids: readonly number[];
  readonly steps: readonly Step[];
}

const ID_BITS = 5;
const id = fc.nat(31);

const anyStep: fc.Arbitrary<Step> = fc.oneof(
  { weight: 3, arbitrary: id.map((given): Step => ({ kind: 'join', id: given })) },
  { weight: 3, arbitrary: id.map((of): Step => ({ kind: 'fail', of })) },
  { weight: 1, arbitrary: id.map((of): Step => ({ kind: 'restart', of })) },
  { weight: 5, arbitrary: id.map((of): Step => ({ kind: 'stabilize', of })) },
);

const history: fc.Arbitrary<History> = fc.integer({ min: 1, max: 3 }).chain((successors) =>
  fc.record({
    successors: fc.constant(successors),
    ids: fc.uniqueArray(id, { minLength: successors + 1, maxLength: successors + 5 }),
    steps: fc.array(anyStep, { minLength: 1, maxLength: 40 }),
  }),
);

/** The live members, by identifier. */
function members(ring: Ring): readonly number[] {
  const { world } = ring.simulation;
  const ids: number[] = [];
  for (let address = 0; address < world.size; address++) {
    const { state, boot } = world.process(address);
    if (world.alive(address) && state.phase === 'member') ids.push(boot.me.id);
  }
  return ids.sort((a, b) => a - b);
}

/** A number selects one of the live members, so that most steps do something. */
function one(ids: readonly number[], n: number): number {
  return ids[n % ids.length];
}

function take(ring: Ring, next: Step, joined: Set<number>): void {
  const there = members(ring);
  if (next.kind === 'join') {
    if (joined.has(next.id)) return;
    joined.add(next.id);
    ring.join(next.id, one(there, next.id));
  } else if (next.kind === 'fail') {
    ring.fail(one(there, next.of), true);
  } else if (next.kind === 'restart') {
    const gone = [...joined].filter((known) => !there.includes(known));
    if (gone.length > 0) ring.restart(one(gone, next.of));
  } else {
    ring.at(one(there, next.of), 'stabilize');
  }
}

/** Plays the history, looking at the properties after every event of the engine. */
function play(
  { successors, ids, steps }: History,
  variant: string,
  traits: Readonly<Record<string, boolean>> = {},
): Ring {
  const look = (ring: Ring) => {
    for (const name of KEPT) {
      const violation = ring.violation(name);
      if (violation !== null) throw new Error(`${name}: ${violation}`);
    }
  };
  const settings = { idBits: ID_BITS, ids, successors, replicas: 1, maintenance: 'off' };
  const ring = new Ring({ variant, traits, settings }, look);
  const joined = new Set(ids);
  for (const next of steps) take(ring, next, joined);
  return ring;
}

describe('the corrected protocol', () => {
  test('keeps its inductive invariant after every step, and becomes ideal when nothing more happens', async () => {
    await fc.assert(
      fc.property(history, (given) => {
        const ring = play(given, 'correct');
        // Each round corrects at least one more place of the lists, and moves each newcomer one place nearer.
        const rounds = 2 * (members(ring).length + given.successors);
        for (let round = 0; round < rounds; round++) ring.each(members(ring), 'stabilize');
        expect(ring.violation('ideal pointers')).toBe(null);
        ring.each(members(ring), 'stabilize');
        expect(ring.violation('ideal pointers'), 'and it stays so').toBe(null);
      }),
      { numRuns: isFull ? 120 : 10 },
    );
  });

  // Each of the corrections is needed: without it, the same histories find a violation.
  test.each([
    ['adoptsUnchecked', true, 'a candidate is adopted without asking it'],
    ['joinsWithList', false, 'a joiner knows one successor only'],
  ])(
    'does not with %s: %s, %s',
    async (trait, value) => {
      const outcome = await checkProperty(
        fc.property(history, (given) => {
          play(given, 'correct', { [trait]: value as boolean });
        }),
        { numRuns: runs(400), seed: 7, endOnFailure: true },
      );
      expect(outcome.failed).toBe(true);
    },
    120_000,
  );
});

test('without rectify a dead predecessor stays, and the ring never becomes ideal', () => {
  const ring = Ring.manual('correct', ID_BITS, [3, 12, 20, 28], { successors: 2, replicas: 1 });
  const twin = new Ring({
    variant: 'correct',
    traits: { rectifies: false },
    settings: { idBits: ID_BITS, ids: [3, 12, 20, 28], successors: 2, replicas: 1, maintenance: 'off' },
  });
  for (const candidate of [ring, twin]) {
    expect(candidate.fail(12, true)).toBe(true);
    for (let round = 0; round < 4; round++) candidate.each([3, 20, 28], 'stabilize');
  }
  expect(ring.violation('ideal pointers')).toBe(null);
  expect(twin.violation('ideal pointers')).toBe('20: its predecessor is 12, it should be 3');
});

test('the original protocol does not keep the invariant', async () => {
  const outcome = await checkProperty(
    fc.property(history, (given) => {
      play(given, 'paper');
    }),
    { numRuns: runs(400), seed: 7, endOnFailure: true },
  );
  expect(outcome.failed).toBe(true);
});
