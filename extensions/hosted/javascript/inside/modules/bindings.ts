/** Connects each import to the variable that it names, through any number of re-exports. */
import type { ImportEntry } from '../../boundary.ts';
import type { Getter, ModuleRecord } from './record.ts';

/** The origin of an export. */
interface Binding {
  readonly module: ModuleRecord;
  /** The index of a variable, a property of `module.exports`, or null for the namespace object. */
  readonly key: number | string | null;
  /** Whether a TypeScript file imports CommonJS, which follows `esModuleInterop`. */
  readonly hasInterop: boolean;
}

/** The exports that a search has passed, which ends cycles of re-exports. */
type Trail = readonly (readonly [ModuleRecord, string])[];
type Exports = Record<string, unknown>;

const namespaces = new Map<ModuleRecord, Exports>();
const snapshots = new Map<ModuleRecord, Map<string, unknown>>();

/** @throws SyntaxError for an import that is missing or ambiguous. */
export function checkImports(importer: ModuleRecord): void {
  // In TypeScript, a missing name may be a type.
  if (importer.syntax === null || /\.[cm]?tsx?$/.test(importer.name)) return;
  for (const entry of [...importer.syntax.imports, ...(importer.exports?.values() ?? [])]) {
    if (typeof entry === 'number') continue;
    const found = resolveImport(importer, entry, []);
    if (found.length > 0 && !isAmbiguous(found)) continue;
    const problem = found.length === 0 ? 'does not provide an export' : 'has conflicting star exports';
    throw new SyntaxError(`${importer.name}: the module '${entry.specifier}' ${problem} named '${entry.name}'`);
  }
}

export function bindImport(importer: ModuleRecord, entry: ImportEntry): Getter {
  return chooseGetter(resolveImport(importer, entry, []));
}

function resolveImport(importer: ModuleRecord, { specifier, name }: ImportEntry, trail: Trail): readonly Binding[] {
  const module = importer.resolve(specifier);
  if (name !== null && module.exports !== null) return resolveExport(module, name, trail);
  return [{ module, key: name, hasInterop: module.exports === null && /\.c?tsx?$/.test(importer.name) }];
}

/** With `export *`, there may be several candidates. */
function resolveExport(module: ModuleRecord, name: string, trail: Trail): readonly Binding[] {
  const source = module.exports?.get(name);
  if (typeof source === 'number') return [{ module, key: source, hasInterop: false }];
  if (trail.some(([other, otherName]) => other === module && otherName === name)) return [];
  const stars = name === 'default' ? [] : module.syntax!.stars;
  const entries = source === undefined ? stars.map((specifier) => ({ specifier, name })) : [source];
  return entries.flatMap((entry) => resolveImport(module, entry, [...trail, [module, name]]));
}

/** Whether CommonJS has a name is known only after it has run. */
const isDeclared = ({ key }: Binding) => typeof key !== 'string';

function isAmbiguous(candidates: readonly Binding[]): boolean {
  const [first, ...others] = candidates.filter(isDeclared);
  return others.some(({ module, key }) => module !== first.module || key !== first.key);
}

function chooseGetter(candidates: readonly Binding[]): Getter {
  const only = candidates.length === 1 ? candidates[0] : candidates.find(isDeclared);
  if (only !== undefined) return createGetter(only);
  const getters = candidates.map(createGetter);
  return () => getters.find((get) => get() !== undefined)?.();
}

function createGetter({ module, key, hasInterop }: Binding): Getter {
  if (typeof key === 'number') return module.instantiate()[key];
  if (key === null) return once(() => (hasInterop ? wrapCommonJs(module, true) : getNamespace(module)));
  const getExports = once(() => module.require() as Exports | undefined);
  if (key === 'default')
    return hasInterop ? () => (hasCompiledDefault(getExports()) ? getExports()?.default : getExports()) : getExports;
  if (hasInterop) return () => getExports()?.[key];
  return once(() => (snapshots.get(module)?.has(key) ? snapshots.get(module)?.get(key) : getExports()?.[key]));
}

const hasCompiledDefault = (exports: Exports | undefined) => exports?.__esModule && 'default' in exports;

function once<Value>(compute: () => Value): () => Value {
  let value: Value | undefined;
  return () => {
    value ??= compute();
    return value;
  };
}

/** Runs CommonJS for an `import`. Node copies its exports at that time, so they are not live. */
export function importCommonJs(module: ModuleRecord): void {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(Object(module.require())));
  const values = properties.filter(([, { get }]) => get === undefined);
  snapshots.set(module, new Map(values.map(([name, { value }]) => [name, value])));
}

// --- Namespace objects ---

function getNamespace(module: ModuleRecord): Exports {
  return namespaces.getOrInsertComputed(module, () =>
    module.exports === null ? wrapCommonJs(module, false) : createNamespace(bindExports(module)),
  );
}

/** What `require` returns for an ES module in Node. */
export function exportToCommonJs(module: ModuleRecord): unknown {
  const namespace = getNamespace(module);
  if ('module.exports' in namespace) return namespace['module.exports'];
  if (!('default' in namespace) || '__esModule' in namespace) return namespace;
  return createNamespace(bindExports(module).set('__esModule', () => true));
}

function bindExports(module: ModuleRecord): Map<string, Getter> {
  const getters = new Map<string, Getter>();
  for (const name of listExportedNames(module, new Set())) {
    const found = resolveExport(module, name, []);
    if (found.length > 0 && !isAmbiguous(found)) getters.set(name, chooseGetter(found));
  }
  return getters;
}

function wrapCommonJs(module: ModuleRecord, hasInterop: boolean): Exports {
  const names = module.name.endsWith('.json') && !hasInterop ? [] : listExportedNames(module, new Set());
  return createNamespace(new Map([...names, 'default'].map((key) => [key, createGetter({ module, key, hasInterop })])));
}

function listExportedNames(module: ModuleRecord, seen: Set<ModuleRecord>): readonly string[] {
  if (seen.has(module)) return [];
  seen.add(module);
  if (module.exports === null) {
    const exports = module.require() as Exports;
    return exports === Object(exports) ? [...Object.keys(exports), ...(exports.__esModule ? ['__esModule'] : [])] : [];
  }
  const inherited = module.syntax!.stars.flatMap((specifier) => listExportedNames(module.resolve(specifier), seen));
  return [...module.exports.keys(), ...inherited];
}

function createNamespace(getters: ReadonlyMap<string, Getter>): Exports {
  // V8 would keep the result of `Object.create(null)` as a hash table, and not inline the getters.
  const namespace = Object.setPrototypeOf({}, null);
  for (const name of [...getters.keys()].sort())
    Object.defineProperty(namespace, name, { get: getters.get(name)!, enumerable: true });
  return Object.preventExtensions(Object.defineProperty(namespace, Symbol.toStringTag, { value: 'Module' }));
}
