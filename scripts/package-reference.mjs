// The API reference of the npm package: a page for each public module, with its declarations and their comments.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { API, SymbolFlags } from 'typescript/sync';

const MODULES = ['index', 'protocol', 'systems', 'test', 'hosted', 'live'];

/** @param {string} types the folder with the types of the package @param {string} out */
export function writeReference(types, out) {
  mkdirSync(out, { recursive: true });
  const titleOf = (/** @type {string} */ name) => (name === 'index' ? '`peerscope`' : `\`peerscope/${name}\``);
  writeFileSync(
    join(out, 'README.md'),
    `# API reference\n\nBegin with [the short list](../reference/protocol-api.md) of what protocols import.\n\n${MODULES.map((name) => `- [${titleOf(name)}](${name}.md)\n`).join('')}`,
  );
  for (const name of MODULES) {
    const all = [...exportsOf(join(types, `lib/${name}.d.ts`))].sort(([a], [b]) => a.localeCompare(b, 'en'));
    const entries = all.map(([each, { text }]) => `## ${each}\n\n\`\`\`\`ts\n${text}\n\`\`\`\`\n`);
    writeFileSync(join(out, `${name}.md`), [`# ${titleOf(name)}\n`, ...entries].join('\n'));
  }
}

/** Empty lines, and the comments that are only for maintainers. */
const LEADING_NOTES = /^(?:\s|\/\/.*)+/;

/**
 * What a module exports, by name: the declaration with its comment, and the file that has it.
 * @param {string} file a source, or its types @returns {Map<string, { text: string, file: string }>}
 */
export function exportsOf(file) {
  using compiler = new API();
  // Without the standard library and packages, the compiler reads only our files.
  const { checker } = compiler.createProgram([resolve(file)], { noLib: true, types: [] }).getProject();
  const module = checker.getSymbolOfSourceFile(resolve(file));
  if (module === undefined) throw new Error(`${file} is no module`);
  return new Map(
    checker.getExportsOfModule(module).map((exported) => {
      const declared = exported.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
      // What comes from another package has its comment where we export it.
      const isOurs = declared.declarations.some(({ path }) => !path.includes('/node_modules/'));
      // A function may have several signatures.
      const statements = (isOurs ? declared : exported).declarations
        .flatMap((each) => each.resolve() ?? [])
        .map(findStatement);
      const text = statements
        .map((each) => `${each.jsDoc?.at(-1)?.getText() ?? ''}\n${each.getText()}`.replace(LEADING_NOTES, ''))
        .join('\n');
      return [exported.name, { text, file: statements[0].getSourceFile().fileName }];
    }),
  );
}

/** @param {import('typescript/ast').Node} node @returns {import('typescript/ast').Node} */
function findStatement(node) {
  return node.parent === node.getSourceFile() ? node : findStatement(node.parent);
}
