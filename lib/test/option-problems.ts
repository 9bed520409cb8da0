/** The loader finds problems in the scenario that `fuzz` has generated. The user has written only options. */
import { findMetric } from '../../sim/contract/metric-table.ts';
import { propertiesOf } from '../../sim/contract/progress.ts';
import type { System } from '../../sim/protocol.ts';
import { describeValue, didYouMean } from '../../sim/scenario/errors/problem.ts';
import { loadScenario, type Problem } from '../../sim/scenario/load.ts';
import { asRawMap, entriesOf, isRawMap, readDuration } from '../../sim/scenario/syntax/raw.ts';
import { systemsWith } from './scenario.ts';
import type { Times } from './times.ts';

const OPTIONS = [
  ...['nodes', 'participants', 'duration', 'variant', 'traits', 'config', 'network', 'churn', 'supervise', 'script'],
  ...['latency', 'loss', 'duplicate', 'faults', 'aim', 'late', 'operations', 'always', 'eventually', 'within'],
  ...['runs', 'seconds', 'seed', 'test', 'overdue', 'errorBudget', 'writes', 'calm', 'strict', 'version', 'processing'],
];

/** Those options of the user that the generated scenario has in another form. */
interface Written {
  readonly writes?: object;
  readonly config?: unknown;
  readonly churn?: unknown;
  readonly calm?: unknown;
}

/** The same problems in terms of the options. @param times with the defaults that `fuzz` has chosen. */
export function relocateProblems(
  problems: readonly Problem[],
  system: System,
  written: Written,
  times: Times,
): readonly Problem[] {
  const relocated = problems
    .map((problem) => relocateProblem({ ...problem, file: 'fuzz' }, system, written))
    .map((problem) => relocateChurn(relocateTime(problem, written, times), written));
  // The scenario has the start of the calm phase in several places.
  return relocated.filter(
    ({ path }, index) =>
      !['calm', 'duration'].includes(path) || relocated.findLastIndex((each) => each.path === path) === index,
  );
}

/** `fuzz` writes the deadlines, the default of `calm`, and that time as the end of churn and writes. */
function relocateTime(problem: Problem, written: Written, { calm, within, duration }: Times): Problem {
  const ended = describeEnded(written);
  const [, property] = /^expect\.\d+\.(.+)/.exec(problem.path) ?? [];
  if (property !== undefined && problem.expected.startsWith('a deadline no later')) {
    const hasCalm = calm !== undefined;
    const end = hasCalm ? `fuzz ends ${ended} at ${calm}, and ` : '';
    const remedy = `Set a longer "duration", ${hasCalm ? 'an earlier "calm", ' : ''}or a shorter "within"`;
    return { ...problem, path: 'eventually', found: `"${property}"`, hint: `${end}"within" is ${within}. ${remedy}` };
  }
  const [, section, key] = /^(churn|writes)\.([^.]+)\.until$/.exec(problem.path) ?? [];
  const entry = section === 'churn' ? entriesOf({ churn: written.churn }, section)[+key] : Object(written.writes)[key];
  const isAddedEnd = section !== undefined && asRawMap(entry).until === undefined;
  if (!(isAddedEnd || problem.path === 'calm') || problem.found !== describeValue(calm)) return problem;
  const isTooLate = (readDuration(calm) ?? 0) >= (readDuration(duration) ?? Infinity);
  if (written.calm !== undefined || !isTooLate)
    return { ...problem, path: 'calm', expected: problem.expected.replace('`from`', `\`from\` of ${section}`) };
  const expected = `more than ${calm}, because fuzz ends ${ended} at that time`;
  return { ...problem, path: 'duration', found: describeValue(duration), expected, hint: null };
}

/** What stops when the calm phase begins, in words. */
function describeEnded({ churn, writes }: Written): string {
  const isEndless = entriesOf({ churn }, 'churn').some((entry) => asRawMap(entry).until === undefined);
  const names = [...(writes ? ['"writes"'] : []), ...(isEndless ? ['churn without "until"'] : [])];
  return names.join(' and ') || 'the faults';
}

/** Churn without an end has become a list, and each entry has got `until`. */
function relocateChurn(problem: Problem, { churn }: Written): Problem {
  const [, index, rest] = /^churn\.(\d+)(.*)/.exec(problem.path) ?? [];
  if (index === undefined) return problem;
  const entry = entriesOf({ churn }, 'churn')[Number(index)];
  const isWhole = rest === '' && problem.found?.startsWith('a map');
  const path = isRawMap(churn) ? `churn${rest}` : problem.path;
  return { ...problem, path, found: isWhole ? describeValue(entry) : problem.found };
}

/** The same problem with its path in the options, and with a hint that fits them. */
function relocateProblem(problem: Problem, system: System, { writes, config }: Written): Problem {
  const [section, ...inner] = problem.path.split('.');
  const key = inner.at(-1) ?? '';
  const isUnknown = problem.found?.startsWith('unknown key');
  const [, property] = /^expect\.\d+\.(.+)/.exec(problem.path) ?? [];
  if (property !== undefined && !Object.hasOwn(propertiesOf(system), property))
    return { ...problem, path: '', ...describeUnknownProperty(property, system) };
  const path = problem.path
    .replace(/^hunt\.(participants\.[^.]+)/, '$1.count')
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
