/** What the menu "What if?" can change in the scenario: a fault that has happened, a setting, or the variant. */
import { memoize } from '../../sim/base/collections.ts';
import { endsFaults, isFault } from '../../sim/faults/kinds.ts';
import type { Plan, Simulation } from '../../sim/index.ts';
import { fieldsOf, type Schema, schemasAt } from '../../sim/scenario/errors/fields.ts';
import { scenarioSchema } from '../../sim/scenario/language/scenario.ts';
import { asRawMap, entriesOf, hasRate } from '../../sim/scenario/syntax/raw.ts';
import { childOf, type Tree, treeFromRaw } from '../../sim/scenario/syntax/tree.ts';
import { describeFault } from '../wording/differences.ts';

export interface PastFault {
  /** `crash n3 at 10s`. */
  readonly text: string;
  /** When it first happened. */
  readonly timeUs: number;
  /** The path of its entry in the scenario, such as `faults.0`, or the index of its injection. */
  readonly source: string | number;
}

/**
 * The latest first. Churn and a fault that repeats count as one each: a scenario cannot say "all of its
 * crashes but this one".
 */
export function listPastFaults(simulation: Simulation): readonly PastFault[] {
  const { plan, faults: tallies, injections, nowUs } = simulation;
  const paths = listEntryPaths(plan);
  const faults = [...plan.actions, ...plan.faultRates, ...injections].flatMap((each, index): PastFault | [] => {
    const { changed, lasts } = tallies[index];
    if (!isFault(each.action) || endsFaults(each.action.kind) || (changed === 0 && !lasts)) return [];
    const injection = index - plan.actions.length - plan.faultRates.length;
    const timeUs = 'atUs' in each ? each.atUs : each.fromUs;
    return { text: describeFault(simulation, index), timeUs, source: injection < 0 ? paths[index] : injection };
  });
  const churn = plan.churn.flatMap(({ fromUs }, index): PastFault | [] => {
    const text = plan.churn.length === 1 ? 'churn' : `churn.${index}`;
    return fromUs < nowUs ? { text, timeUs: fromUs, source: `churn.${index}` } : [];
  });
  return [...churn, ...faults].sort((a, b) => a.timeUs - b.timeUs).reverse();
}

/** For each of the plan's actions, and then for each of its fault rates: the path of its entry. */
export const listEntryPaths = memoize(({ rawScenario = {} }: Plan): readonly string[] => {
  const entries = ['faults', 'script'].flatMap((key) =>
    entriesOf(rawScenario, key).flatMap((entry, index) => {
      const path = { path: `${key}.${index}`, repeats: hasRate(entry) };
      // `scale` has an action for each group.
      return entry.scale === undefined ? path : Object.keys(asRawMap(entry.scale)).map(() => path);
    }),
  );
  return entries.toSorted((a, b) => Number(a.repeats) - Number(b.repeats)).map(({ path }) => path);
});

/** Any other path works too. */
const OFFERED_PARTS = ['config', 'network', 'traits'];
const OFFERED_IF_WRITTEN = ['churn', 'workload'];

const listTopKeys = memoize(({ system, rawScenario = {} }: Plan) => {
  const root = treeFromRaw(rawScenario);
  return { root, fields: new Map(fieldsOf(scenarioSchema(system), root)) };
});

/** The paths that a UI completes, such as `config.stabilize`. */
export const listSettings = memoize((plan: Plan): readonly string[] => {
  const { root, fields } = listTopKeys(plan);
  const parts = [...OFFERED_PARTS, ...OFFERED_IF_WRITTEN.filter((key) => childOf(root, key) !== undefined)];
  const paths = parts.flatMap((key) => {
    const schema = fields.get(key);
    return schema === undefined ? [] : listPaths(schema, childOf(root, key), key);
  });
  return [...new Set([...paths, 'nodes', 'duration'])];
});

/** The keys that a schema allows here, and those within each map that the scenario writes. */
function listPaths(schema: Schema, tree: Tree | undefined, path: string): readonly string[] {
  if (tree?.kind === 'list')
    return tree.items.flatMap((item, index) =>
      schemasAt(schema, tree, [index]).flatMap((each) => listPaths(each, item, `${path}.${index}`)),
    );
  return fieldsOf(schema, tree).flatMap(([key, field]) => {
    const child = tree && childOf(tree, key);
    // An entry of the workload has one operation.
    if (child === undefined && /^workload(\.\d+)?$/.test(path)) return [];
    return [`${path}.${key}`, ...(child?.kind === 'map' ? listPaths(field, child, `${path}.${key}`) : [])];
  });
}

/** `fanout=4 loss=5%` has two parts. A space within brackets or quotes, or before no further path, ends none. */
export function splitSettings(text: string): readonly string[] {
  const parts = [''];
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(/"(?:\\.|[^"\\])*"|'[^']*'|,?\s+|./gs)) {
    if ('[{'.includes(token)) depth++;
    if (']}'.includes(token)) depth--;
    const isBeforePath = /^,?\s+[\w.-]+\s*=/.test(text.slice(index));
    if (depth === 0 && isBeforePath) parts.push('');
    else parts[parts.length - 1] += token;
  }
  return parts.map((part) => part.trim()).filter((part) => part !== '');
}

/** Two branches are compared on equal terms. */
const FIXED = ['system', 'seed', 'expect', 'cool-down'];

/** @returns overrides with whole paths, or what is wrong with the text. */
export function parseSettings(text: string, plan: Plan): readonly string[] | string {
  const overrides: string[] = [];
  for (const part of splitSettings(text)) {
    const [, typed, value] = /^([^=]+?)\s*=\s*(.*)$/s.exec(part) ?? [];
    if (typed === undefined) return `found "${part}", expected path=value`;
    // An empty value would remove the setting, and is rather the result of a hasty Enter.
    if (value === '') return `${typed} needs a value`;
    const [path, ...others] = resolvePath(typed, plan);
    if (others.length > 0) return `${typed} may mean ${[path, ...others].join(' or ')}`;
    const fixed = FIXED.find((key) => key === path.split('.')[0]);
    if (fixed !== undefined) return `all branches have the same "${fixed}"; start another run with --set`;
    overrides.push(`${path}=${value}`);
  }
  return overrides.length === 0 ? 'expected path=value' : overrides;
}

/** The shortest settings that end with this path. The loader names the nearest key for any other. */
function resolvePath(typed: string, plan: Plan): readonly string[] {
  if (listTopKeys(plan).fields.has(typed.split('.')[0])) return [typed];
  const found = listSettings(plan).filter((path) => path.endsWith(`.${typed}`));
  const depth = Math.min(...found.map((path) => path.split('.').length));
  return found.length === 0 ? [`config.${typed}`] : found.filter((path) => path.split('.').length === depth);
}
