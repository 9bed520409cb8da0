/** Applies the options of `study` to its file. An option overrides only what it names. Values are YAML. */
import { isDeepStrictEqual } from 'node:util';
import { parse } from 'yaml';
import { invalidOption } from '../../../loader/process/errors.ts';
import { isRawMap } from '../../../sim/scenario/syntax/raw.ts';
import {
  childOf,
  mapTree,
  rawValueAt,
  type Tree,
  treeFromRaw,
  type ValueSource,
  withoutTree,
} from '../../../sim/scenario/syntax/tree.ts';
import { isShortVersion } from '../../../sim/scenario/syntax/yaml.ts';
import { isRange } from '../range.ts';
import { SCENARIO_FACTOR } from '../scenarios.ts';
import type { Study } from '../study.ts';
import type { StudyOptions } from './command.ts';

export type StudyOverrides = Pick<StudyOptions, 'vary' | 'measure' | 'repeat' | 'set'>;

export function withOptions(root: Tree, { vary = [], set = [], measure, repeat }: StudyOverrides): Tree {
  if (root.kind !== 'map') return root;
  let tree = set.reduce(withSetting, vary.reduce(withFactor, root));
  if (measure !== undefined) {
    const hasTimes = childOf(root, 'measure')?.kind === 'map';
    tree = put(tree, hasTimes ? ['measure', 'metrics'] : ['measure'], measure, '--measure');
  }
  return repeat === undefined ? tree : withRepeat(tree, parseValue('--repeat', repeat));
}

/** Settings apply in their order, so a new value comes last, where no other setting replaces it. */
function withSetting(root: Tree, text: string): Tree {
  // As in a single run, an empty value removes the key.
  const [name, value] = parseAssignment('--set', text.replace(/^[^=]+=$/, '$&null'), parseValue);
  const path = ['set', name];
  return isDeepStrictEqual(rawValueAt(root, path), value) ? root : put(withoutTree(root, path), path, value, '--set');
}

/** Adds a factor, or replaces its levels. Where levels have labels, the option selects among them. */
function withFactor(root: Tree, text: string): Tree {
  const [name, levels] = parseAssignment('--vary', text, parseLevels);
  const path = locateLevels(root, name);
  const written = rawValueAt(root, path);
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

function withRepeat(root: Tree, given: unknown): Tree {
  const written = rawValueAt(root, ['repeat']);
  return put(root, ['repeat'], isRawMap(written) && isRawMap(given) ? { ...written, ...given } : given, '--repeat');
}

/** The tree with an option's value at a path. The other values keep their locations in the file. */
function put(tree: Tree | undefined, [key, ...rest]: readonly string[], value: unknown, option: string): Tree {
  const source: ValueSource = { kind: 'option', option };
  if (key === undefined) return treeFromRaw(value, source);
  const map = tree === undefined || (tree.kind === 'scalar' && tree.value === null) ? mapTree(source, new Map()) : tree;
  // The schema reports what the file has in place of a map.
  if (map.kind !== 'map') return map;
  const written = rest.length > 0 ? map.entries.get(key) : undefined;
  const entry = { keySource: written?.keySource ?? source, tree: put(written?.tree, rest, value, option) };
  return mapTree(map.source, new Map(map.entries).set(key, entry));
}

/** Warnings about each `--set` that a factor or another key of the study overrides in all cells. */
export function describeIgnoredOptions(
  { set = [] }: StudyOverrides,
  { cells, sourcesOfMeasures = [] }: Study,
): readonly string[] {
  return set
    .map((text) => text.split('=')[0].trim())
    .filter((path) => !sourcesOfMeasures.includes(path))
    .filter((path) => cells.every((cell) => cell.set.filter((edit) => edit.startsWith(`${path}=`)).length > 1))
    .map((path) => `--set ${path} has no effect, because the study sets ${path} for each cell`);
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

const parseValue: Read = (option, text) => {
  try {
    // The failsafe schema reads each value as text.
    const hasShortVersion = text.match(/[\d.]+/g)?.some((word) => isShortVersion(option.split(' ')[1] ?? '', word));
    return parse(text, { schema: hasShortVersion ? 'failsafe' : 'core' });
  } catch (error) {
    throw invalidOption(option, text, `YAML: ${(error as Error).message}`);
  }
};
