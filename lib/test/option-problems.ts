/** The loader finds problems in the scenario that `fuzz` has generated. The user has written only options. */
import { findMetric } from '../../sim/contract/metric-table.ts';
import { propertiesOf } from '../../sim/contract/progress.ts';
import type { System } from '../../sim/protocol.ts';
import { didYouMean } from '../../sim/scenario/errors/problem.ts';
import { loadScenario, type Problem } from '../../sim/scenario/load.ts';
import { systemsWith } from './scenario.ts';

const OPTIONS = [
  ...['nodes', 'participants', 'duration', 'variant', 'traits', 'config', 'network', 'churn', 'supervise', 'script'],
  ...['latency', 'loss', 'duplicate', 'faults', 'aim', 'late', 'operations', 'always', 'eventually', 'within'],
  ...['runs', 'seconds', 'seed', 'test', 'overdue', 'errorBudget', 'writes', 'calm', 'strict', 'version', 'processing'],
];

/** The same problem with its path in the options, and with a hint that fits them. */
export function relocateProblem(
  problem: Problem,
  system: System,
  { writes, config }: { readonly writes?: object; readonly config?: unknown },
): Problem {
  const [section, ...inner] = problem.path.split('.');
  const key = inner.at(-1) ?? '';
  const isUnknown = problem.found?.startsWith('unknown key');
  const [, property] = /^expect\.\d+\.(.+)/.exec(problem.path) ?? [];
  if (property !== undefined && !Object.hasOwn(propertiesOf(system), property))
    return { ...problem, path: '', ...describeUnknownProperty(property, system) };
  const path = problem.path
    .replace(/^hunt\./, '')
    .replace(/^network\.calm/, 'calm')
    .replace(/^workload\.\d+/, inner[1] in Object(writes) ? 'writes' : 'operations');
  if (isUnknown && !path.includes('.'))
    return { ...problem, path, expected: 'an option of fuzz', hint: didYouMean(path, OPTIONS) };
  if (!isUnknown || path.split('.').length !== 2) return { ...problem, path };
  if (section === 'config') return { ...problem, path, ...suggestKeys(section, key, Object(config)[key], system) };
  return { ...problem, path, ...(section === 'workload' && suggestKeys(section, key, { rate: '1/s' }, system)) };
}

/** A scenario may also expect metrics, of which there are hundreds. */
function describeUnknownProperty(name: string, system: System): Partial<Problem> {
  const names = Object.keys(propertiesOf(system));
  const expected = `a property, one of: ${names.join(', ')}`;
  if (findMetric(system, name) === undefined) return { found: `"${name}"`, expected, hint: didYouMean(name, names) };
  const hint = 'fuzz takes no metrics. "correct results" allows no wrong result, and "progress" no missing one';
  return { found: `the metric "${name}"`, expected, hint };
}

/** What a scenario file is told about this key. Only the text of a scenario gets that search for synonyms. */
function suggestKeys(section: 'config' | 'workload', key: string, value: unknown, system: System): Partial<Problem> {
  const text = JSON.stringify({ system: system.name, duration: '1m', [section]: { [key]: value } });
  const loaded = loadScenario(text, { file: 'fuzz', systems: systemsWith(system) });
  const { hint = null, notes = [] } = (!loaded.ok && loaded.problems.find(({ path }) => path.endsWith(key))) || {};
  // The other notes are examples in YAML.
  return { hint, notes: notes.filter((note) => /^\w+: /.test(note)) };
}
