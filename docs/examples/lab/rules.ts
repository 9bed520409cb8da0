/**
 * Two rules of Chord for you to write. All arguments are identifiers: whole numbers on a circle,
 * where 0 follows `size - 1`. An interval runs clockwise, so (28, 3] on a circle of size 32 holds
 * 29, 30, 31, 0, 1, 2 and 3. An interval from an identifier to itself goes round the whole circle.
 */

/**
 * The rule of `find_successor`: does `key` belong to the successor of peer `n`? If so, the lookup
 * ends. If not, it goes on to a peer that is closer to the key.
 *
 * A key belongs to the first peer at or after it. A peer that is alone is its own successor.
 */
export function successorOwns(n: number, successor: number, key: number, size: number): boolean {
  throw new Error(`Write successorOwns in rules.ts. It was called with (${n}, ${successor}, ${key}, ${size}).`);
}

/**
 * The rule of `notify`: the peer `other` thinks that it might be the predecessor of peer `n`.
 * Should `n` take it in place of `predecessor`?
 *
 * The true predecessor is the closest peer before `n`. `predecessor` is null if `n` knows none.
 */
export function acceptsPredecessor(n: number, predecessor: number | null, other: number, size: number): boolean {
  throw new Error(
    `Write acceptsPredecessor in rules.ts. It was called with (${n}, ${predecessor}, ${other}, ${size}).`,
  );
}
