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
export function relocateProblem(problem: Problem, system: System, { writes }: { readonly writes?: object }): Problem {
  const [section, , name] = problem.path.split('.');
  const isUnknown = problem.found?.startsWith('unknown key');
  const [, property] = /^expect\.\d+\.(.+)/.exec(problem.path) ?? [];
  if (property !== undefined && !Object.hasOwn(propertiesOf(system), property))
    return { ...problem, path: '', ...describeUnknownProperty(property, system) };
  const path = problem.path
    .replace(/^hunt\./, '')
    .replace(/^network\.calm/, 'calm')
    .replace(/^workload\.\d+/, name in Object(writes) ? 'writes' : 'operations');
  if (isUnknown && !path.includes('.'))
    return { ...problem, path, expected: 'an option of fuzz', hint: didYouMean(path, OPTIONS) };
  const isOperation = isUnknown && section === 'workload' && path.split('.').length === 2;
  return { ...problem, path, ...(isOperation && suggestOperations(name, system)) };
}

/** A scenario may also expect metrics, of which there are hundreds. */
function describeUnknownProperty(name: string, system: System): Partial<Problem> {
  const names = Object.keys(propertiesOf(system));
  const expected = `a property, one of: ${names.join(', ')}`;
  if (findMetric(system, name) === undefined) return { found: `"${name}"`, expected, hint: didYouMean(name, names) };
  const hint = 'fuzz takes no metrics. "correct results" allows no wrong result, and "progress" no missing one';
  return { found: `the metric "${name}"`, expected, hint };
}

/** What a scenario file is told about this name. Only the text of a scenario gets that search for synonyms. */
function suggestOperations(name: string, system: System): Partial<Problem> {
  const text = JSON.stringify({ system: system.name, duration: '1m', workload: { [name]: { rate: '1/s' } } });
  const loaded = loadScenario(text, { file: 'fuzz', systems: systemsWith(system) });
  const { hint = null, notes = [] } = (!loaded.ok && loaded.problems.find(({ path }) => path.endsWith(name))) || {};
  return { hint, notes: notes.filter((note) => Object.hasOwn(system.operations, note.split(':')[0])) };
}
