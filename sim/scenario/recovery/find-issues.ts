import { z } from 'zod';
import { fieldsAt, type Schema } from '../errors/fields.ts';
import { type Issue, listIssues } from '../errors/issues.ts';
import { type Tree, toRawValue, treeAt } from '../syntax/tree.ts';
import { listKeys } from './edits.ts';

export function findIssues(schema: Schema, root: Tree): readonly Issue[] {
  return listIssues(z.safeParse(schema, toRawValue(root)).error?.issues ?? [], root).flatMap((issue) => [
    issue,
    ...findHiddenKeys(issue, schema, root),
  ]);
}

/** Without its discriminator, such as `do` in a step, a union does not report its unknown keys. */
function findHiddenKeys(issue: Issue, schema: Schema, root: Tree): readonly Issue[] {
  const { path } = issue;
  if (issue.code !== 'invalid_union' || issue.errors.length > 0 || treeAt(root, path) !== undefined) return [];
  const above = path.slice(0, -1);
  const known = new Map(fieldsAt(schema, root, above));
  return listKeys(treeAt(root, above))
    .filter(([key]) => !known.has(key))
    .map(([key]) => ({ code: 'unrecognized_keys', keys: [key], path: [...above, key], message: '' }));
}
