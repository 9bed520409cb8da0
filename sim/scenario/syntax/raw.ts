/** Scenarios as raw values, as parsed from YAML, for `hunt` and `shrink`. They are immutable. */
import { Document, isMap, isPair, isScalar, isSeq, type Node, visit } from 'yaml';
import { escapeLine } from '../../base/escape.ts';
import { parseDuration, parsePercentage } from '../language/quantities.ts';
import { zDistribution } from '../language/units.ts';
import { withoutPlaces } from './participant-order.ts';
import { toOrderedValue, treeFromRaw } from './tree.ts';

export { durationText } from '../language/quantities.ts';

export type RawMap = Readonly<Record<string, unknown>>;

export function isRawMap(value: unknown): value is RawMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** The value if it is a map, or else an empty one. */
export function asRawMap(value: unknown): RawMap {
  return isRawMap(value) ? value : {};
}

/** The entries of a key that may hold one value or a list of them. */
export function entriesOf(scenario: RawMap, key: string): readonly RawMap[] {
  const value = scenario[key];
  if (value === undefined || value === null) return [];
  return (Array.isArray(value) ? value : [value]) as readonly RawMap[];
}

/** Sets a key; undefined or an empty list removes it. */
export function withKey(scenario: RawMap, key: string, value: unknown): RawMap {
  if (value === undefined || (Array.isArray(value) && value.length === 0)) {
    const { [key]: _, ...rest } = scenario;
    return rest;
  }
  return { ...scenario, [key]: value };
}

/** Sets several keys in the same way. */
export function withKeys(scenario: RawMap, values: RawMap): RawMap {
  return Object.entries(values).reduce((rest, [key, value]) => withKey(rest, key, value), scenario);
}

/** Changes each entry of these lists; null removes the entry. */
export function withEntries(
  scenario: RawMap,
  keys: readonly string[],
  change: (entry: RawMap) => RawMap | null,
): RawMap {
  const changed = (key: string) => entriesOf(scenario, key).flatMap((entry) => change(entry) ?? []);
  return keys.reduce((rest, key) => withKey(rest, key, changed(key)), scenario);
}

/** Sets the value at a path (`config.files.size`), and creates missing maps. */
export function withPath(scenario: RawMap, path: readonly string[], value: unknown): RawMap {
  const [key, ...rest] = path;
  if (rest.length === 0) return withKey(scenario, key, value);
  return withKey(scenario, key, withPath(asRawMap(scenario[key]), rest, value));
}

/** A duration from YAML in microseconds; null for other values. */
export function readDuration(value: unknown): number | null {
  if (value === 0) return 0;
  return typeof value === 'string' ? parseDuration(value) : null;
}

/** A probability from YAML, `0.1` or `10%`; 0 for other values. */
export function readProbability(value: unknown): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' ? (parsePercentage(value) ?? 0) : 0;
}

/** The mean or median of a distribution from YAML, in microseconds. */
export function readMeanUs(written: unknown): number {
  if (!isRawMap(written)) return readDuration(written) ?? 0;
  const [value] = Object.values(written);
  if (Array.isArray(value)) return value.reduce((sum, each) => sum + (readDuration(each) ?? 0), 0) / value.length;
  if (isRawMap(value)) return readDuration(value.mean ?? value.median ?? value.minimum ?? value.scale) ?? 0;
  return readDuration(value) ?? 0;
}

/** Whether the value is a distribution of durations: `{ uniform: [3s, 7s] }`. */
export function isDistribution(written: unknown): boolean {
  return isRawMap(written) && zDistribution.safeParse(written).success;
}

/** Among identifiers, `join: 26` may mean peer 26. An entry that repeats cannot mean one peer. */
export function isAmbiguousJoin({ join, rate, every }: RawMap, { config }: RawMap): boolean {
  return typeof join === 'number' && join > 1 && (rate ?? every) === undefined && asRawMap(config).ids != null;
}

/** A tool always means the number of peers. */
function withJoinCounts(scenario: RawMap): RawMap {
  const isAmbiguous = (entry: RawMap) => isAmbiguousJoin(entry, scenario);
  const respell = (entry: RawMap) => (isAmbiguous(entry) ? { ...entry, join: { count: entry.join } } : entry);
  return ['faults', 'script']
    .filter((key) => entriesOf(scenario, key).some(isAmbiguous))
    .reduce((each, key) => withKey(each, key, entriesOf(each, key).map(respell)), scenario);
}

/** The scenario as YAML, one line for each fault and expectation. @param head lines of comment. */
export function scenarioYaml(scenario: RawMap, head: readonly string[] = []): string {
  const document = new Document(toOrderedValue(withoutPlaces(treeFromRaw(sortKeys(withJoinCounts(scenario))))));
  visit(document, {
    Collection: (_, node, path) => {
      if (inFlow(path)) node.flow = true;
    },
  });
  const text = document.toString({ lineWidth: 120, flowCollectionPadding: true, singleQuote: true });
  return `${head.map((line) => `# ${escapeLine(line)}`.trimEnd()).join('\n')}${head.length > 0 ? '\n' : ''}${text}`;
}

/** The order of the keys. */
const ORDER = [
  ...['system', 'title', 'variant', 'traits', 'seed', 'duration', 'nodes', 'participants', 'config', 'network'],
  'processing',
  ...['churn', 'workload', 'supervise', 'faults', 'script', 'expect', 'hunt', 'check', 'sample', 'measure'],
];

function sortKeys(scenario: RawMap): RawMap {
  const keys = [...new Set([...ORDER.filter((key) => key in scenario), ...Object.keys(scenario)])];
  return Object.fromEntries(keys.map((key) => [key, key === 'seed' ? seedValue(scenario.seed) : scenario[key]]));
}

/** A seed that is a number needs no quotes. */
function seedValue(seed: unknown): unknown {
  return typeof seed === 'string' && /^(0|[1-9]\d{0,14})$/.test(seed) ? Number(seed) : seed;
}

/** The sections with a list of entries, or a single entry in its place. */
export const LISTS: ReadonlySet<string> = new Set([
  'faults',
  'script',
  'workload',
  'expect',
  'supervise',
  'churn',
  'processing',
]);

/** Whether a node is written on one line. */
function inFlow(path: readonly unknown[]): boolean {
  const nodes = path.filter((each) => isPair(each) || isMap(each as Node) || isSeq(each as Node));
  const top = nodes.find((each) => isPair(each));
  if (!isPair(top) || !isScalar(top.key)) return false;
  const hasLines = top.key.value === 'participants' || (LISTS.has(String(top.key.value)) && isSeq(top.value as Node));
  // True for the entries, false for the list or map itself.
  return !hasLines || nodes.some((each) => each === top.value);
}

/** Whether a fault repeats, at random times or regularly. With a map, `every` is an operation. */
export function hasRate(entry: RawMap): boolean {
  return entry.rate !== undefined || (entry.every !== undefined && typeof entry.every !== 'object');
}
