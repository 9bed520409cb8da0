/** Saves a branch as a scenario file: the original text, with the injections in its script. */

import {
  type Document,
  isCollection,
  isMap,
  isNode,
  isSeq,
  type Node,
  Pair,
  parseDocument,
  Scalar,
  visit,
  YAMLMap,
  YAMLSeq,
} from 'yaml';
import { Problems } from '../../sim/scenario/errors/problem.ts';
import { durationText } from '../../sim/scenario/language/quantities.ts';
import { withOverrides } from '../../sim/scenario/syntax/overrides.ts';
import { childOf, type Tree } from '../../sim/scenario/syntax/tree.ts';
import { treeFromYaml } from '../../sim/scenario/syntax/yaml.ts';
import { overridesFor, type Timeline } from '../timeline/timeline.ts';

/** How the run differs from the scenario's file. */
export interface Edits {
  /** For example `config.stabilize=2s`, in order. */
  readonly overrides: readonly string[];
  readonly seed: string | number | undefined;
}

/**
 * The text of a scenario that gives this timeline of the run. Comments and order of the file are
 * kept.
 * @param edits the run's changes to the file; they become part of the text.
 */
export function branchScenario(text: string, timeline: Timeline, edits: Edits): string {
  const document: Document = parseDocument(text);
  writeOutAliases(document);
  const problems = new Problems('');
  const written = treeFromYaml(text, problems);
  if (written === null) throw new Error('the scenario of this run is not valid YAML');
  const edited = withOverrides(written, overridesFor(timeline, edits.overrides), problems);
  document.contents = toNode(edited, written, document.contents);
  if (edits.seed !== undefined) document.set('seed', edits.seed);
  const script = document.get('script');
  const added = timeline.injections.map(({ afterEvent, atUs, entry }) => {
    const at = atUs === undefined ? {} : { at: durationText(atUs), 'keep-time': true };
    return document.createNode({ 'after-event': afterEvent, ...at, ...entry }, { flow: true });
  });
  if (isSeq(script)) script.items.push(...added);
  else if (added.length > 0) document.set('script', document.createNode(isMap(script) ? [script, ...added] : added));
  return document.toString({ lineWidth: 0 });
}

/** Replaces YAML aliases by copies, so that an override changes only one occurrence. */
function writeOutAliases(document: Document): void {
  visit(document, {
    Alias: (_, alias) => alias.resolve(document)?.clone() as Node | undefined,
  });
  visit(document, {
    Node: (_, node) => {
      if ('anchor' in node) delete node.anchor;
    },
  });
}

/**
 * The YAML node for an edited tree. It keeps the comments and the style of the file.
 * @param written the same part before the edits, if the file has it. @param old the node of that part.
 */
function toNode(tree: Tree, written: Tree | undefined, old: unknown): Node {
  if (!isNode(old)) return createNode(tree, written, old);
  if (tree === written) return old;
  // A single entry that becomes an item of a list takes its comments with it.
  if (isMap(old) && tree.kind === 'list') return createNode(tree, written, old);
  const { comment, commentBefore, spaceBefore } = old;
  const flow = isCollection(old) && old.flow;
  return Object.assign(createNode(tree, written, old), { comment, commentBefore, spaceBefore, flow });
}

function createNode(tree: Tree, written: Tree | undefined, old: unknown): Node {
  switch (tree.kind) {
    case 'scalar':
      return new Scalar(tree.value);
    case 'list': {
      // A single entry may have become a list, and a removal shifts the items.
      const [trees, nodes] = written?.kind === 'list' && isSeq(old) ? [written.items, old.items] : [[written], [old]];
      const items = tree.items.map((item) => {
        const index = trees.findIndex((each) => each?.source === item.source);
        return toNode(item, trees[index], nodes[index]);
      });
      return Object.assign(new YAMLSeq(), { items });
    }
    case 'map': {
      const items = Array.from(tree.entries, ([key, entry]) => {
        const pair = isMap(old) ? old.items.find((each) => String(each.key) === key) : undefined;
        return new Pair(
          pair?.key ?? new Scalar(key),
          toNode(entry.tree, written && childOf(written, key), pair?.value),
        );
      });
      return Object.assign(new YAMLMap(), { items });
    }
  }
}
