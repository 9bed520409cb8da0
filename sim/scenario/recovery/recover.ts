/**
 * Error recovery, as in a compiler: after an error, assume the likely correction and go on, so that
 * one round of errors tells everything. The corrections become hints; the scenario never runs with them.
 */
import type { z } from 'zod';
import type { System } from '../../contract/system.ts';
import { expectation } from '../errors/expectation.ts';
import { accepts, descriptionOf, fieldsOf, type Schema, schemasAt } from '../errors/fields.ts';
import { addIssue, type Issue, isUnknownKey, withoutConsequences } from '../errors/issues.ts';
import { Problems } from '../errors/problem.ts';
import { studyHint } from '../errors/study-keys.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import { parseLeniently } from '../syntax/spelling.ts';
import { pathText, startsWith, type Tree, toRawValue, treeAt, writtenPath } from '../syntax/tree.ts';
import { entryPath, listKeys, recordPaths } from './edits.ts';
import { correctEntry, flatten } from './entries.ts';
import { findIssues } from './find-issues.ts';
import { addDiagnoses, type Diagnosis } from './hints.ts';
import { type Candidate, findInnerKeys, findKeys, isBeside } from './keys.ts';
import { removeInvalid, type ValidRest } from './rest.ts';
import { CLOSE, SAME, SYNONYM } from './similarity.ts';

/** Each search reads the schema and parses the scenario, so these bound the time. */
const MAX_SEARCHES = 60;
const MAX_KEYS = 8;
const MAX_TREE_SIZE = 3_000;

/** Reports the issues of a scenario. @param check checks its valid part after the corrections. */
export function recover(
  written: Tree,
  schema: z.ZodType<ScenarioSettings>,
  system: System,
  problems: Problems,
  check: (rest: ValidRest, problems: Problems) => void,
): void {
  const listOpen = (tree: Tree) => withoutConsequences(findIssues(schema, tree));
  const listLater = (rest: ValidRest | null) => {
    const later = new Problems(problems.file);
    if (rest !== null) check(rest, later);
    return later.sorted();
  };
  const countLater = (tree: Tree) => listLater(removeInvalid(tree, schema)).length;
  // Only planning knows which keys of an entry exclude each other, such as `rate` and `clients`.
  const findValid = (issue: Issue) =>
    findCandidates(issue, schema, root).filter((each) => {
      const entersEntry = each.path[0] !== issue.path[0] && each.path.length > 1 && entryPath(each.root, each.path);
      return !entersEntry || countLater(each.root) <= countLater(root);
    });
  let searches = written.size > MAX_TREE_SIZE ? MAX_SEARCHES : 0;
  let root = recordPaths(written);
  const corrected: Diagnosis[] = [];
  // A correction in an entry may help with its other issues, so these are then searched again.
  const tried = new Map<string, Tree | undefined>();
  const keyOf = ({ path }: Issue) => pathText(writtenPath(root, path));
  const contextOf = ({ path }: Issue) => treeAt(root, entryPath(root, path) ?? path);
  for (; searches < MAX_SEARCHES; searches++) {
    const issue = listOpen(root).find((each) => tried.get(keyOf(each)) !== contextOf(each));
    if (issue === undefined) break;
    const diagnosis = diagnose(issue, schema, root, findValid);
    if (diagnosis.correction === null) {
      tried.set(keyOf(issue), contextOf(issue));
      continue;
    }
    corrected.push(diagnosis);
    root = parseLeniently(schema, diagnosis.correction.root).tree;
  }
  const open = listOpen(root);
  if (searches < MAX_SEARCHES) {
    const uncertain = open.map((issue) => ({ issue, root, candidates: findValid(issue), correction: null }));
    const rest = removeInvalid(root, schema);
    // A corrected line must not show a wrong time or name either.
    const later = corrected.length > 0 ? listLater(rest) : [];
    addDiagnoses([...corrected, ...uncertain], root, later, schema, system, problems);
    if (rest !== null) check(rest, problems);
    return;
  }
  addDiagnoses(corrected, root, [], schema, system, problems);
  problems.root = root;
  for (const issue of open) addIssue(issue, schema, root, problems);
}

function diagnose(issue: Issue, schema: Schema, root: Tree, find: (issue: Issue) => readonly Candidate[]): Diagnosis {
  const entry = entryPath(root, issue.path);
  const whole = entry && correctEntry(schema, root, entry);
  if (whole) {
    const cause: Issue = { code: 'custom', path: [...entry], message: expectation(whole.expected) };
    return { issue: cause, root, candidates: [], correction: { root: whole.root, values: whole.entries } };
  }
  const value = treeAt(root, issue.path);
  // An empty key has probably lost the next line to a wrong indentation, so its name is right.
  const isEmpty = value?.kind === 'scalar' ? value.value === null : value?.size === 1;
  const indented = isEmpty ? resolveConflict(issue, schema, root) : null;
  if (indented !== null) return indented;
  const candidates = find(issue);
  // Words in a description are too little evidence for an unknown key.
  const isGuess = isUnknownKey(issue) && candidates[0]?.score < CLOSE;
  if (value !== undefined && !isGuess && isCertain(candidates, value))
    return { issue, root, candidates, correction: { root: candidates[0].root, values: [value] } };
  return (
    resolveConflict(issue, schema, root) ?? {
      issue,
      root,
      candidates: [],
      correction: entry === null ? dissolve(issue, schema, root) : null,
    }
  );
}

/** Of two keys that exclude each other, one may belong into the other: `{ crash: n1, restart: 5s }`. */
function resolveConflict(issue: Issue, schema: Schema, root: Tree): Diagnosis | null {
  const map = isUnknownKey(issue) ? issue.path.slice(0, -1) : issue.path;
  const isConflict = isUnknownKey(issue) ? schemasAt(schema, root, issue.path).length > 0 : issue.code === 'custom';
  for (const [key, value] of isConflict ? listKeys(treeAt(root, map)).slice(0, MAX_KEYS) : []) {
    const inner = findKeys(schema, root, [...map, key]).find(
      (each) =>
        each.score === SAME &&
        startsWith(each.path, map) &&
        !findIssues(schema, each.root).some(({ path }) => startsWith(path, map)),
    );
    // The key may mean something else there, so it counts as a guess.
    if (inner)
      return {
        issue,
        root,
        candidates: [{ ...inner, score: CLOSE }],
        correction: { root: inner.root, values: [value] },
      };
  }
  return null;
}

/** Candidates that are further behind the best one are not shown. */
const MARGIN = 0.09;
/** More equal candidates than this are no help. */
const MAX_CHOICES = 5;

function findCandidates(issue: Issue, schema: Schema, root: Tree): readonly Candidate[] {
  if (studyHint(issue.path, root) !== null) return [];
  const all = isUnknownKey(issue) ? findKeys(schema, root, issue.path) : findKeysForValue(issue, schema, root);
  const best = all.filter(({ rank }) => rank > all[0].rank - MARGIN);
  if (best.length === 1 && !best[0].isComplete) return all.slice(0, MAX_CHOICES);
  return best.length > MAX_CHOICES ? [] : best;
}

/** A value of the wrong kind may belong to a key below its own, or to another one: a list of `nodes` to `ids`. */
function findKeysForValue({ code, path }: Issue, schema: Schema, root: Tree): readonly Candidate[] {
  const tree = treeAt(root, path);
  const isWrongKind = ['invalid_type', 'invalid_union', 'invalid_format'].includes(code);
  // In `expect`, a plain value would mean `exactly`.
  if (tree === undefined || !isWrongKind || path[0] === 'expect' || typeof path.at(-1) !== 'string') return [];
  const value = toRawValue(tree);
  // A number does not choose among the forms of a union: `keys: 50` is no Zipf exponent.
  if (code === 'invalid_union' && typeof value === 'number') return [];
  const inner = findInnerKeys(schema, root, path);
  // A number probably lacks only its unit, and a word is probably just wrong, unless it names a process.
  if (inner.length > 0 || (tree.kind === 'scalar' && !/^[a-z]\D*\d+$/.test(String(value)))) return inner;
  const isRelated = (each: Candidate) =>
    tree.kind === 'scalar'
      ? each.score >= CLOSE && isBeside(each.path, path)
      : descriptionOf(each.schema).includes(`\`${String(path.at(-1))}\``);
  return findKeys(schema, root, path).filter((each) => isRelated(each) && accepts(each.schema, value));
}

function isCertain([best, second]: readonly Candidate[], value: Tree): boolean {
  if (best === undefined || second !== undefined || !best.isComplete) return false;
  return (
    best.score >= SYNONYM ||
    accepts(best.schema, toRawValue(value)) ||
    (value.kind === 'map' && fieldsOf(best.schema).length > 0)
  );
}

/** A map that the language does not have may hold keys that it has: `nodes: { superpeers: 3, peers: 20 }`. */
function dissolve(issue: Issue, schema: Schema, root: Tree): Diagnosis['correction'] {
  const { path } = issue;
  const flat =
    isUnknownKey(issue) || (issue.code === 'invalid_type' && issue.expected !== 'array') ? flatten(root, path) : null;
  const keys = listKeys(treeAt(root, path));
  if (flat === null || keys.length > MAX_KEYS || studyHint(path, root) !== null) return null;
  const hasPlace = (key: string) =>
    findKeys(schema, flat, [...path.slice(0, -1), key]).some(({ score }) => score >= CLOSE);
  return keys.some(([key]) => hasPlace(key)) ? { root: flat, values: keys.map(([, value]) => value) } : null;
}
