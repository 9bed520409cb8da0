/** What a realm knows about a module. The names follow ECMA-262, "Cyclic Module Records". */
import type { ImportEntry, ModuleSyntax } from '../../boundary.ts';

/** Reads an exported variable. */
export type Getter = () => unknown;

export abstract class ModuleRecord {
  readonly name: string;
  /** Null unless it is an ES module. */
  readonly syntax: ModuleSyntax | null;
  /** Null if its exports are the properties of `module.exports`. */
  readonly exports: ReadonlyMap<string, number | ImportEntry> | null;
  hasStarted = false;
  /** What its evaluation threw. Each later import throws the same. */
  failure: { readonly error: unknown } | null = null;
  /** The lowest position on the stack of evaluation that its imports reach. */
  ancestorIndex = 0;
  /** The module through which evaluation entered its cycle. That module finishes last. */
  cycleRoot: ModuleRecord = this;
  /** While it waits for a top-level `await`: its rank among the waiting modules. Else null. */
  asyncOrder: number | null = null;
  pendingDependencies = 0;
  /** The importers that wait for this module. */
  readonly asyncParents: ModuleRecord[] = [];
  /** Called when it has stopped waiting. */
  readonly listeners: (() => void)[] = [];

  constructor(name: string, syntax: ModuleSyntax | null) {
    this.name = name;
    this.syntax = syntax;
    this.exports = syntax === null || syntax.hasCommonJsExports ? null : new Map(syntax.exports);
  }

  get dependencies(): readonly ModuleRecord[] {
    return this.syntax?.requests.map((specifier) => this.resolve(specifier)) ?? [];
  }

  /** The module that an `import` in this module names. @throws if there is none. */
  abstract resolve(specifier: string): ModuleRecord;
  /** Creates the variables of an ES module, once. @returns the getters of the exported ones. */
  abstract instantiate(): readonly Getter[];
  /** Runs the body. @returns a promise if the body has a top-level `await`. */
  abstract execute(): unknown;
  /** What `require` returns. */
  abstract require(): unknown;
}
