/**
 * Turns an ES module into a generator, because `vm` runs modules only with an experimental flag.
 *
 *     import { a } from './a.js';        function* () { const [a] = $link([() => b]); yield;
 *     export let b = a + 1;              let b = a() + 1; }
 *
 * The part before `yield` links the module, so its hoisted functions can be called before its body
 * runs, as cycles require. An import is the getter of the exporter's variable. So it is a live
 * binding, has a temporal dead zone, and cannot be assigned.
 */
import type { Declaration, ExportDefaultDeclaration, Identifier, ImportDeclaration, Literal, Program } from 'acorn';
import { tokenizer } from 'acorn';
import type { ImportEntry, ModuleSyntax } from '../boundary.ts';
import type { Edits } from './edits.ts';
import { findFreeReferences, listBoundNames, type Reference } from './scope.ts';

interface Declarations {
  readonly requests: Set<string>;
  /** By local name. */
  readonly imports: Map<string, ImportEntry>;
  /** By exported name: a local name, or an export of another module. */
  readonly exports: Map<string, string | ImportEntry>;
  readonly stars: string[];
}

/** The local names of default exports that have no name. */
const DEFAULT_VALUE = '$default';
const DEFAULT_FUNCTION = '$defaultFunction';

export function compileEsModule(tree: Program, edits: Edits, awaits: boolean): { code: string; syntax: ModuleSyntax } {
  const { requests, imports, exports, stars } = removeDeclarations(tree, edits);
  const references = findFreeReferences(tree, new Set([...imports.keys(), 'module', 'exports']));
  const reads = references.filter(({ node }) => imports.has(node.name));
  for (const read of reads) callGetter(read, edits);
  const locals = [...new Set(exports.values())].filter((from) => typeof from === 'string' && !imports.has(from));
  const header = [
    `'use strict'; const [${[...imports.keys()]}] = $link([${locals.map((name) => `() => ${name}`)}]);`,
    locals.includes(DEFAULT_FUNCTION)
      ? `({}).constructor.defineProperty(${DEFAULT_FUNCTION}, 'name', { value: 'default' });`
      : '',
  ];
  return {
    code: `${awaits ? 'async ' : ''}function* () {${header.join('')} yield;${edits.apply()}\n}`,
    syntax: {
      requests: [...requests],
      imports: [...imports.values()],
      exports: Array.from(exports, ([name, from]) => [
        name,
        typeof from === 'string' ? (imports.get(from) ?? locals.indexOf(from)) : from,
      ]),
      stars,
      awaits,
      hasCommonJsExports: exports.size + stars.length === 0 && references.length > reads.length,
    },
  };
}

function removeDeclarations(tree: Program, edits: Edits): Declarations {
  const found: Declarations = { requests: new Set(), imports: new Map(), exports: new Map(), stars: [] };
  const { requests, imports, exports, stars } = found;
  for (const node of tree.body) {
    const specifier = 'source' in node && node.source ? readName(node.source) : '';
    if (specifier !== '') requests.add(specifier);
    if (node.type === 'ImportDeclaration') {
      for (const each of node.specifiers) imports.set(each.local.name, { specifier, name: readImportedName(each) });
      edits.replace(node.start, node.end, ';');
    } else if (node.type === 'ExportAllDeclaration') {
      if (node.exported) exports.set(readName(node.exported), { specifier, name: null });
      else stars.push(specifier);
      edits.replace(node.start, node.end, ';');
    } else if (node.type === 'ExportNamedDeclaration') {
      for (const { local, exported } of node.specifiers)
        exports.set(readName(exported), node.source ? { specifier, name: readName(local) } : readName(local));
      if (node.declaration) for (const name of listDeclaredNames(node.declaration)) exports.set(name, name);
      edits.replace(node.start, node.declaration?.start ?? node.end, ';');
    } else if (node.type === 'ExportDefaultDeclaration') exports.set('default', declareDefault(node, edits));
  }
  return found;
}

const readName = (node: Identifier | Literal) => (node.type === 'Identifier' ? node.name : String(node.value));

function readImportedName(node: ImportDeclaration['specifiers'][number]): string | null {
  if (node.type === 'ImportSpecifier') return readName(node.imported);
  return node.type === 'ImportDefaultSpecifier' ? 'default' : null;
}

function listDeclaredNames(node: Declaration): readonly string[] {
  return (node.type === 'VariableDeclaration' ? node.declarations : [node]).flatMap(({ id }) => listBoundNames(id));
}

/** @returns the local name of the default export. */
function declareDefault({ start, end, declaration }: ExportDefaultDeclaration, edits: Edits): string {
  const { source } = edits;
  if (declaration.type === 'FunctionDeclaration' || (declaration.type === 'ClassDeclaration' && declaration.id)) {
    edits.replace(start, declaration.start, ';');
    if (!declaration.id) edits.open(findToken('(', source, declaration.start), ` ${DEFAULT_FUNCTION}`);
    return declaration.id?.name ?? DEFAULT_FUNCTION;
  }
  // As the value of this property, an anonymous function or class gets the name "default".
  edits.replace(start, findToken('default', source, start), `;const ${DEFAULT_VALUE} = {`);
  edits.close(findToken('default', source, start) + 'default'.length, ':');
  edits.close(source[end - 1] === ';' ? end - 1 : end, '}.default;');
  return DEFAULT_VALUE;
}

/** The position of the next such token, which is not in a comment. */
function findToken(label: string, source: string, from: number): number {
  const tokens = tokenizer(source.slice(from), { ecmaVersion: 'latest' });
  let token = tokens.getToken();
  while (token.type.label !== label) token = tokens.getToken();
  return from + token.start;
}

function callGetter({ node: { name, start, end }, path }: Reference, edits: Edits): void {
  const parent = path[path.length - 2];
  // Like an assignment, `a++` must throw because the getter is a constant.
  if (parent.type === 'UpdateExpression') return;
  const key = parent.type === 'Property' && parent.shorthand ? `${name}: ` : '';
  const followsNew = path.some((outer) => outer.type === 'NewExpression' && outer.callee.start === start);
  edits.replace(start, end, followsNew ? `(${name}())` : `${key}${name}()`);
}
