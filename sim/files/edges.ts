/** What all forms of graphs have in common. */
import { firstIndex } from '../base/collections.ts';
import type { NameTests } from './columns.ts';
import { wordsOf } from './names.ts';
import type { Row } from './reading.ts';
import type { Table } from './table.ts';
import { parseUnit } from './units.ts';

export interface Edge {
  readonly from: string;
  readonly to: string;
  /** Undefined if the file does not say it. */
  readonly isDirected: boolean | undefined;
  /** Its cells are the values of the attributes. */
  readonly row: Row;
}

export interface DeclaredNode {
  readonly id: string;
  readonly row: Row;
}

export interface Edges {
  /** For the report: `GML`. */
  readonly format: string;
  /** Those that the file declares, in order. Edges may name others. */
  readonly nodes: readonly DeclaredNode[];
  /** A second name for each declared node; '' if it has none. */
  readonly labels?: readonly string[];
  readonly edges: readonly Edge[];
  /** The names of the edges' values; '' for a column that is no attribute. */
  readonly attributes: readonly string[];
  /** Facts about the whole graph, such as `delay_unit`. */
  readonly facts?: ReadonlyMap<string, string>;
  /** Only for a list of pairs, which may be a graph or a measurement. */
  readonly list?: {
    readonly table: Table;
    readonly header: Row | undefined;
    /** The index of the only column beside the two nodes, or -1. */
    readonly third: number;
    /** The indices of the two nodes' columns. Missing if the rows have only named attributes. */
    readonly ends?: readonly number[];
  };
}

/** Collects the names of attributes, in formats where each edge names its own. */
export class Attributes {
  private readonly indices = new Map<string, number>();

  get names(): readonly string[] {
    return [...this.indices.keys()];
  }

  /** A later entry replaces an earlier one. */
  toCells(entries: readonly (readonly [name: string, value: string])[]): readonly string[] {
    const cells: string[] = [];
    for (const [name, value] of entries) {
      if (!this.indices.has(name)) this.indices.set(name, this.indices.size);
      cells[this.indices.get(name) as number] = value;
    }
    return Array.from(cells, (cell = '') => cell);
  }
}

/** Makes a function that finds the line of an offset. */
export function createLocator(text: string): (offset: number, cells?: readonly string[]) => Row {
  const starts = [0, ...Array.from(text.matchAll(/\n/g), ({ index }) => index + 1)];
  return (offset, cells = []) => {
    const line = firstIndex(starts.length, (index) => starts[index] > offset);
    return { line, text: text.slice(starts[line - 1], (starts[line] ?? text.length + 1) - 1), cells };
  };
}

/** Deeper nesting would overflow the stack, and no graph needs it. */
export const MAX_NESTING = 64;

const DELAY = /^(delay|latency|rtt|ping|owd)$/;
const LENGTH = /^(length|distance|dist)$/;
/** Words that make a column something else than the delay: `delay_stddev`, `ping_count`. */
const ABOUT = /^(std|stddev|sd|dev|mdev|var|variance|jitter|count|id|unit|loss|timestamp)$/;

const isOnly = (pattern: RegExp) => (name: string) =>
  pattern.test(
    wordsOf(name)
      .filter((word) => parseUnit(word) === undefined || word === 'min')
      .join(' '),
  );
const mentions = (pattern: RegExp) => (name: string) =>
  wordsOf(name).some((word) => pattern.test(word)) && !wordsOf(name).some((word) => ABOUT.test(word));

/** A weight is often only a cost for routing, so a delay is better. */
export const DELAY_NAMES: NameTests = [
  isOnly(DELAY),
  mentions(DELAY),
  (name) => /^(ns|us|ms|km)$/.test(name),
  (name) => isOnly(LENGTH)(name) || isOnly(/^(weight|value)$/)(name),
];

export const LENGTH_NAMES: NameTests = [mentions(LENGTH), (name) => name === 'km', ...DELAY_NAMES];
