const SHIFT = 8;

/** A list that only grows. Its snapshots share chunks of 256 items, so they are small. */
export class AppendLog<T> {
  /** All items. Only `push` and `set` may change them. */
  readonly items: T[] = [];
  /** Copies of the chunks; null if a chunk has changed since. */
  private chunks: (readonly T[] | null)[] = [];

  push(item: T): void {
    this.chunks[this.items.length >> SHIFT] = null;
    this.items.push(item);
  }

  set(index: number, item: T): void {
    this.chunks[index >> SHIFT] = null;
    this.items[index] = item;
  }

  snapshot(): AppendLogState<T> {
    return this.chunks.map((known, i) => {
      const chunk = known ?? this.items.slice(i << SHIFT, (i + 1) << SHIFT);
      this.chunks[i] = chunk;
      return chunk;
    });
  }

  restore(state: AppendLogState<T>): void {
    const { items } = this;
    state.forEach((chunk, i) => {
      if (this.chunks[i] === chunk) return;
      chunk.forEach((item, place) => {
        items[(i << SHIFT) + place] = item;
      });
    });
    const last = state.length - 1;
    items.length = last < 0 ? 0 : (last << SHIFT) + state[last].length;
    this.chunks = state.slice();
  }
}

export type AppendLogState<T> = readonly (readonly T[])[];
