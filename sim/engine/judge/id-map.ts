/**
 * A map for increasing ids, most of which are soon deleted. Recent items are in a ring buffer. A
 * `Map` would rehash constantly, and its old tables would keep garbage alive.
 */
export class IdMap<T extends { readonly id: number }> {
  /** Its length is a power of two. An item is at its id modulo the length. */
  private ring = new Array<T | null>(64).fill(null);
  /** Items that were still present when the ring buffer wrapped around. */
  private readonly older = new Map<number, T>();

  get(id: number): T | undefined {
    const item = this.ring[id & (this.ring.length - 1)];
    return item !== null && item.id === id ? item : this.older.get(id);
  }

  add(item: T): void {
    if (this.older.size > this.ring.length / 16) this.replace(this.values(), 2 * this.ring.length);
    const place = item.id & (this.ring.length - 1);
    const before = this.ring[place];
    if (before !== null) this.older.set(before.id, before);
    this.ring[place] = item;
  }

  delete(id: number): void {
    const place = id & (this.ring.length - 1);
    if (this.ring[place]?.id === id) this.ring[place] = null;
    else this.older.delete(id);
  }

  /** In order of ids. */
  values(): T[] {
    const recent = this.ring.filter((item) => item !== null);
    return [...this.older.values(), ...recent].sort((a, b) => a.id - b.id);
  }

  replace(items: readonly T[], length = this.ring.length): void {
    this.ring = new Array(length).fill(null);
    this.older.clear();
    for (const item of items) this.add(item);
  }
}
