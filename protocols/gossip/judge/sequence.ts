/**
 * An immutable list that only grows: a radix tree with 32 children at each level. Appending or
 * replacing an element copies the path to it and shares the rest. So the judge can keep every
 * version of a long run without copying them all for each new one.
 */
const BITS = 5;
const WAYS = 1 << BITS;

/** The elements are `levels` levels below the root, in order. */
export interface Sequence<T> {
  readonly length: number;
  readonly levels: number;
  readonly root: Node<T>;
  /** In the first `length` elements, these fields override those in the tree. */
  readonly prefix: { readonly length: number; readonly fields: object };
}

type Node<T> = readonly T[] | readonly Node<T>[];

export const EMPTY_SEQUENCE: Sequence<never> = { length: 0, levels: 0, root: [], prefix: { length: 0, fields: {} } };

/** @param index from 0 to length − 1. */
export function at<T>(sequence: Sequence<T>, index: number): T {
  const { levels, root, prefix } = sequence;
  let node = root;
  for (let level = levels; level > 0; level--) node = node[slot(index, level)] as Node<T>;
  const element = node[slot(index, 0)] as T;
  return index < prefix.length ? Object.assign({ ...element } as T & object, prefix.fields) : element;
}

/** The last element, or undefined. */
export function last<T>(sequence: Sequence<T>): T | undefined {
  return sequence.length === 0 ? undefined : at(sequence, sequence.length - 1);
}

export function append<T>(sequence: Sequence<T>, element: T): Sequence<T> {
  const { length, levels, root, prefix } = sequence;
  const isFull = length === capacity(levels);
  const grown = isFull ? { levels: levels + 1, root: [root] as Node<T> } : { levels, root };
  return {
    length: length + 1,
    levels: grown.levels,
    root: mapNode(grown.root, grown.levels, length, length + 1, () => element),
    prefix,
  };
}

type Change<T> = (element: T, index: number) => T;

/** Changes the elements from `start` to `end` − 1, which must exist. Each node is copied only once. */
export function mapRange<T>(sequence: Sequence<T>, start: number, end: number, change: Change<T>): Sequence<T> {
  const { length, levels, root, prefix } = sequence;
  if (start >= prefix.length) return { length, levels, root: mapNode(root, levels, start, end, change), prefix };
  // The prefix now ends at `start`, so the tree must get the fields of its other elements.
  const written = mapNode(root, levels, start, prefix.length, (_, index) => at(sequence, index));
  return mapRange({ length, levels, root: written, prefix: { ...prefix, length: start } }, start, end, change);
}

/**
 * Sets fields of the first `count` elements in constant time. This replaces the previous prefix, so
 * it must cover all elements and fields of that one.
 */
export function assignPrefix<T>({ length, levels, root }: Sequence<T>, count: number, fields: Partial<T>): Sequence<T> {
  return { length, levels, root, prefix: { length: count, fields } };
}

export function toArray<T>(sequence: Sequence<T>): readonly T[] {
  return Array.from({ length: sequence.length }, (_, index) => at(sequence, index));
}

function mapNode<T>(node: Node<T>, level: number, start: number, end: number, change: Change<T>): Node<T> {
  const copy = [...node] as unknown[];
  const width = capacity(level - 1);
  for (let index = start; index < end;) {
    const child = slot(index, level);
    const next = Math.min(end, index - (index % width) + width);
    if (level === 0) copy[child] = change(node[child] as T, index);
    else copy[child] = mapNode((node[child] as Node<T> | undefined) ?? [], level - 1, index, next, change);
    index = next;
  }
  return copy as unknown as Node<T>;
}

function slot(index: number, level: number): number {
  return (index >>> (level * BITS)) & (WAYS - 1);
}

function capacity(levels: number): number {
  return 1 << ((levels + 1) * BITS);
}
