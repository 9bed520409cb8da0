/**
 * Puts a call of `$tick()` at the start of each loop body and each function, so that
 * `inside/guard.ts` can end an endless loop, also one of promises or callbacks. On the same walk
 * it finds the imports, and replaces `import()` and `import.meta`, which a function cannot have.
 *
 * Node's own timeout starts a thread for each step, which is slow, and cannot name the line. It
 * remains for the first step, and for WebAssembly that `wasm-guard.ts` cannot decode.
 */
import type { AnyNode, Function as FunctionNode, Program, Statement } from 'acorn';
import { ancestor } from 'acorn-walk';
import type { ImportKind } from '../../../../loader/typescript/manifest.ts';
import type { Edits } from './edits.ts';

export interface Instrumented {
  readonly dependencies: readonly Dependency[];
  /** Whether it has `await` at its top level. */
  readonly awaits: boolean;
}

export interface Dependency {
  readonly specifier: string;
  readonly kind: ImportKind;
  readonly line: number;
  /** Whether it is always loaded with the file: it is in no function, condition or `try`. */
  readonly isEager: boolean;
}

const isFunction = ({ type }: AnyNode) => type.includes('Function');
const isConditional = (node: AnyNode) => isFunction(node) || /^(Try|If|Conditional|Logical|Switch)/.test(node.type);

export function instrument(tree: Program, edits: Edits): Instrumented {
  const dependencies: Dependency[] = [];
  const requireNames = new Set(['require']);
  let awaits = false;
  const tickInLoop = ({ body }: { body: Statement }) => {
    edits.open(body.start, '{$tick();');
    edits.close(body.end, '}');
  };
  const tickInFunction = ({ body }: FunctionNode) => {
    if (body.type === 'BlockStatement') {
      // 'use strict' must stay the first statement.
      edits.open(body.body.findLast((statement) => 'directive' in statement)?.end ?? body.start + 1, ';$tick();');
    } else {
      edits.open(body.start, '($tick(),');
      edits.close(body.end, ')');
    }
  };
  const addDependency = (name: AnyNode | null | undefined, kind: ImportKind, isEager: boolean) => {
    const specifier = readString(name);
    if (specifier === null) return;
    dependencies.push({ specifier, kind, isEager, line: edits.source.slice(0, name?.start).split('\n').length });
  };
  const addDeclared = ({ source }: { source?: AnyNode | null }) => addDependency(source, 'import', true);
  const noteAwait = (ancestors: readonly AnyNode[]) => {
    awaits ||= !ancestors.some(isFunction);
  };
  ancestor(tree, {
    Function: tickInFunction,
    WhileStatement: tickInLoop,
    DoWhileStatement: tickInLoop,
    ForStatement: tickInLoop,
    ForInStatement: tickInLoop,
    ForOfStatement(node, _, ancestors) {
      tickInLoop(node);
      if (node.await) noteAwait(ancestors);
    },
    AwaitExpression: (_node, _, ancestors) => noteAwait(ancestors),
    VariableDeclaration({ kind }, _, ancestors) {
      if (kind === 'await using') noteAwait(ancestors);
    },
    ImportDeclaration: addDeclared,
    ExportNamedDeclaration: addDeclared,
    ExportAllDeclaration: addDeclared,
    VariableDeclarator({ id, init }) {
      if (id.type === 'Identifier' && createsRequire(init)) requireNames.add(id.name);
    },
    CallExpression({ callee, arguments: [name] }, _, ancestors) {
      if (callee.type === 'Identifier' ? requireNames.has(callee.name) : createsRequire(callee))
        addDependency(name, 'require', !ancestors.some(isConditional));
    },
    ImportExpression({ start, source }) {
      edits.open(start, '$');
      addDependency(source, 'import', false);
    },
    MetaProperty({ meta, start, end }) {
      if (meta.name === 'import') edits.replace(start, end, '$importMeta');
    },
  });
  return { dependencies, awaits };
}

function createsRequire(node: AnyNode | null | undefined): boolean {
  if (node?.type !== 'CallExpression') return false;
  const name = node.callee.type === 'MemberExpression' ? node.callee.property : node.callee;
  return name.type === 'Identifier' && name.name === 'createRequire';
}

function readString(node: AnyNode | null | undefined): string | null {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0].value.raw;
  return node?.type === 'Literal' && typeof node.value === 'string' ? node.value : null;
}
