// The API reference of the npm package: a page for each public module, with its declarations and their comments.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const MODULES = ['index', 'protocol', 'systems', 'test'];

/** @param {string} types the folder with the types of the package @param {string} out */
export function writeReference(types, out) {
  mkdirSync(out, { recursive: true });
  const titleOf = (/** @type {string} */ name) => (name === 'index' ? '`peerscope`' : `\`peerscope/${name}\``);
  writeFileSync(
    join(out, 'README.md'),
    `# API reference\n\n${MODULES.map((name) => `- [${titleOf(name)}](${name}.md)\n`).join('')}`,
  );
  for (const name of MODULES) {
    const all = [...exportsOf(join(types, `lib/${name}.d.ts`))].sort(([a], [b]) => a.localeCompare(b, 'en'));
    const entries = all.map(([each, text]) => `## ${each}\n\n\`\`\`\`ts\n${text}\n\`\`\`\`\n`);
    writeFileSync(join(out, `${name}.md`), [`# ${titleOf(name)}\n`, ...entries].join('\n'));
  }
}

/** The compiler starts each statement at the margin, and indents the rest. */
const STATEMENT = /^(?:\/\*\*(?:(?!\*\/)[\s\S])*\*\/\n)?export .*(?:\n[ }\])>].*)*/gm;

/** Declarations by their names. @param {string} file @returns {Map<string, string>} */
function exportsOf(file) {
  const found = new Map();
  for (const [text] of readFileSync(file, 'utf8').matchAll(STATEMENT)) {
    const [, declared] =
      /^export (?:declare )?(?:abstract )?(?:function|const|class|interface|type) (\w+)/m.exec(text) ?? [];
    const [, listed, path] = /^export (?:type )?(?:\*|\{(.*)\}) from ['"](.*)\.ts['"]/m.exec(text) ?? [];
    // A function may have several signatures.
    if (declared !== undefined) found.set(declared, found.has(declared) ? `${found.get(declared)}\n${text}` : text);
    if (path === undefined) continue;
    const there = exportsOf(join(dirname(file), `${path}.d.ts`));
    for (const each of listed?.split(',').map((name) => name.trim().replace(/^type /, '')) ?? there.keys()) {
      const [own, name = own] = each.split(' as ');
      if (there.has(own)) found.set(name, there.get(own));
    }
  }
  return found;
}
