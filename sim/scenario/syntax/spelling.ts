/**
 * Accepts unambiguous values in another spelling: a number in quotes (`nodes: "8"`), or upper case
 * (`transport: UDP`). The schemas know one spelling, so the tree is corrected where they reject
 * another.
 */
import type { z } from 'zod';
import { RATE } from '../language/quantities.ts';
import { type Path, type Scalar, scalarTree, type Tree, toRawValue, treeAt, treeFromRaw, withTree } from './tree.ts';

type Issue = z.core.$ZodIssue;

/**
 * The result of the schema for the tree, or for the tree with other spellings if that has fewer
 * issues.
 */
export function parseLeniently<T>(
  schema: z.ZodType<T>,
  tree: Tree,
): { readonly tree: Tree; readonly result: z.ZodSafeParseResult<T> } {
  const result = schema.safeParse(toRawValue(tree));
  if (result.success) return { tree, result };
  const corrected = result.error.issues.reduce((root, issue) => respell(root, issue, []), tree);
  if (corrected === tree) return { tree, result };
  const again = schema.safeParse(toRawValue(corrected));
  const isBetter = again.success || again.error.issues.length < result.error.issues.length;
  return isBetter ? { tree: corrected, result: again } : { tree, result };
}

/** In a workload, `lookup: 1/s` is short for `lookup: { rate: 1/s }`, as it is in `fuzz`. */
export function expandRates(root: Tree, path: Path = ['workload']): Tree {
  const entry = treeAt(root, path);
  if (entry?.kind === 'list') return entry.items.reduce((tree, _, i) => expandRates(tree, [...path, i]), root);
  if (entry?.kind !== 'map' || entry.entries.size !== 1) return root;
  const [[name, { tree }]] = entry.entries;
  const isShort = name !== 'rate' && tree.kind === 'scalar' && RATE.test(String(tree.value));
  return isShort ? withTree(root, [...path, name], treeFromRaw({ rate: tree.value }, tree.source)) : root;
}

function respell(root: Tree, issue: Issue, prefix: Path): Tree {
  const path = [...prefix, ...issue.path];
  if (issue.code === 'invalid_union') {
    return issue.errors.flat().reduce((tree, each) => respell(tree, each, path), root);
  }
  const found = treeAt(root, path);
  if (found?.kind !== 'scalar' || typeof found.value !== 'string') return root;
  const value = coerceScalar(found.value.trim(), issue);
  return value === undefined ? root : withTree(root, path, scalarTree(found.source, value));
}

/** What a text means where the schema wants a number, or one of some words. */
function coerceScalar(text: string, issue: Issue): Scalar | undefined {
  if (issue.code === 'invalid_value') {
    return issue.values.find((value) => String(value).toLowerCase() === text.toLowerCase()) as Scalar | undefined;
  }
  const wanted = issue.code === 'invalid_type' ? (issue.expected as string) : issue.code;
  if (wanted === 'boolean') return BOOLEANS[text.toLowerCase()];
  // A quantity may be a text or a number; the issue is then about the form of the text.
  const isNumber = ['number', 'int', 'invalid_format'].includes(wanted);
  return isNumber && /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : undefined;
}

const BOOLEANS: Readonly<Record<string, boolean>> = {
  true: true,
  yes: true,
  on: true,
  false: false,
  no: false,
  off: false,
};
