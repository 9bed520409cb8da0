// The types of the npm package: those of the modules in `lib/`, and the declarations that they mention.

import { spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import * as ast from 'typescript/ast';
import { API, SymbolFlags } from 'typescript/sync';

const MODULES = ['index', 'protocol', 'systems', 'test', 'hosted', 'live'];

/** @param {string} root the project's folder @param {string} out */
export function writeTypes(root, out) {
  const args = ['node_modules/typescript/bin/tsc', '-p', 'lib', '--outDir', out];
  const { status } = spawnSync(process.execPath, args, { cwd: root, stdio: ['ignore', process.stderr, 'inherit'] });
  if (status !== 0) throw new Error('the types could not be written');
  using compiler = new API();
  const entries = MODULES.map((name) => resolve(out, `lib/${name}.d.ts`));
  const needed = findNeeded(compiler.createProgram(entries, { noLib: true, types: [] }).getProject(), entries);
  rmSync(out, { recursive: true });
  for (const { fileName, statements } of new Set(needed.values().map((node) => node.getSourceFile()))) {
    mkdirSync(dirname(fileName), { recursive: true });
    writeFileSync(fileName, `${statements.map((each) => printNeeded(each, needed)).join('')}\nexport {};\n`);
  }
}

/**
 * The modules, statements and imported names that the entries lead to. Whole files would be too
 * much: a file with a type of the report also has functions, which mention the engine.
 * @param {import('typescript/sync').Project} project @param {readonly string[]} entries
 */
function findNeeded({ program, checker }, entries) {
  const read = (/** @type {string} */ file) => (isOurs(file) && program.getSourceFile(file)) || [];
  // The compiler does not tell through which `export *` a name has come.
  const statements = program
    .getSourceFileNames()
    .flatMap(read)
    .flatMap((file) => [...file.statements]);
  /** @type {Set<ast.Node>} */
  const needed = new Set([...entries.flatMap(read), ...statements.filter(exportsAll)]);
  // The set grows while the loop runs.
  for (const node of needed) {
    if (ast.isSourceFile(node)) for (const each of node.statements) needed.add(each);
    const named = checker.getSymbolAtLocation(listNames(node)).flatMap((symbol) => symbol ?? []);
    const aliases = named.filter(({ flags }) => flags & SymbolFlags.Alias);
    const meant = aliases.flatMap((alias) => checker.getImmediateAliasedSymbol(alias) ?? []);
    for (const declaration of [...named, ...meant].flatMap(({ declarations }) => declarations)) {
      const declared = isOurs(declaration.path) ? declaration.resolve() : undefined;
      if (declared !== undefined) needed.add(findUnit(declared));
    }
  }
  return needed;
}

const isOurs = (/** @type {string} */ file) => !file.includes('/node_modules/');

/** @param {ast.Node} node @returns {node is ast.ExportDeclaration & { moduleSpecifier: ast.Node }} */
const exportsAll = (node) => ast.isExportDeclaration(node) && node.exportClause === undefined;

/** Its identifiers, and the module of an `export *`. @param {ast.Node} node @returns {ast.Node[]} */
function listNames(node) {
  if (ast.isIdentifier(node)) return [node];
  if (exportsAll(node)) return [node.moduleSpecifier];
  /** @type {ast.Node[]} */
  const names = [];
  node.forEachChild((child) => void names.push(...listNames(child)));
  return names;
}

/** What is kept or dropped as a whole. @param {ast.Node} node @returns {ast.Node} */
function findUnit(node) {
  const isListed = ast.isImportSpecifier(node) || ast.isExportSpecifier(node);
  return isListed || ast.isSourceFile(node) || ast.isSourceFile(node.parent) ? node : findUnit(node.parent);
}

/** @param {ast.Node} statement @param {ReadonlySet<ast.Node>} needed */
function printNeeded(statement, needed) {
  const text = statement.getFullText();
  if (needed.has(statement)) return text;
  const listed = listNames(statement).flatMap(({ parent }) => (needed.has(parent) ? parent.getText() : []));
  return listed.length === 0 ? '' : text.replace(/\{[^{]*\}(?= from)/, `{ ${[...new Set(listed)].join(', ')} }`);
}
