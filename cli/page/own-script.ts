/**
 * The user's own systems as a script for the page's engine (`web/worker/own-systems.ts`): each module is a
 * function, and imports of Peerscope get what the engine has.
 */
import { readFileSync } from 'node:fs';
import module from 'node:module';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { fileMeant } from '../typescript/meaning.ts';
import { scriptOf } from '../typescript/script.ts';

/** @param entry the path of the module that exports the systems. */
export function ownScript(entry: string): string {
  const numbers = new Map<string, number>();
  const functions: string[] = [];
  const add = (file: string): number => {
    const known = numbers.get(file);
    if (known !== undefined) return known;
    const number = numbers.size;
    numbers.set(file, number);
    const text = readFileSync(file, 'utf8');
    const code = file.endsWith('.json') ? `module.exports = ${text}` : scriptOf(text, file, true);
    functions[number] = code.replace(/\brequire\((['"])([^'"]+)\1\)/g, (_, __, specifier: string) => {
      const own = /^(?:peerscope(?:\/(.*))?|(zod))$/.exec(specifier);
      if (own !== null) return `$peerscope.modules[${JSON.stringify(own[1] ?? own[2] ?? 'index')}]`;
      return `$load(${add(fileOf(specifier, file))})`;
    });
    return number;
  };
  add(entry);
  const list = functions.map((code) => `function(exports,module){${code}\n}`).join(',\n');
  return `(()=>{
const $made=[],$load=(i)=>{if(!$made[i]){$made[i]={exports:{}};$all[i]($made[i].exports,$made[i])}return $made[i].exports};
const $all=[${list}];
$peerscope.add($load(0));
})();`;
}

function fileOf(specifier: string, importer: string): string {
  if (module.isBuiltin(specifier)) throw new Error(`${importer}: a page has no module ${specifier}`);
  const meant = fileMeant(specifier, pathToFileURL(importer).href);
  return meant === null ? module.createRequire(importer).resolve(specifier) : fileURLToPath(meant);
}
