/**
 * Rejects names that nothing in the run can have: a fault without its process would test nothing.
 *
 * Selectors are compared with the names of the processes (`names.ts`). Only the system knows the
 * names in the arguments of operations, so these are validated by a dry run (`dry-run.ts`).
 */

import { hasLedger } from '../../contract/ledger.ts';
import { COMMON_REQUEST, listWrittenFiles } from '../common-names.ts';
import type { ScenarioSettings } from '../language/scenario.ts';
import type { Plan, SelectorTerm } from '../plan.ts';
import { timedEntries, toActions } from '../planning/actions.ts';
import type { ScenarioDraft } from '../planning/draft.ts';
import { parseSelectorTerm, selectorText } from '../selector.ts';
import { type Path, sourceOf } from '../syntax/tree.ts';
import { argumentTexts, DryRun, type ValidationError } from './dry-run.ts';
import { tryInitialProcesses } from './initial-processes.ts';
import { locateWord } from './locate.ts';
import { ProcessNames } from './names.ts';
import { type ActionUse, checkPublishedFiles } from './published-files.ts';

/** @param isPartial the plan lacks invalid parts of the scenario, which may add processes or files. */
export function checkNames(plan: Plan, settings: ScenarioSettings, draft: ScenarioDraft, isPartial = false): void {
  const terms = [...termsInPlane(settings), ...SECTIONS.flatMap((key) => findTerms(settings[key], [key]))];
  const uses = isPartial ? [] : findActions(plan, settings, draft);
  checkFilesToDraw(uses, plan, draft);
  if (!isPartial) checkPublishedFiles(uses, plan, draft);
  const requests = uses.filter(({ action }) => argumentTexts(action).length > 0);
  const initialProcesses = terms.length + requests.length === 0 ? null : tryInitialProcesses(plan);
  if (initialProcesses === null) return;
  const names = new ProcessNames(plan, initialProcesses);
  for (const { term, path } of terms) {
    if (isPartial && names.hasUsualForm(selectorText([term]))) continue;
    if (!names.canMatch(term)) refuseTerm(term, path, names, draft);
    else if (names.dependsOnState(term) && isChosenOnce(path, plan)) refuseState(term, path, draft);
    else if (path[1] === 'regions' && names.isRegion(term)) refuseRegion(term, path, draft);
  }
  const dryRun = new DryRun(plan, initialProcesses, names);
  const errors = requests.map(({ action }) => dryRun.validate(action));
  // A join or another operation may create what this one names, such as a new file.
  const accepted = requests.filter((_, i) => errors[i] === null).flatMap(({ action }) => argumentTexts(action));
  const brought = new Set(accepted.filter((word) => names.addressOf(word) === undefined));
  for (const [i, error] of errors.entries()) {
    if (error !== null && !brought.has(error.word ?? '')) refuse(requests[i], error, draft);
  }
}

// --- Selectors ---

const SECTIONS = ['network', 'churn', 'workload', 'faults', 'script', 'supervise', 'processing', 'play'] as const;

interface TermUse {
  readonly term: SelectorTerm;
  readonly path: Path;
}

/** All parts of selectors in a section, wherever they are. */
function findTerms(value: unknown, path: Path): readonly TermUse[] {
  if (typeof value !== 'object' || value === null) return [];
  if (isTerm(value)) return [{ term: value, path }];
  return Object.entries(value).flatMap(([key, below]) => findTerms(below, [...path, key]));
}

function isTerm(value: object): value is SelectorTerm {
  if (!('kind' in value)) return false;
  return (value.kind === 'name' && 'name' in value) || (value.kind === 'range' && 'from' in value);
}

/** In `network.plane.at`, the selectors are keys. */
function termsInPlane({ network }: ScenarioSettings): readonly TermUse[] {
  return Object.keys(network.plane?.at ?? {}).flatMap((key) => {
    const term = parseSelectorTerm(key);
    return term === null ? [] : [{ term, path: ['network', 'plane', 'at'] }];
  });
}

function refuseTerm(term: SelectorTerm, path: Path, names: ProcessNames, { root, problems }: ScenarioDraft): void {
  const text = selectorText([term]);
  const place = locateWord(root, path, text);
  const { processes } = names;
  const expected = /^[\d-]+$/.test(text)
    ? `an address from 0 to ${processes.length - 1}, or a name`
    : `the name of a process, host or role of this run, such as ${processes[0]}`;
  problems.at(place.source, place.path, `"${text}"`, expected, names.hint(text), [names.describe()]);
}

/** These sections evaluate a selector only when a process starts or has ended. */
function isChosenOnce(path: Path, { workload }: Plan): boolean {
  const [section, index] = path;
  if (section !== 'workload') return ['network', 'churn', 'supervise', 'processing'].includes(String(section));
  // A single entry has no index.
  return path.at(-1) === 'of' || workload[Number(index) || 0].perNode;
}

function refuseState(term: SelectorTerm, path: Path, { root, problems }: ScenarioDraft): void {
  const text = selectorText([term]);
  const place = locateWord(root, path, text);
  const hint = `"${text}" changes during the run; it works in faults, in the script, and in \`by\` without \`any\` and \`per: node\``;
  problems.at(place.source, place.path, `"${text}"`, 'processes that are known at the start', hint);
}

function refuseRegion(term: SelectorTerm, path: Path, { root, problems }: ScenarioDraft): void {
  const text = selectorText([term]);
  const place = locateWord(root, path, text);
  problems.at(place.source, place.path, `the region "${text}"`, 'processes, because `placement` defines the regions');
}

// --- Arguments ---

function findActions(
  { system, workload }: Plan,
  settings: ScenarioSettings,
  draft: ScenarioDraft,
): readonly ActionUse[] {
  const timed = timedEntries(settings, draft).flatMap(({ entry, path }) =>
    toActions(entry, path, system, draft).map((action) => ({ action, path })),
  );
  const load = draft.entries('workload', settings.workload).map(({ path }, index): ActionUse => {
    const { operation: name, issuers: node, arguments: args, isCommon, publishes, latest } = workload[index];
    const common = { ...(isCommon && { isCommon }), ...(publishes && { publishes }), ...(latest && { latest }) };
    return { action: { kind: 'operation', name, node, arguments: args, ...common }, path };
  });
  return [...timed, ...load];
}

/** Each system generates other files, so a common request draws only those that the scenario names. */
function checkFilesToDraw(
  uses: readonly ActionUse[],
  { participants, system }: Plan,
  { problems }: ScenarioDraft,
): void {
  const drawing = uses.filter(({ action }) => 'isCommon' in action && argumentTexts(action).length === 0);
  if (drawing.length === 0 || hasLedger(system) || listWrittenFiles(participants).length > 0) return;
  const hint = 'write participants: { peers: { count: 16, files: ["file-{n}"] } }, and no `nodes`';
  for (const { path } of drawing)
    problems.key(
      [...path, COMMON_REQUEST],
      'no file to request',
      'a `file`, `publishFile`, or participants that name their `files`',
      hint,
    );
}

function refuse(
  { path }: ActionUse,
  { message, word, hint }: ValidationError,
  { root, problems }: ScenarioDraft,
): void {
  const place = word === null ? { path, source: sourceOf(root, path) } : locateWord(root, path, word);
  problems.at(place.source, place.path, null, message, hint);
}
