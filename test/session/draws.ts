/** Draws for tests that pin their results: the same on every machine, and in every mode of the tests. */
export function drawsOf(seed: number) {
  let state = (seed * 1_000_003 + 12_345) % 2_147_483_647;
  const below = (count: number) => {
    state = (state * 48_271) % 2_147_483_647;
    return Math.floor((state / 2_147_483_647) * count);
  };
  const oneOf = <const T>(list: readonly T[]): T => list[below(list.length)];
  return { below, oneOf };
}

export type Draws = ReturnType<typeof drawsOf>;
