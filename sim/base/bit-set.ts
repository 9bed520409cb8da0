/** A set of small whole numbers that finds its lowest member quickly. */
export class BitSet {
  size = 0;
  private words = new Int32Array(2);
  /** All words before this one are 0. */
  private firstWord = 0;

  /** @returns whether it was no member yet. */
  add(member: number): boolean {
    const index = member >>> 5;
    if (index >= this.words.length) this.grow(2 * index);
    if ((this.words[index] & (1 << member)) !== 0) return false;
    this.words[index] |= 1 << member;
    this.firstWord = this.size === 0 ? index : Math.min(this.firstWord, index);
    this.size++;
    return true;
  }

  /** @returns whether it was a member. */
  delete(member: number): boolean {
    const index = member >>> 5;
    if (index >= this.words.length || (this.words[index] & (1 << member)) === 0) return false;
    this.words[index] &= ~(1 << member);
    this.size--;
    return true;
  }

  /** Infinity if the set is empty. */
  get lowest(): number {
    if (this.size === 0) return Infinity;
    while (this.words[this.firstWord] === 0) this.firstWord++;
    return 32 * this.firstWord + lowestBit(this.words[this.firstWord]);
  }

  /** In ascending order. */
  toArray(): number[] {
    const members: number[] = [];
    for (let index = this.firstWord; members.length < this.size; index++)
      for (let word = this.words[index]; word !== 0; word &= word - 1) members.push(32 * index + lowestBit(word));
    return members;
  }

  private grow(length: number): void {
    const words = new Int32Array(length);
    words.set(this.words);
    this.words = words;
  }
}

const lowestBit = (word: number) => 31 - Math.clz32(word & -word);
