/**
 * Makes one file a function. `strip-types.ts` removes types, `es-module.ts` removes `import` and `export`,
 * and `instrument.ts` does the rest. Each line stays where it is, so stacks need no source map.
 */
import { Parser, type Program } from 'acorn';
import { type ParseError, parseAs, TypeScriptOutputParser } from '../../../../loader/typescript/parse.ts';
import { removeTypes, TYPESCRIPT } from '../../../../loader/typescript/strip-types.ts';
import type { BundledFile } from '../boundary.ts';
import { Edits } from './edits.ts';
import { compileEsModule } from './es-module.ts';
import { type Dependency, instrument } from './instrument.ts';
import { findFreeReferences } from './scope.ts';

/** All that compiling depends on. */
export interface SourceFile {
  readonly text: string;
  /** Such as `.mjs`. */
  readonly extension: string;
  /** Whether the nearest package.json has `"type": "module"`. */
  readonly isInModulePackage: boolean;
}

export interface Compiled extends Pick<BundledFile, 'code' | 'syntax'> {
  readonly dependencies: readonly Dependency[];
}

const COMMON_JS_NAMES = new Set(['require', 'module', 'exports']);

/** CommonJS without imports and loops. */
export function wrapStatement(statement: string): Compiled {
  return { code: `function () {${statement}}`, syntax: null, dependencies: [] };
}

/** @throws ParseError */
export function compile({ text, extension, isInModulePackage }: SourceFile): Compiled {
  const written = text.replace(/^\uFEFF/, '').replace(/^#!/, '//');
  if (extension === '.json') return wrapStatement(`module.exports = JSON.parse(${JSON.stringify(written)})`);
  const isTyped = TYPESCRIPT.test(extension);
  const source = isTyped ? removeTypes(written) : written;
  // An import of types also makes a file an ES module.
  const isModule = /^\.m[jt]s$/.test(extension) || (isTyped && /^\s*(import|export)\b/m.test(written));
  const prefersModule = isInModulePackage && !/^\.c[jt]s$/.test(extension);
  const parser = isTyped ? TypeScriptOutputParser : Parser;
  const tree = isModule ? parseAs('module', source, parser) : detectAndParse(source, prefersModule);
  if (tree instanceof Error) throw tree;
  const edits = new Edits(source);
  const { dependencies, awaits } = instrument(tree, edits);
  if (tree.sourceType === 'module') return { ...compileEsModule(tree, edits, awaits), dependencies };
  return { ...wrapStatement(`${isTyped ? "'use strict';" : ''}${edits.apply()}\n`), dependencies };
}

/** Unlike in Node, a file that uses `require` or `module` is CommonJS in every package. */
function detectAndParse(source: string, prefersModule: boolean): Program | ParseError {
  const script = parseAs('script', source);
  if (!(script instanceof Error) && (!prefersModule || findFreeReferences(script, COMMON_JS_NAMES).length > 0))
    return script;
  const module = parseAs('module', source);
  if (!(module instanceof Error)) return module;
  // The parser that got further has found the real error.
  return script instanceof Error && script.pos < module.pos ? module : script;
}
