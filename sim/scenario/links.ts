/**
 * `topology: { file: abilene.gml }` in the settings of a system becomes a list of pairs, which systems understand:
 * they read no files.
 */
import { graphIn } from '../files/graph.ts';
import { contentOf } from './data.ts';
import type { ReadFile } from './plan.ts';
import type { Problems } from './problem.ts';
import { type MapTree, plainAt, plainOf, plainTree, spotOf, treeAt, withTree } from './tree.ts';

const PATH = ['config', 'topology'];

/** @param files gets the file and what was found in it. */
export function withLinks(root: MapTree, problems: Problems, files: ReadFile[]): MapTree {
  const file = plainAt(root, [...PATH, 'file']);
  if (typeof file !== 'string') return root;
  const text = contentOf(plainOf(treeAt(root, ['data']) ?? root), file, [...PATH, 'file'], problems);
  if (text === null) return root;
  const graph = graphIn(file, text);
  if (graph === null) {
    problems.value([...PATH, 'file'], `no graph in ${file}`, 'two nodes in each line, GML, GraphML or BRITE');
    return root;
  }
  files.push({ file, form: graph.form });
  const pairs = graph.links.map(({ ends: [a, b] }) => [a + 1, b + 1]);
  return withTree(root, PATH, plainTree(pairs, spotOf(root, PATH))) as MapTree;
}
