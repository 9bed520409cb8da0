/** Whether this is `npm run test:long`, which also repeats experiments that take more than a few seconds. */
export const isLong = process.env.PEERSCOPE_LONG === '1';

/** Whether this is `npm run test:random`: the long tests with new random cases. */
export const isRandom = process.env.PEERSCOPE_RANDOM === '1';

/** `PEERSCOPE_CASES=20` runs the model-based tests with twenty times their cases. */
export const CASE_FACTOR = Number(process.env.PEERSCOPE_CASES ?? 1);
if (!(CASE_FACTOR > 0)) throw new Error('PEERSCOPE_CASES must be a positive number');

/** This number of random cases in the long tests, and a third of it in the others. */
export function runs(count: number): number {
  return isLong ? count : Math.ceil(count / 3);
}

/** Each n-th of them, or all in the long tests. */
export function eachNth<T>(n: number, all: readonly T[]): readonly T[] {
  return isLong ? all : all.filter((_, index) => index % n === 0);
}
