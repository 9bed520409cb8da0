/**
 * Imports a module that is not part of Peerscope, such as the user's systems. The bundle is a script,
 * where `import()` does not work, so it replaces this file (`scripts/bundle/build.mjs`).
 */
export function importExternal<Module = object>(specifier: string): Promise<Module> {
  return import(specifier);
}
