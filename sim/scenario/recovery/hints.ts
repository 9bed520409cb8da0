/** Turns the results of error recovery into problems with hints and notes. */

import type { System } from '../../contract/system.ts';
import { descriptionOf, fieldsAt, type Schema, schemasAt } from '../errors/fields.ts';
import { addIssue, type Issue, isUnknownKey } from '../errors/issues.ts';
import { didYouMean, type Problem, Problems } from '../errors/problem.ts';
import { studyHint } from '../errors/study-keys.ts';
import { keySourceOf, pathText, sourceOf, type Tree, treeAt, type ValueSource, writtenPath } from '../syntax/tree.ts';
import { entryPath } from './edits.ts';
import { findIssues } from './find-issues.ts';
import { type Candidate, isBeside } from './keys.ts';
import { formatLine, GAP, maskInvalid } from './lines.ts';
import { requirementHint } from './requirements.ts';
import { CLOSE, MISSPELT, similarity } from './similarity.ts';
import { describeExpectations, describeForms, describeOperations, describeUsage, describeVariants } from './usage.ts';

export interface Diagnosis {
  readonly issue: Issue;
  /** The scenario in which the issue was found. */
  readonly root: Tree;
  /** The keys that may be meant, the best first. */
  readonly candidates: readonly Candidate[];
  /** What recovery went on with: the corrected scenario, and the values that moved. */
  readonly correction: { readonly root: Tree; readonly values: readonly Tree[] } | null;
}

/**
 * @param final the scenario after all corrections.
 * @param later the problems with its times and names.
 */
export function addDiagnoses(
  diagnoses: readonly Diagnosis[],
  final: Tree,
  later: readonly Problem[],
  schema: Schema,
  system: System,
  problems: Problems,
): void {
  // One corrected line stands for all corrections that it shows.
  const withLine = diagnoses.filter(hasLine);
  const masked = withLine.length === 0 ? final : maskInvalid(final, findIssues(schema, final), later);
  const groups = Map.groupBy(diagnoses, (each) => withLine.find((first) => shows(first, each, final)) ?? each);
  for (const [diagnosis, shown] of groups) {
    const { issue, root, correction } = diagnosis;
    const problem = describeIssue(diagnosis, schema, system, problems.file);
    const usual = isUnknownKey(issue)
      ? (studyHint(issue.path, root) ?? spellingHint(diagnosis, schema) ?? participantHint(diagnosis, system))
      : (requirementHint(issue.path, root, schema, system) ?? problem.hint);
    const hint = formatHint(diagnosis, masked, schema) ?? usual;
    const notes =
      correction === null && usual !== null
        ? []
        : [...new Set(shown.flatMap((each) => listNotes(each, schema, system)))];
    // `findSystem` has reported a missing system.
    if (problem.path !== 'system') problems.add({ ...problem, hint, ...(notes.length > 0 && { notes }) });
  }
}

/** For a misspelt key that is no candidate, because the map has the right one too. */
function spellingHint({ issue: { path }, root }: Diagnosis, schema: Schema): string | null {
  const key = String(path.at(-1));
  const known = fieldsAt(schema, root, path.slice(0, -1)).map(([name]) => name);
  return didYouMean(
    key,
    known.filter((name) => treeAt(root, path.with(-1, name)) && similarity(key, name, '').score === MISSPELT),
  );
}

/** For a key of the participants, written as a setting of the whole system. */
function participantHint({ issue: { path } }: Diagnosis, { membership }: System): string | null {
  const key = String(path[1]);
  const isOfParticipant = Object.values(membership.participants ?? {}).some(({ shape }) => Object.hasOwn(shape, key));
  if (path.length !== 2 || path[0] !== 'config' || !isOfParticipant) return null;
  return `each participant has its own "${key}": write participants: { ana: { ${key}: ${GAP} } }`;
}

function isRenamed(issue: Issue, { path }: Candidate): boolean {
  return isUnknownKey(issue) && isBeside(path, issue.path);
}

/** Whether the hint is a corrected line, and not only a key. */
function hasLine({ issue, candidates, correction }: Diagnosis): boolean {
  return correction !== null && !candidates.some((each) => isRenamed(issue, each));
}

function movedSources({ correction }: Diagnosis): readonly ValueSource[] {
  return correction?.values.map(({ source }) => source) ?? [];
}

function shows(first: Diagnosis, other: Diagnosis, final: Tree): boolean {
  const isSameSection = writtenPath(first.root, first.issue.path)[0] === writtenPath(other.root, other.issue.path)[0];
  if (other.correction === null || !isSameSection) return false;
  return formatLine(final, movedSources(first)) === formatLine(final, [first, other].flatMap(movedSources));
}

function describeIssue(diagnosis: Diagnosis, schema: Schema, system: System, file: string): Problem {
  const { issue, root, candidates, correction } = diagnosis;
  const own = new Problems(file);
  own.root = root;
  addIssue(issue, schema, root, own);
  const [problem] = own.sorted();
  if (problem.found === null || !isUnknownKey(issue)) return problem;
  if (correction !== null && candidates.length > 0 && !isBeside(candidates[0].path, issue.path))
    return { ...problem, expected: 'it at another level' };
  return isUnknownIn('expect', diagnosis)
    ? { ...problem, expected: `a property or metric of ${system.name}` }
    : problem;
}

/** Whether the unknown key is the operation, property or metric of an entry in this section. */
function isUnknownIn(section: string, { issue, root }: Diagnosis): boolean {
  return (
    isUnknownKey(issue) && issue.path[0] === section && entryPath(root, issue.path)?.length === issue.path.length - 1
  );
}

function isMisplacedOverride({ issue, root, candidates }: Diagnosis): boolean {
  const isOverride = keySourceOf(root, issue.path).kind === 'option';
  return isOverride && isUnknownKey(issue) && candidates.some((each) => !isRenamed(issue, each));
}

function formatHint(diagnosis: Diagnosis, masked: Tree, schema: Schema): string | null {
  const { issue, root, candidates, correction } = diagnosis;
  const name = ({ path }: Candidate) => `"${String(path.at(-1))}"`;
  if (correction === null && isUnknownKey(issue) && candidates[0]?.score < MISSPELT) {
    const keys = candidates.map((each) =>
      isRenamed(issue, each) ? name(each) : `${name(each)} in ${pathText(each.path.slice(0, -1)) || 'the top level'}`,
    );
    return `similar, but check the meaning: ${keys.join(', ')}`;
  }
  // A line of YAML cannot stand in for the path of `--set loss=5%`.
  if (isMisplacedOverride(diagnosis) && issue.path.length === 1)
    return `did you mean ${candidates.map(({ path }) => `"${pathText(path)}"`).join(' or ')}?`;
  const line = (each: Candidate) =>
    formatLine(maskInvalid(each.root, findIssues(schema, each.root)), [sourceOf(root, issue.path)]);
  const text = hasLine(diagnosis)
    ? formatLine(masked, movedSources(diagnosis))
    : candidates.map((each) => (isRenamed(issue, each) ? name(each) : line(each))).join(' or ');
  if (text.includes(GAP)) return `the form is ${text}, where ${GAP} has an error of its own`;
  return text === '' ? null : `did you mean ${text}?`;
}

const describeKey = (key: string, schema: Schema) => `${key}: ${descriptionOf(schema).replaceAll('\n', ' ')}`;

function listNotes(diagnosis: Diagnosis, schema: Schema, system: System): readonly string[] {
  const { candidates, correction } = diagnosis;
  // Only the reader can tell whether a key with another name means the same.
  const guesses = candidates.filter((each) => each.score < MISSPELT && descriptionOf(each.schema) !== '');
  const meanings = guesses.map((each) => describeKey(String(each.path.at(-1)), each.schema));
  if (isMisplacedOverride(diagnosis) && diagnosis.issue.path.length > 1)
    meanings.push(`as an override, its path is ${candidates.map(({ path }) => pathText(path)).join(' or ')}`);
  const isSure = correction !== null && guesses.every(({ score }) => score >= CLOSE);
  return isSure
    ? meanings
    : [...meanings, ...listChoices(diagnosis, schema, system), ...listExamples(diagnosis, system)];
}

/** What the system offers at the place of the issue, beyond the keys in its message. */
function listChoices(diagnosis: Diagnosis, schema: Schema, system: System): readonly string[] {
  const { issue, root, candidates } = diagnosis;
  const [section] = issue.path;
  const isWholeEntry = entryPath(root, issue.path)?.length === issue.path.length;
  if (section === 'expect' && (isWholeEntry || isUnknownIn(section, diagnosis))) return describeExpectations(system);
  if (candidates.length > 0) return candidates.flatMap((each) => describeForms(each.path, each.schema));
  const map = issue.path.slice(0, -1);
  const forms = schemasAt(schema, root, map).flatMap((each) => describeForms(map, each));
  if (isUnknownKey(issue) && forms.length > 0) return forms;
  if (section === 'workload' && (isWholeEntry || isUnknownIn(section, diagnosis))) return describeOperations(system);
  const fields = issue.code === 'invalid_type' ? fieldsAt(schema, root, issue.path) : [];
  if (fields.length > 0 && section === 'faults') return [`its keys: ${fields.map(([key]) => key).join(', ')}`];
  if (section === 'config' && issue.path.length > 1) return fields.map(([key, each]) => describeKey(key, each));
  if (section === 'variant') return describeVariants(system);
  const settings = fieldsAt(schema, root, ['config']).map(([key]) => key);
  const isLoose = issue.path.length === 1 && (isUnknownKey(issue) || (section === 'nodes' && !isScalar(diagnosis)));
  return isLoose && settings.length > 0 ? [`the keys under config: ${settings.join(', ')}`] : [];
}

function listExamples(diagnosis: Diagnosis, system: System): readonly string[] {
  const { issue, root } = diagnosis;
  // The message of a wrong quantity has examples already.
  const isQuantity =
    !isUnknownKey(issue) &&
    isScalar(diagnosis) &&
    (/such as|probability/.test(issue.message) || entryPath(root, issue.path) === null);
  return isQuantity ? [] : describeUsage(system, String(issue.path[0]));
}

function isScalar({ issue, root }: Diagnosis): boolean {
  return treeAt(root, issue.path)?.kind === 'scalar';
}
