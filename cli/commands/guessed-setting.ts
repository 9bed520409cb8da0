/** Finds the `--set` for a flag that names a key of the scenario. The paths come from the schema of its system. */
import type { LoadContext } from '../../loader/context.ts';
import { loadSource } from '../../loader/load.ts';
import { InputError } from '../../loader/process/errors.ts';
import { toRawScenario } from '../../loader/raw-scenario.ts';
import { fieldsOf, type Schema, schemasAt } from '../../sim/scenario/errors/fields.ts';
import { scenarioSchema } from '../../sim/scenario/language/scenario.ts';
import { MISSPELT, SAME, SYNONYM, similarity } from '../../sim/scenario/recovery/similarity.ts';
import { childOf, type Tree, treeFromRaw } from '../../sim/scenario/syntax/tree.ts';

export interface Guess {
  /** The flag without its dashes. */
  readonly name: string;
  readonly value: string | undefined;
  /** Another command has this flag, so it is no typo: `--junit` is not `unit`. */
  readonly isKnownElsewhere?: boolean;
}

export interface CommandLine {
  readonly scenario: string | undefined;
  /** Its overrides so far. */
  readonly set: readonly string[];
  /** The names of the command's options. */
  readonly flags: readonly string[];
}

export interface Replacement {
  /** `--set` and `network.loss=5%`. */
  readonly words: readonly string[];
  /** Why this scenario refuses the `--set`, if it does. */
  readonly note?: string;
}

/** The parts that hold for the whole run, so their keys count even if the scenario does not have them. */
const SETTINGS = ['config', 'network', 'traits'];

export function isTypo(name: string, flags: readonly string[]): boolean {
  return flags.some((flag) => similarity(name, flag, '').score === MISSPELT);
}

/** @param checksValue whether to try the value in the scenario. */
export async function findSetting(
  { name, value = 'true', isKnownElsewhere }: Guess,
  { scenario, set, flags }: CommandLine,
  context: LoadContext,
  checksValue = true,
): Promise<Replacement | null> {
  const load = (more: readonly string[] = [], until?: string) =>
    loadSource(scenario ?? '', { set: [...set, ...more], until }, context).catch((error: unknown) => {
      if (error instanceof InputError) return error;
      throw error;
    });
  const loaded = await load();
  const source = loaded instanceof InputError ? null : loaded;
  const systems = source === null ? [...(await context.systems()).values()] : [source.plan.system];
  const tree = treeFromRaw(source === null ? {} : toRawScenario(source));
  // A typo of a flag is more likely than a key of another name.
  const isFlagTypo = isTypo(name, flags);
  const best = systems
    .flatMap((system) => listPaths(scenarioSchema(system), tree, []))
    .map((path) => ({ path, score: scorePath(name, path) }))
    .filter(({ path, score }) => score >= (path.length > 2 || isFlagTypo ? MISSPELT : SYNONYM))
    .filter(({ path, score }) => score === SAME || !isFlagTypo || !flags.includes(path[path.length - 1]))
    .filter(({ score }) => score !== MISSPELT || !isKnownElsewhere)
    .sort((a, b) => b.score - a.score || a.path.length - b.path.length)
    .at(0);
  if (best === undefined) return null;
  const override = `${best.path.join('.')}=${value}`;
  const result = checksValue && source && (await load([override]));
  if (!(result instanceof InputError)) return { words: ['--set', override] };
  if (best.score < (isFlagTypo ? SAME : MISSPELT)) return null;
  const reason = result.message.split('\n')[0].replace(/^--set \S+ /, '');
  // A run cannot be shorter than its script, but it can stop early.
  const stops =
    best.path[0] === 'duration' && flags.includes('until') && !((await load([], value)) instanceof InputError);
  return {
    words: stops ? ['--until', value] : ['--set', override],
    note: `this scenario refuses --set ${override}: ${reason}`,
  };
}

/** The keys that the schema allows at the top, in the settings, and in the entries that the scenario has. */
function listPaths(schema: Schema, tree: Tree | undefined, above: readonly string[]): readonly (readonly string[])[] {
  if (tree?.kind === 'list')
    return tree.items.flatMap((item, index) =>
      schemasAt(schema, tree, [index]).flatMap((each) => listPaths(each, item, [...above, String(index)])),
    );
  return fieldsOf(schema, tree).flatMap(([key, each]) => {
    const [path, child] = [[...above, key], tree && childOf(tree, key)];
    const isOpen = SETTINGS.includes(path[0]) ? path.length < 3 : ['workload', 'churn'].includes(path[0]) && child;
    return [path, ...(isOpen ? listPaths(each, child, path) : [])];
  });
}

/** `--loss`, `--network-loss` and `--network.loss` name `network.loss`, and `--packet-loss` is like it. */
function scorePath(name: string, path: readonly string[]): number {
  if (similarity(name.replaceAll('.', ''), path.join(''), '').score === SAME) return SAME;
  const key = path[path.length - 1];
  return Math.max(similarity(name, key, '').score, name.endsWith(`-${key}`) ? SYNONYM : 0);
}
