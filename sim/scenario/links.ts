/**
 * `topology: { file: abilene.gml }` in the settings of a system becomes a list of pairs, which
 * systems understand: they read no files.
 */
import { parseGraph } from '../files/graph.ts';
import { readDataFile } from './data.ts';
import type { ReadFile } from './plan.ts';
import type { Problems } from './problem.ts';
import { type MapTree, rawValueAt, sourceOf, toRawValue, treeAt, treeFromRaw, withTree } from './tree.ts';

const PATH = ['config', 'topology'];

/** @param files gets the file and what was found in it. */
export function withLinks(root: MapTree, problems: Problems, files: ReadFile[]): MapTree {
  const file = rawValueAt(root, [...PATH, 'file']);
  if (typeof file !== 'string') return root;
  const text = readDataFile(toRawValue(treeAt(root, ['data']) ?? root), file, [...PATH, 'file'], problems);
  if (text === null) return root;
  const graph = parseGraph(file, text);
  if (graph === null) {
    problems.value([...PATH, 'file'], `no graph in ${file}`, 'two nodes in each line, GML, GraphML or BRITE');
    return root;
  }
  files.push({ file, form: graph.form });
  const pairs = graph.links.map(({ ends: [a, b] }) => [a + 1, b + 1]);
  return withTree(root, PATH, treeFromRaw(pairs, sourceOf(root, PATH))) as MapTree;
}
