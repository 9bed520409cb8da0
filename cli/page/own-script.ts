/**
 * The user's own systems as a script for the page's engine (`web/worker/own-systems.ts`): each module is a
 * function, and imports of Peerscope get what the engine has.
 */
import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { relative } from 'node:path';
import { InputError } from '../shell/errors.ts';
import { resolveImport } from '../typescript/packages.ts';
import { PEERSCOPE_MODULE, REQUIRE, transpile } from '../typescript/script.ts';

/**
 * @param entry the path of the module that exports the systems.
 * @throws InputError if they import what a browser cannot have.
 */
export function bundleOwnSystems(entry: string): string {
  const numbers = new Map<string, number>();
  const functions: string[] = [];
  const add = (file: string): number => {
    const known = numbers.get(file);
    if (known !== undefined) return known;
    const number = numbers.size;
    numbers.set(file, number);
    const text = readFileSync(file, 'utf8');
    const code = file.endsWith('.json') ? `module.exports = ${text}` : transpile(text, file, true);
    // A script has no `import.meta`, and an HTML file must not tell the user's paths.
    functions[number] = code.replace(/\bimport\.meta\b/g, '$meta').replace(REQUIRE, (_, __, specifier: string) => {
      const own = PEERSCOPE_MODULE.exec(specifier);
      if (own !== null) return `$peerscope.modules[${JSON.stringify(own[1] ?? own[2] ?? 'index')}]`;
      return `$load(${add(resolveForBrowser(specifier, file))})`;
    });
    return number;
  };
  add(entry);
  const list = functions.map((code) => `function(exports,module){${code}\n}`).join(',\n');
  return `(()=>{
const $made=[],$load=(i)=>{if(!$made[i]){$made[i]={exports:{}};$all[i]($made[i].exports,$made[i])}return $made[i].exports};
const $meta={url:'file:///',dirname:'/'};
const $all=[${list}];
$peerscope.add($load(0));
})();`;
}

function resolveForBrowser(specifier: string, importer: string): string {
  const refuse = (reason: string) =>
    new InputError(
      `${relative('.', importer)}: the web UI cannot run this system: it imports ${specifier}, ${reason}\n` +
        '  hint: the dashboard and the commands without HTML output work for it',
    );
  if (isBuiltin(specifier)) throw refuse('which only Node has');
  try {
    return resolveImport(specifier, importer);
  } catch {
    throw refuse('which was not found');
  }
}
