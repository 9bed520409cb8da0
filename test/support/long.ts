// How much a run of the tests covers. Vitest sets `MODE`, and `test/README.md` explains the modes.

/** Whether cross products are complete, as in `npm run test:all`. `.ci/run` takes a sample. */
export const isFull = process.env.MODE === 'all';

/** Whether tests that take more than a second or two run, as in `.ci/run` and `npm run test:all`. */
export const isLong = isFull || process.env.MODE === 'ci';

/** `PEERSCOPE_CASES=20` runs twenty times the random cases. */
export const CASE_FACTOR = Number(process.env.PEERSCOPE_CASES ?? 1);
if (!(CASE_FACTOR > 0)) throw new Error('PEERSCOPE_CASES must be a positive number');

/** This number of random cases in `npm run test:all`, and otherwise a third of it. */
export function runs(count: number): number {
  return isFull ? count : Math.ceil(count / 3);
}

/** All cases in `npm run test:all`, and otherwise each n-th case. */
export function eachNth<T>(n: number, all: readonly T[]): readonly T[] {
  return isFull ? all : all.filter((_, index) => index % n === 0);
}

/**
 * The rows that one column of a cross product runs: all rows in `npm run test:all`. Otherwise the
 * rows are dealt round-robin to the columns, so that each row and each column occurs.
 */
export function sample<Row, Column>(rows: readonly Row[], column: Column, columns: readonly Column[]): readonly Row[] {
  const position = columns.indexOf(column);
  if (position < 0) throw new Error(`${column} is not one of the columns`);
  return isFull ? rows : rows.filter((_, index) => index % columns.length === position % rows.length);
}
