/** A plain value as a tree of lines, with what changed since another value marked. Similar records are a table. */
import { maxOf, memoize } from '../../sim/base/collections.ts';

export interface TreeLine {
  readonly depth: number;
  /** `successors.0.id`. */
  readonly path: string;
  readonly name: string;
  /** The value of a leaf, or a summary of a branch. */
  readonly value: string;
  /** Whether it has parts, and whether they are shown. */
  readonly branch: 'open' | 'shut' | null;
  /** Whether it or one of its parts has changed. */
  readonly changed: boolean;
  /** The names of the columns, above the rows of a table. */
  readonly isHeading?: true;
}

export interface TreeOptions {
  /** Paths that the user has opened or closed. By default only the first level is open. */
  readonly toggled: readonly string[];
  /** The tables of the first level come first, and are open by default. */
  readonly opensTables?: boolean;
  /** What to compare with; undefined for nothing. */
  readonly before: unknown;
}

/** A map with more entries than this is only counted in a line. */
const MAX_INLINE_ENTRIES = 24;

/** Lists longer than this are cut. */
const MAX_CHILDREN = 200;

/** A part of the value, and its position in the tree. */
interface TreeNode extends Pick<TreeLine, 'depth' | 'path' | 'name'> {
  readonly value: unknown;
  /** The same part of the value to compare with. */
  readonly before: unknown;
  /** Its texts, if it is a row of a table. */
  readonly row?: TextRow | undefined;
}

export function treeLines(value: unknown, options: TreeOptions): readonly TreeLine[] {
  // The root has no line of its own, unless it has no parts.
  const root: TreeNode = { depth: -1, path: '', name: '', value, before: options.before };
  const parts = listChildren(value) ?? [];
  if (parts.length === 0) {
    const changed = hasChanged(root, options);
    return [{ depth: 0, path: '', name: 'value', value: summarize(value), branch: null, changed }];
  }
  const tablesFirst = parts.toSorted(
    ([, a], [, b]) => Number(isOpenTable(b, options)) - Number(isOpenTable(a, options)),
  );
  return listPartLines(root, tablesFirst, [], options);
}

/** The line of a node, and those of its parts if it is open. */
function listNodeLines(node: TreeNode, options: TreeOptions): readonly TreeLine[] {
  const { depth, path, name, value, row } = node;
  const parts = listChildren(value) ?? [];
  const branch = parts.length === 0 ? null : chooseBranch(node, options);
  const line = { depth, path, name, value: summarize(value), ...row, branch, changed: hasChanged(node, options) };
  if (branch !== 'open') return [line];
  const lines: TreeLine[] = [line];
  const [heading, ...rows] = alignTable(tabulate(value));
  if (heading !== undefined)
    lines.push({ depth: depth + 1, path: `${path}.#`, ...heading, branch: null, changed: false, isHeading: true });
  return lines.concat(listPartLines(node, parts, rows, options));
}

/** @param rows the texts of the parts if they form a table; else empty. */
function listPartLines(
  parent: TreeNode,
  parts: readonly (readonly [string, unknown])[],
  rows: readonly TextRow[],
  options: TreeOptions,
): readonly TreeLine[] {
  const depth = parent.depth + 1;
  const lines = parts.slice(0, MAX_CHILDREN).flatMap(([name, value], index) => {
    const path = parent.path === '' ? name : `${parent.path}.${name}`;
    const before = findChild(parent.before, name);
    return listNodeLines({ depth, path, name, value, before, row: rows[index] }, options);
  });
  if (parts.length > MAX_CHILDREN) {
    const rest = `${parts.length - MAX_CHILDREN} more`;
    lines.push({ depth, path: `${parent.path}.…`, name: '…', value: rest, branch: null, changed: false });
  }
  return lines;
}

function chooseBranch({ depth, path, value }: TreeNode, options: TreeOptions): 'open' | 'shut' {
  const isOpenByDefault = depth === 0 && isOpenTable(value, options);
  const isOpen = options.toggled.includes(path) ? !isOpenByDefault : isOpenByDefault;
  return isOpen ? 'open' : 'shut';
}

function isOpenTable(value: unknown, { opensTables }: TreeOptions): boolean {
  return opensTables === true && tabulate(value) !== null;
}

function hasChanged({ value, before }: TreeNode, options: TreeOptions): boolean {
  return options.before !== undefined && !sameValue(value, before);
}

/** A list or a map of records that have the same fields. */
export interface RecordTable {
  readonly columns: readonly string[];
  /** The first `MAX_CHILDREN` of them, each with its index or key. */
  readonly rows: readonly { readonly key: string; readonly cells: readonly string[] }[];
}

const MAX_CELL_LENGTH = 24;

/** Null for any other value. A field that only repeats the key gets no column. */
export function tabulate(value: unknown): RecordTable | null {
  const parts = listChildren(value)?.slice(0, MAX_CHILDREN) ?? [];
  const fieldsOf = (part: unknown) => (Array.isArray(part) ? [] : (listChildren(part) ?? []).map(([key]) => key));
  const fields = fieldsOf(parts[0]?.[1]);
  if (fields.length === 0 || parts.some(([, part]) => `${fieldsOf(part)}` !== `${fields}`)) return null;
  const isKey = (field: string) =>
    !Array.isArray(value) && parts.every(([key, part]) => `${findChild(part, field)}` === key);
  const columns = fields.filter((field) => fields.length === 1 || !isKey(field));
  const rows = parts.map(([key, part]) => ({
    key,
    cells: columns.map((field) => summarize(findChild(part, field), MAX_CELL_LENGTH)),
  }));
  return { columns, rows };
}

type TextRow = Pick<TreeLine, 'name' | 'value'>;

/** The heading and the rows, padded so that their columns are aligned. */
function alignTable(table: RecordTable | null): readonly TextRow[] {
  if (table === null) return [];
  const all = [['', ...table.columns], ...table.rows.map(({ key, cells }) => [key, ...cells])];
  const widths = all[0].map((_, column) => maxOf(all.map((cells) => cells[column].length)));
  return all.map((cells) => {
    const [name, ...rest] = cells.map((cell, column) => cell.padEnd(widths[column]));
    return { name, value: rest.join('  ').trimEnd() };
  });
}

export interface Change {
  readonly path: string;
  readonly before: string;
  readonly after: string;
}

/** The first parts that differ between two values. It goes as deep as both have the same shape. */
export function changesBetween(before: unknown, after: unknown, limit = 12): readonly Change[] {
  const changes: Change[] = [];
  const visit = (a: unknown, b: unknown, path: string): void => {
    if (changes.length >= limit || sameValue(a, b)) return;
    const [partsA, partsB] = [listChildren(a), listChildren(b)];
    const isList = Array.isArray(a) || Array.isArray(b);
    if (partsA === null || partsB === null || isList !== (Array.isArray(a) && Array.isArray(b))) {
      changes.push({ path, before: summarize(a), after: summarize(b) });
      return;
    }
    if (Array.isArray(a) && Array.isArray(b) && a.length !== b.length) {
      changes.push(describeResize(a, b, path));
      return;
    }
    const differs = ([key]: Part) => findChild(a, key) !== findChild(b, key);
    const keys = new Set([...partsA.filter(differs), ...partsB.filter(differs)].map(([key]) => key));
    for (const key of keys) visit(findChild(a, key), findChild(b, key), path === '' ? key : `${path}.${key}`);
  };
  visit(before, after, '');
  return changes;
}

/** A list that is no longer than this is read as a whole. */
const MAX_WHOLE_LIST = 60;

/** Of a long list that grew or shrank, only the entries between its unchanged start and end. */
function describeResize(a: readonly unknown[], b: readonly unknown[], path: string): Change {
  const whole = { path, before: summarize(a), after: summarize(b) };
  if (Math.max(whole.before.length, whole.after.length) <= MAX_WHOLE_LIST) return whole;
  const shorter = Math.min(a.length, b.length);
  let [start, end] = [0, 0];
  while (start < shorter && sameValue(a[start], b[start])) start++;
  while (start + end < shorter && sameValue(a.at(-1 - end), b.at(-1 - end))) end++;
  const [before, after] = [a, b].map((list) => {
    const middle = list.slice(start, list.length - end);
    return summarize(middle.length > 1 ? middle : middle[0]);
  });
  return { path: path === '' ? `${start}` : `${path}.${start}`, before, after };
}

type Part = readonly [key: string, value: unknown];

/** The parts of a list, a record or a map; null for any other value. */
export function listChildren(value: unknown): readonly Part[] | null {
  if (typeof value !== 'object' || value === null) return null;
  const parts = longParts.get(value) ?? (isTable(value) ? [...readTable(value)] : Object.entries(value));
  if (parts.length > MAX_CHILDREN) longParts.set(value, parts);
  return parts;
}

/** States are immutable, and a frame asks for the same parts several times. */
const longParts = new WeakMap<object, readonly Part[]>();

function findChild(value: unknown, key: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined;
  return isTable(value) ? readTable(value).get(key) : (value as Readonly<Record<string, unknown>>)[key];
}

/** A large map in a state is a hash trie. The tree shows its entries, and not its nodes. */
interface TableLeaf {
  readonly hash: number;
  readonly entries: readonly (readonly [string | number, unknown])[];
}

interface TableBranch {
  readonly children: readonly (TableLeaf | TableBranch | null)[];
}

/** The entries of such a map, sorted by key. */
const readTable = memoize((table: TableLeaf | TableBranch) => {
  const entries = tableEntries(table).sort(byKey);
  return new Map(entries.map(([key, part]) => [String(key), part]));
});

function isTable(value: object): value is TableLeaf | TableBranch {
  if (!('children' in value || 'hash' in value)) return false;
  const keys = Object.keys(value);
  if ('children' in value && keys.every((key) => key === 'children' || key === 'size'))
    return Array.isArray(value.children) && value.children.length === 16;
  return keys.length === 2 && 'hash' in value && 'entries' in value && Array.isArray(value.entries);
}

function tableEntries(node: TableLeaf | TableBranch): (readonly [string | number, unknown])[] {
  if ('entries' in node) return [...node.entries];
  return node.children.flatMap((child) => (child === null ? [] : tableEntries(child)));
}

function byKey([a]: readonly [string | number, unknown], [b]: readonly [string | number, unknown]): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return String(a) < String(b) ? -1 : 1;
}

/** States share their parts, so most comparisons end at the first one. */
function sameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  const [partsA, partsB] = [listChildren(a), listChildren(b)];
  if (partsA === null || partsB === null) return Number.isNaN(a) && Number.isNaN(b);
  if (Array.isArray(a) !== Array.isArray(b) || partsA.length !== partsB.length) return false;
  return partsA.every(([key, part]) => sameValue(part, findChild(b, key)));
}

/** The value in one line, as short as it can be read. */
export function summarize(value: unknown, limit = 160): string {
  const text = formatNested(value, 3, limit);
  return text.length > limit ? `${text.slice(0, limit)}…` : text;
}

function formatNested(value: unknown, depth: number, limit: number): string {
  if (value === undefined) return '–';
  if (typeof value === 'string') return value;
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) {
    if (value.length === 0) return '[]';
    if (depth === 0) return `[${value.length}]`;
    let text = '';
    for (let i = 0; i < value.length && text.length < limit; i++) {
      text += `${i === 0 ? '' : ' '}${formatNested(value[i], depth - 1, limit)}`;
    }
    return `[${text}]`;
  }
  const entries = listChildren(value) ?? [];
  if (entries.length === 0) return '{}';
  if (depth === 0) return '{…}';
  if (entries.length > MAX_INLINE_ENTRIES) return `{${entries.length} entries}`;
  return `{${entries.map(([key, part]) => `${key} ${formatNested(part, depth - 1, limit)}`).join(', ')}}`;
}
