/**
 * The scenarios of a study. A list or a map of them is its last factor:
 *
 *     scenario: [chord.yaml, gossip.yaml]
 *     scenario: { three copies: chord.yaml, one copy: { file: chord.yaml, set: { config.replicas: 1 } } }
 *
 * A factor that sets `system` does the same for a single file: `vary: { system: [chord, gossip] }`.
 */
import { escapeLine } from '../../sim/base/escape.ts';
import { describeValue, Problems } from '../../sim/scenario/errors/problem.ts';
import { listInOrder, type Tree } from '../../sim/scenario/syntax/tree.ts';
import { type Factor, fromLevels, parseFactor, SCENARIO_FACTOR } from '../../sim/scenario/vary/factors.ts';
import type { StudySettings } from './language.ts';

export interface ScenarioEntry {
  /** Its name in tables and plots. */
  readonly label: string;
  /** A path from the study, or a name. */
  readonly file: string;
  /** Overrides of this scenario only. */
  readonly set: Readonly<Record<string, unknown>>;
}

/** @param root the study as it is written, which has their order. */
export function listScenarios(settings: StudySettings, root: Tree | null): readonly ScenarioEntry[] {
  const { scenario } = settings;
  const systems = findSystemFactor(settings, root);
  if (systems !== null)
    return systems.levels.map(({ label, edits }) => {
      return { label, file: String(scenario), set: Object.fromEntries(edits.map(({ path, value }) => [path, value])) };
    });
  if (typeof scenario !== 'string' && !Array.isArray(scenario))
    return listInOrder(scenario, root, [SCENARIO_FACTOR]).map(([label, entry]) =>
      typeof entry === 'string' ? { label, file: entry, set: {} } : { label, ...entry },
    );
  const files = [scenario].flat();
  const names = files.map((file) => file.replace(/^.*[\\/]|\.ya?ml$/g, ''));
  const labels = new Set(names).size === names.length ? names : files;
  return files.map((file, index) => ({ label: labels[index], file, set: {} }));
}

/** The factor that runs a single file on several systems, or null. `buildStudy` reports its problems. */
function findSystemFactor({ scenario, vary, design }: StudySettings, root: Tree | null): Factor | null {
  if (typeof scenario !== 'string') return null;
  const ignored = new Problems('');
  ignored.root = root;
  const factors = Object.entries(vary).map(([name, written]) => parseFactor(name, written, design, ignored));
  return (
    factors.find((factor) => factor?.levels.some(({ edits }) => edits.some(({ path }) => path === 'system'))) ?? null
  );
}

/** Null if the study has a single scenario. */
export function parseScenarioFactor(settings: StudySettings, problems: Problems): Factor | null {
  if (typeof settings.scenario === 'string') return findSystemFactor(settings, problems.root);
  if (Object.hasOwn(settings.vary, SCENARIO_FACTOR))
    problems.key(
      ['vary', SCENARIO_FACTOR],
      `"${SCENARIO_FACTOR}"`,
      'another name: the scenarios are a factor with this one',
    );
  const levels = listScenarios(settings, problems.root).map(({ label, set }, index, all) => {
    if (all.findIndex((other) => other.label === label) < index)
      problems.value([SCENARIO_FACTOR, index], `"${label}" again`, 'each scenario once');
    const edits = Object.entries(set).map(([path, value]) => ({
      path,
      value,
      at: [SCENARIO_FACTOR, label, 'set', path],
    }));
    return { label: escapeLine(label), number: null, edits };
  });
  return fromLevels(SCENARIO_FACTOR, levels);
}

/** Only the factor of the scenarios can choose a file or a system. */
export function refuseOtherSystems(factors: readonly Factor[], systems: readonly string[], problems: Problems): void {
  const wrong = factors
    .flatMap(({ levels }) => levels.flatMap(({ edits }) => edits))
    .find(
      ({ path, value }) => path === SCENARIO_FACTOR || (path === 'system' && systems.some((name) => name !== value)),
    );
  if (wrong === undefined) return;
  problems.value(
    wrong.at,
    `another ${wrong.path}, ${describeValue(wrong.value)}`,
    'only one factor that chooses the scenario or the system',
    'list them at the top of the study, as in "scenario: { a: a.yaml, b: { file: a.yaml, set: { system: gossip } } }"; studies/comparison/churn is an example',
  );
}
