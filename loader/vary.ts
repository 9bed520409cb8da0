/**
 * The option `--vary` of `run` and `study`. `--vary variant=described,hardened` gives a setting these
 * values. `--vary system` and `--vary system=chord,news` choose among the levels that the file names.
 */

import { parse } from 'yaml';
import { mapValues } from '../sim/base/collections.ts';
import { parseRawScenario } from '../sim/scenario/load.ts';
import { asRawMap, isRawMap, type RawMap } from '../sim/scenario/syntax/raw.ts';
import { mapTree, rawValueAt, type Tree, treeFromRaw, type ValueSource } from '../sim/scenario/syntax/tree.ts';
import { isShortVersion } from '../sim/scenario/syntax/yaml.ts';
import { removesEntry, SCENARIO_FACTOR } from '../sim/scenario/vary/factors.ts';
import { isRange } from '../sim/scenario/vary/range.ts';
import { invalidOption } from './process/errors.ts';

export interface VaryOptions {
  readonly vary?: readonly string[] | undefined;
  readonly set?: readonly string[] | undefined;
}

const nameFactor = (option: string) => option.split('=')[0].trim();

/** Adds a factor under `vary`, or replaces its levels. Where levels have labels, the option selects among them. */
export function withFactor(root: Tree, text: string): Tree {
  const path = locateLevels(root, nameFactor(text));
  const written = rawValueAt(root, path);
  if (written !== undefined && !text.includes('=')) return root;
  const [, levels] = parseAssignment('--vary', text, parseLevels);
  if (!isRawMap(written) || !Array.isArray(levels) || !levels.every((label) => Object.hasOwn(written, label)))
    return put(root, path, levels, '--vary');
  return put(root, path, Object.fromEntries(levels.map((label) => [label, written[label]])), '--vary');
}

/** `period: { config.stabilize: [1s, 5s] }` is found by both of its names. */
function locateLevels(root: Tree, name: string): readonly string[] {
  if (name === SCENARIO_FACTOR && rawValueAt(root, ['vary', name]) === undefined) return [name];
  for (const [factor, written] of Object.entries(rawValueAt(root, ['vary']) ?? {})) {
    const [setting, levels] = Object.entries(isRawMap(written) ? written : {})[0] ?? [];
    if ((Array.isArray(levels) || isRange(levels)) && [factor, setting].includes(name))
      return ['vary', factor, setting];
  }
  return ['vary', name];
}

/**
 * Those factors of a scenario that the options name, with all their levels. A named level ends with the
 * edits of `--set`, because it is part of the file, which that option overrides.
 * @throws InputError for a factor or a level that the scenario does not have.
 */
export function readScenarioFactors(text: string, file: string, { vary = [], set = [] }: VaryOptions): RawMap {
  const raw = parseRawScenario(text, { file });
  // Loading the scenario reports what is wrong with it.
  const written = raw.ok ? asRawMap(asRawMap(raw.scenario).vary) : {};
  // The removal of an entry must happen only once, and comes after all levels anyway.
  const edits = Object.fromEntries(set.filter((text) => !isRemoval(text)).map(parseSetting));
  const chosen = vary.flatMap((option) => {
    const name = nameFactor(option);
    const levels = Object.hasOwn(written, name) ? written[name] : undefined;
    if (raw.ok && levels === undefined && !option.includes('='))
      throw invalidOption('--vary', option, ['path=value,value', ...Object.keys(written)].join(', or '));
    if (!hasLabels(levels)) return levels === undefined ? [] : [[name, levels] as const];
    checkLabels(option, Object.keys(levels));
    return [[name, mapValues(levels, (level) => ({ ...asRawMap(level), ...edits }))] as const];
  });
  return Object.fromEntries(chosen);
}

/** Whether this `--set` removes an entry of a list. */
export function isRemoval(text: string): boolean {
  const [path, value] = parseSetting(text);
  return removesEntry({ path, value });
}

function hasLabels(levels: unknown): levels is RawMap {
  return (
    isRawMap(levels) && !isRange(levels) && Object.values(levels).every((each) => isRawMap(each) && !isRange(each))
  );
}

function checkLabels(option: string, labels: readonly string[]): void {
  if (!option.includes('=')) return;
  const [name, levels] = parseAssignment('--vary', option, parseLevels);
  const unknown = [levels].flat().find((label) => !labels.includes(String(label)));
  if (unknown !== undefined) throw invalidOption(`--vary ${name}`, String(unknown), `one of ${labels.join(', ')}`);
}

/** `--set path=value`. An empty value removes the key. */
export function parseSetting(text: string): readonly [string, unknown] {
  return parseAssignment('--set', text.replace(/^[^=]+=$/, '$&null'), parseValue);
}

/** The tree with an option's value at a path. The other values keep their locations in the file. */
export function put(tree: Tree | undefined, [key, ...rest]: readonly string[], value: unknown, option: string): Tree {
  const source: ValueSource = { kind: 'option', option };
  if (key === undefined) return treeFromRaw(value, source);
  const map = tree === undefined || (tree.kind === 'scalar' && tree.value === null) ? mapTree(source, new Map()) : tree;
  // The schema reports what the file has in place of a map.
  if (map.kind !== 'map') return map;
  const written = rest.length > 0 ? map.entries.get(key) : undefined;
  const entry = { keySource: written?.keySource ?? source, tree: put(written?.tree, rest, value, option) };
  return mapTree(map.source, new Map(map.entries).set(key, entry));
}

type Read = (option: string, text: string) => unknown;

function parseAssignment(option: string, text: string, read: Read): readonly [string, unknown] {
  const [, path, rest] = /^([^=]+)=(.+)$/s.exec(text) ?? [];
  if (path === undefined) throw invalidOption(option, text, 'path=value');
  return [path.trim(), read(`${option} ${path}`, rest)];
}

/** `64,256,1024`, or a range: `1..5`, or `{ from: 64, to: 1024, times: 2 }`. */
const parseLevels: Read = (option, written) => {
  const text = written.replace(/^(\d+)\.\.(\d+)$/, '{ from: $1, to: $2, step: 1 }');
  return parseValue(option, text.startsWith('{') ? text : `[${text}]`);
};

export const parseValue: Read = (option, text) => {
  try {
    // The failsafe schema reads each value as text.
    const hasShortVersion = text.match(/[\d.]+/g)?.some((word) => isShortVersion(option.split(' ')[1] ?? '', word));
    return parse(text, { schema: hasShortVersion ? 'failsafe' : 'core' });
  } catch (error) {
    throw invalidOption(option, text, `YAML: ${(error as Error).message}`);
  }
};
