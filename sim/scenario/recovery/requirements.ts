/** Hints for two natural guesses in `expect`: a liveness property without a deadline, and bounds on a property. */
import { CORRECT_RESULTS } from '../../contract/correct-results.ts';
import { GOOD } from '../../contract/metric-table.ts';
import { PROGRESS, propertiesOf } from '../../contract/progress.ts';
import type { System } from '../../contract/system.ts';
import { accepts, type Schema, schemasAt } from '../errors/fields.ts';
import { asRawMap, durationText, entriesOf, isRawMap, type RawMap, readDuration } from '../syntax/raw.ts';
import { type Path, type Tree, toRawValue, treeAt } from '../syntax/tree.ts';
import { formatFlow } from './lines.ts';

/** If the text names a start, such as a fault, a deadline from the start of the run would mean something else. */
const WITHOUT_START = /^(eventually|stable)( [a-z]+)?( \d\S*)?$/;

/** @param path of an invalid value. @returns null if it is not the requirement of a property, or none of these guesses. */
export function requirementHint(path: Path, root: Tree, schema: Schema, system: System): string | null {
  const [name, tree] = [String(path.at(-1)), treeAt(root, path)];
  if (path[0] !== 'expect' || tree === undefined || !Object.hasOwn(propertiesOf(system), name)) return null;
  const [value, scenario] = [toRawValue(tree), asRawMap(toRawValue(root))];
  if (typeof value === 'string' && WITHOUT_START.test(value)) return proposeDeadline(value, scenario);
  if (Object.hasOwn(system.metrics, name)) return null;
  const takesValue = (metric: string) =>
    schemasAt(schema, root, path.with(-1, metric)).some((each) => accepts(each, value));
  const shares = listIssued(scenario, system).map((plural) => `${plural} ${GOOD}`);
  const [metric] = name === CORRECT_RESULTS || name === PROGRESS ? shares.filter(takesValue) : [];
  if (metric !== undefined)
    return `only a metric has bounds; for a share of the results, write ${metric}: ${formatFlow(value)}`;
  return isRawMap(value) ? `only a metric has bounds; for this property, write ${name}: always` : null;
}

/** The deadline is the time in the text if that lies within the run, and else the middle of the run. */
function proposeDeadline(text: string, scenario: RawMap): string | null {
  const durationUs = readDuration(scenario.duration);
  if (durationUs === null) return null;
  const givenUs = readDuration(/\d\S*/.exec(text)?.[0]) ?? Infinity;
  const time = durationText(givenUs <= durationUs ? givenUs : Math.floor(durationUs / 2));
  return `write a deadline: "stable after ${time}" if it must then stay true, or "eventually by ${time}" if once is enough`;
}

/** The plurals of the operations that the scenario issues. A bound on any other one would be undecided. */
function listIssued(scenario: RawMap, { operations }: System): readonly string[] {
  const entries = [...entriesOf(scenario, 'workload'), ...entriesOf(scenario, 'script')];
  const keys = entries.flatMap((entry) => Object.keys(asRawMap(entry)));
  return keys.flatMap((key) => (Object.hasOwn(operations, key) ? operations[key].plural : []));
}
