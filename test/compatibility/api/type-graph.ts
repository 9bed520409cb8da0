/**
 * The package's types as a graph. A node maps steps, such as `.name`, `()` and `(argument 1)`, to the
 * indexes of other nodes; node 0 has the exports. Only steps are compared, so a type that is not
 * exported may be renamed or moved.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { API, SignatureKind, SymbolFlags, TypeFlags } from 'typescript/unstable/sync';

export type TypeGraph = readonly Readonly<Record<string, number>>[];

/** Generic types can expand without end. */
const MAX_DEPTH = 10;

const isOurs = (path: string) => path.includes('/build/types/') && !path.includes('/node_modules/');

/** @param folder has `package.json`, `build/types` and `node_modules`. */
export function readTypeGraph(folder: string): TypeGraph {
  const { exports } = JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
  const entries = Object.entries(exports).filter(([, { types }]) => types);
  const config = join(folder, 'tsconfig.json');
  const compilerOptions = { strict: true, module: 'preserve', target: 'es2023', types: ['node'] };
  writeFileSync(config, JSON.stringify({ compilerOptions, files: entries.map(([, { types }]) => types) }));
  const api = new API({ cwd: folder, fs: { readFile: readWithoutPrivateMembers } });
  try {
    const [{ checker, program }] = api.updateSnapshot({ openProjects: [config] }).getProjects();
    const roots = entries.flatMap(([entry, { types }]) =>
      listExports(entry.replace('.', 'peerscope'), program.getSourceFile(join(folder, types)), checker),
    );
    return explore(roots, checker);
  } finally {
    api.close();
  }
}

function readWithoutPrivateMembers(path: string) {
  return isOurs(path) ? readFileSync(path, 'utf8').replace(/^ *private .*;$/gm, '') : undefined;
}

function* listMeanings(name: string, symbol, checker) {
  if (symbol.flags & SymbolFlags.Type) yield [`type ${name}`, checker.getDeclaredTypeOfSymbol(symbol)];
  if (symbol.flags & SymbolFlags.Value) yield [name, checker.getTypeOfSymbol(symbol)];
}

function listExports(entry: string, file, checker) {
  return checker.getExportsOfModule(checker.getSymbolAtLocation(file)).flatMap((each) => {
    const symbol = each.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(each) : each;
    return Array.from(listMeanings(each.name, symbol, checker), ([step, type]) => [`${entry}: ${step}`, type]);
  });
}

/** A breadth-first search, in which a node stands for a set of types. */
function explore(roots, checker): TypeGraph {
  const alternativesOf = memoizeById((type) => listAlternatives(type, checker));
  const stepsOf = memoizeById((type) => listSteps(type, checker));
  const queue = [{ steps: roots, depth: 0 }];
  const indexes = new Map<string, number>();
  const graph = [];
  for (const { steps, depth } of queue) {
    const targets = new Map(steps.map(([step]) => [step, new Set()]));
    for (const [step, type] of steps)
      if (type && depth < MAX_DEPTH) for (const each of alternativesOf(type)) targets.get(step).add(each);
    const node = {};
    for (const [step, [...types]] of targets) {
      const key = String(types.map(({ id }) => id).sort());
      if (!indexes.has(key)) {
        indexes.set(key, queue.length);
        queue.push({ steps: types.flatMap(stepsOf), depth: depth + 1 });
      }
      node[step] = indexes.get(key);
    }
    graph.push(node);
  }
  return graph;
}

function memoizeById(compute) {
  const known = new Map();
  return (type) => {
    if (!known.has(type.id)) known.set(type.id, compute(type));
    return known.get(type.id);
  };
}

/** The objects and string literals that a type may be. */
function listAlternatives(type, checker) {
  if (type.flags & TypeFlags.UnionOrIntersection)
    return type.getTypes().flatMap((each) => listAlternatives(each, checker));
  if (type.flags & (TypeFlags.Object | TypeFlags.StringLiteral)) return [type];
  const bound = type.flags & TypeFlags.Instantiable ? checker.getBaseConstraintOfType(type) : undefined;
  return bound && !(bound.flags & TypeFlags.Instantiable) ? listAlternatives(bound, checker) : [];
}

/** Pairs of a step and its type. Of an array, a map or another foreign type, only the contents count. */
function listSteps(type, checker) {
  if (type.isStringLiteralType()) return [[` = '${type.value}'`]];
  // An engine is the argument of some methods in a checkpoint, but a program cannot get one.
  if (type.isTypeReference() && type.getSymbol()?.name === 'Engine') return [];
  if (type.isTypeReference() && !type.getSymbol()?.declarations.some(({ path }) => isOurs(path)))
    return checker.getTypeArguments(type).map((each, i) => [`[${i || ''}]`, each]);
  const members = checker
    .getPropertiesOfType(type)
    .filter(({ name, declarations: [first] }) => !/^(__@|#)/.test(name) && (!first || isOurs(first.path)));
  const kinds = [SignatureKind.Call, SignatureKind.Construct];
  const signatures = kinds.flatMap((kind) => checker.getSignaturesOfType(type, kind));
  const typesOf = (symbols) => (symbols.length === 0 ? [] : checker.getTypeOfSymbol(symbols));
  return [
    ...typesOf(members).map((each, i) => [`.${members[i].name}`, each]),
    ...checker.getIndexInfosOfType(type).map(({ valueType }) => ['[]', valueType]),
    ...signatures.map((each) => ['()', checker.getReturnTypeOfSignature(each)]),
    ...signatures.flatMap((each) => typesOf(each.getParameters()).map((of, i) => [`(argument ${i + 1})`, of])),
  ];
}

/** A shortest path to each step that the old graph has and the new one lacks. */
export function listRemoved(old: TypeGraph, now: TypeGraph): readonly string[] {
  const pairs = new Map([['0 0', { was: 0, is: 0, path: '', depth: 0 }]]);
  const removed = new Map<string, string>();
  for (const { was, is, path, depth } of pairs.values())
    for (const [step, next] of Object.entries(old[was])) {
      const target = now[is][step];
      if (target === undefined) {
        // The instances of a generic type have the same steps, and share one path.
        const member = `${step} ${Object.keys(old[was])}`;
        if (!removed.has(member)) removed.set(member, path + step);
      } else if (depth < MAX_DEPTH && !pairs.has(`${next} ${target}`))
        pairs.set(`${next} ${target}`, { was: next, is: target, path: path + step, depth: depth + 1 });
    }
  return [...removed.values()];
}
