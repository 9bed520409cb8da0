import { transform } from 'sucrase';

/** Matches the name of a file in TypeScript. */
export const TYPESCRIPT = /\.[cm]?tsx?$/;

/** Finds the imports in a script with `require`. The second group is the specifier. */
export const REQUIRE = /\brequire\((['"])([^'"]+)\1\)/g;

/** Matches what Peerscope itself provides. The groups are the entry of the package, or `zod`. */
export const PEERSCOPE_MODULE = /^(?:peerscope(?:\/(.*))?|(zod))$/;

/** The text of a module as JavaScript. @param asFunction with `require` in place of imports. */
export function transpile(text: string, file: string, asFunction = false): string {
  const isTyped = TYPESCRIPT.test(file);
  return transform(text, {
    transforms: [...(isTyped ? (['typescript'] as const) : []), ...(asFunction ? (['imports'] as const) : [])],
    disableESTransforms: true,
    filePath: file,
  }).code;
}
