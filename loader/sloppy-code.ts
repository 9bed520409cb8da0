/**
 * Finds out whether a system may run code that ignores a failed assignment: a CommonJS file without
 * `'use strict'`, also in a package. Its strict runs then look for dropped writes (`dropped-writes.ts`),
 * which is too slow for all systems. So in doubt the answer is yes, which costs only time.
 */
import { readFileSync } from 'node:fs';
import { isAbsolute } from 'node:path';
import type { Guardable } from '../sim/contract/boundary/system.ts';
import { guardForPlan } from '../sim/contract/planned-code.ts';
import { isSimulatorFile } from '../sim/contract/stack-frames.ts';
import { isTested } from '../sim/contract/strictness.ts';
import { orNull } from './process/errors.ts';
import { isInPackage, resolveFile } from './typescript/node-resolution.ts';

const IMPORT = /\b(from|import|require)\s*\(?\s*['"]([^'"\s]+)['"]/g;
/** No state reaches the code of these, and they have many files. */
const HARMLESS = /^(peerscope|vitest|fast-check|zod)(\/|$)/;
const MODULE = /^(import\s*[\w{*'"]|export\s)/m;
const DIRECTIVE = /^(#!.*\n)?(\s|\/\/.*\n|\/\*([^*]|\*(?!\/))*\*\/)*['"]use strict['"]/;
/** These ignore a failed assignment even in a strict file. */
const SILENT = /\b(Function|Reflect\.set|Reflect\.deleteProperty)\(/;

interface Source {
  readonly isSloppy: boolean;
  readonly imports: readonly string[];
}

const sources = new Map<string, Source>();

/** @param files the user's modules that define the system, or that test it. */
export function noteSloppyCode(system: Guardable, files: readonly string[]): void {
  if (isTested(system) || !reachesSloppyCode(files)) return;
  const { warningLog } = guardForPlan(system);
  if (warningLog !== undefined) warningLog.hasSloppyCode = true;
}

function reachesSloppyCode(files: readonly string[]): boolean {
  const reached = new Set(files);
  for (const file of reached) {
    const source = sources.get(file) ?? readSource(file);
    sources.set(file, source);
    if (source.isSloppy) return true;
    for (const each of source.imports) reached.add(each);
  }
  return false;
}

function readSource(file: string): Source {
  const text = orNull(() => readFileSync(file, 'utf8'));
  if (text === null) return { isSloppy: false, imports: [] };
  const isStrict = /\.(mjs|[cm]?tsx?)$/.test(file) || DIRECTIVE.test(text.slice(0, 10_000)) || MODULE.test(text);
  const imports = [...text.matchAll(IMPORT)]
    .filter(([, , specifier]) => !HARMLESS.test(specifier))
    .flatMap(([, how, specifier]) => resolveFile(specifier, file, how === 'require' ? how : 'import') ?? [])
    .filter((each) => isAbsolute(each) && !/\.(json|node)$/.test(each) && !isSimulatorFile(each));
  return { isSloppy: !isStrict || (!isInPackage(file) && SILENT.test(text)), imports };
}
