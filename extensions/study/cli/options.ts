/** Applies the options of `study` to its file. An option overrides only what it names. Values are YAML. */
import { isDeepStrictEqual } from 'node:util';
import { parseSetting, parseValue, put, withFactors } from '../../../loader/vary.ts';
import { isRawMap } from '../../../sim/scenario/syntax/raw.ts';
import { childOf, rawValueAt, type Tree, withoutTree } from '../../../sim/scenario/syntax/tree.ts';
import type { Study } from '../study.ts';
import type { StudyOptions } from './command.ts';

export type StudyOverrides = Pick<StudyOptions, 'vary' | 'measure' | 'repeat' | 'set'>;

export function withOptions(root: Tree, { vary = [], set = [], measure, repeat }: StudyOverrides): Tree {
  if (root.kind !== 'map') return root;
  let tree = set.reduce(withSetting, withFactors(root, vary));
  if (measure !== undefined) {
    const hasTimes = childOf(root, 'measure')?.kind === 'map';
    tree = put(tree, hasTimes ? ['measure', 'metrics'] : ['measure'], measure, '--measure');
  }
  return repeat === undefined ? tree : withRepeat(tree, parseValue('--repeat', repeat));
}

/** Settings apply in their order, so a new value comes last, where no other setting replaces it. */
function withSetting(root: Tree, text: string): Tree {
  const [name, value] = parseSetting(text);
  const path = ['set', name];
  return isDeepStrictEqual(rawValueAt(root, path), value) ? root : put(withoutTree(root, path), path, value, '--set');
}

function withRepeat(root: Tree, given: unknown): Tree {
  const written = rawValueAt(root, ['repeat']);
  return put(root, ['repeat'], isRawMap(written) && isRawMap(given) ? { ...written, ...given } : given, '--repeat');
}

/** Warnings about each `--set` that a factor or another key of the study overrides in some cells. */
export function describeIgnoredOptions(
  { set = [] }: StudyOverrides,
  { cells, sourcesOfMeasures = [] }: Study,
): readonly string[] {
  return set
    .map((text) => text.split('=')[0].trim())
    .filter((path) => !sourcesOfMeasures.includes(path))
    .flatMap((path) => {
      const count = cells.filter((cell) => isReplaced(path, cell.set)).length;
      if (count === 0) return [];
      if (count === cells.length) return `--set ${path} has no effect, because the study sets ${path} for each cell`;
      return `--set ${path} has no effect in ${count} of ${cells.length} cells, because the study sets ${path} there`;
    });
}

/** Whether a later edit gives another value to the path, or to a map that contains it. */
function isReplaced(path: string, edits: readonly string[]): boolean {
  const first = edits.find((edit) => edit.startsWith(`${path}=`));
  return first !== undefined && first !== edits.findLast((edit) => `${path}.`.startsWith(`${edit.split('=')[0]}.`));
}
