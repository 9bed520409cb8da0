/** Chooses the runtime for the program that `--bin` names. */

import { readFileSync, statSync } from 'node:fs';
import { BIN_HINT } from '../../loader/code.ts';
import { tryOrExplain } from '../../loader/process/errors.ts';
import type { System } from '../../sim/index.ts';
import type { Code } from '../../sim/report/code.ts';
import { missingProgram, type Program } from '../hosted/program.ts';
import { isInterpretedBy } from '../hosted/shebang.ts';
import { maelstromSystems } from './systems.ts';

const NEEDS_REAL_TIME = `this program cannot run in virtual time.
  "maelstrom test" runs it in real time, and saves a recording. Other commands need source code:
    JavaScript, TypeScript  a .js, .mjs, .cjs or .ts file
    Python                  a .py file
    Go                      a .go file, or the folder of a main package`;

/** A command asks for its systems several times, and loading may build the program. */
const loaded = new Map<string, Promise<Program>>();

export async function loadProgramSystems(code: Code): Promise<readonly System[]> {
  return maelstromSystems(await loadProgram(code));
}

/** The program in virtual time. */
export function loadProgram(code: Code): Promise<Program> {
  const key = JSON.stringify(code);
  return loaded.getOrInsertComputed(key, () => loadInRuntime(code));
}

/** Null if no runtime can make the program deterministic. @throws InputError if it does not exist. */
export async function detectLanguage({ name, path }: Code): Promise<'javascript' | 'python' | 'go' | null> {
  if (tryOrExplain(`--bin ${name}`, () => statSync(path)).isDirectory() || path.endsWith('.go')) return 'go';
  if (/\.[cm]?[jt]s$/.test(path)) return needsOtherRuntime(path) ? null : 'javascript';
  if (isInterpretedBy(path, /^node(js)?$/)) return 'javascript';
  const { isPythonProgram } = await import('../hosted/python/index.ts');
  return isPythonProgram(path) ? 'python' : null;
}

/** A script for Deno or Bun that uses only Node's API runs in virtual time. */
function needsOtherRuntime(path: string): boolean {
  const ownApi = /\b(Deno|Bun)\.\w|from ["'](https?|jsr|npm|bun):/;
  return isInterpretedBy(path, /^(deno|bun)$/) && ownApi.test(readFileSync(path, 'utf8'));
}

async function loadInRuntime(code: Code): Promise<Program> {
  const { name, path, args = [] } = code;
  if (path === '') return missingProgram(name, BIN_HINT);
  switch (await detectLanguage(code)) {
    case 'javascript':
      return (await import('../hosted/javascript/index.ts')).loadScript(path, args);
    case 'python':
      return (await import('../hosted/python/index.ts')).loadPythonProgram(path, args);
    case 'go':
      return (await import('../hosted/go/index.ts')).loadGoProgram(path, args);
    case null:
      // A recording of the program still plays.
      return missingProgram(name, `--bin ${name}: ${NEEDS_REAL_TIME}`);
  }
}
