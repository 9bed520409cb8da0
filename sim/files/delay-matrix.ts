/** The delays between all hosts, and the two ways to find those that a file lacks. */
import { counted } from '../base/format.ts';
import { type Notes, refuse } from './reading.ts';

/** 16 million delays. */
const MAX_HOSTS = 4_000;

export class DelayMatrix {
  readonly size: number;
  /** Row by row; NaN where a delay is missing. */
  readonly valuesUs: Float64Array;

  constructor(size: number) {
    if (size > MAX_HOSTS) refuse({ found: `${size} hosts`, expected: `at most ${MAX_HOSTS}` });
    this.size = size;
    this.valuesUs = new Float64Array(size * size).fill(Number.NaN);
    for (let host = 0; host < size; host++) this.set(host, host, 0);
  }

  get(from: number, to: number): number {
    return this.valuesUs[from * this.size + to];
  }

  has(from: number, to: number): boolean {
    return !Number.isNaN(this.get(from, to));
  }

  set(from: number, to: number, us: number): void {
    this.valuesUs[from * this.size + to] = us;
  }

  rowOf(from: number): Float64Array {
    return this.valuesUs.subarray(from * this.size, (from + 1) * this.size);
  }

  /** Gives a missing delay that of the other direction. @returns the pairs that have neither. */
  mirror(): { readonly mirrored: number; readonly missing: readonly (readonly [number, number])[] } {
    const missing: (readonly [number, number])[] = [];
    let mirrored = 0;
    for (let b = 0; b < this.size; b++) {
      for (let a = 0; a < b; a++) {
        if (this.has(a, b) !== this.has(b, a)) mirrored++;
        if (this.has(a, b) && !this.has(b, a)) this.set(b, a, this.get(a, b));
        else if (this.has(b, a) && !this.has(a, b)) this.set(a, b, this.get(b, a));
        else if (!this.has(a, b)) missing.push([a, b]);
      }
    }
    return { mirrored, missing };
  }

  /** For measurements: a pair without data gets the median of the row. */
  fillWithMedians(nameOf: (host: number) => string, notes: Notes): void {
    const { missing } = this.mirror();
    const medians = new Map<number, number>();
    for (const host of new Set(missing.flat())) {
      const known = this.rowOf(host).filter((us, to) => to !== host && us >= 0);
      if (known.length === 0) refuse({ found: `no delay for ${nameOf(host)}`, expected: 'at least one' });
      medians.set(host, known.sort()[known.length >> 1]);
    }
    for (const [a, b] of missing) {
      this.set(a, b, medians.get(a) as number);
      this.set(b, a, medians.get(b) as number);
    }
    if (missing.length > 0) notes.add(`${counted(missing.length, 'pair')} without data: the median of the row`);
  }

  /**
   * For graphs: takes the delays as those of links, and replaces them with the shortest paths.
   * @param onBypass is called for each link that is slower than a path between its ends.
   */
  addUpPaths(onBypass: (from: number, to: number) => void): void {
    const neighbours = Array.from({ length: this.size }, (_, from) => {
      const near: (readonly [node: number, us: number])[] = [];
      for (const [to, us] of this.rowOf(from).entries()) if (to !== from && us >= 0) near.push([to, us]);
      return near;
    });
    for (let from = 0; from < this.size; from++) {
      const delays = this.rowOf(from).fill(Number.NaN);
      delays[from] = 0;
      // Relaxes the links of each node whose distance has improved.
      const nearer = [from];
      for (const node of nearer) {
        for (const [next, us] of neighbours[node]) {
          if (delays[node] + us >= delays[next]) continue;
          delays[next] = delays[node] + us;
          nearer.push(next);
        }
      }
      // Less than half a microsecond is an error of rounding.
      for (const [to, us] of neighbours[from]) if (delays[to] < us - 0.5) onBypass(from, to);
    }
  }
}
