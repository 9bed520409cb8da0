/** Chooses the runtime for the program that `--bin` names. */

import { statSync } from 'node:fs';
import { missingProgram, type Program } from '../../real/hosted/program.ts';
import { maelstromSystems } from '../../real/maelstrom/systems.ts';
import type { System } from '../../sim/index.ts';
import type { Code } from '../../sim/report/code.ts';
import { InputError, tryOrExplain } from '../shell/errors.ts';
import { BIN_HINT } from './code.ts';

const LANGUAGES = `  These work, given as source code:
    JavaScript, TypeScript  a .js, .mjs, .cjs or .ts file
    Python                  a .py file
    Go                      a .go file, or the folder of a main package`;

/** A command asks for its systems several times, and loading may build the program. */
const loaded = new Map<string, Promise<Program>>();

export async function loadProgramSystems(code: Code): Promise<readonly System[]> {
  const key = JSON.stringify(code);
  const program = loaded.get(key) ?? loadProgram(code);
  loaded.set(key, program);
  return maelstromSystems(await program);
}

async function loadProgram({ name, path: file, args = [] }: Code): Promise<Program> {
  if (file === '') return missingProgram(name, BIN_HINT);
  const stats = tryOrExplain(`--bin ${name}`, () => statSync(file));
  if (stats.isFile() && /\.[cm]?[jt]s$/.test(file)) {
    const { loadScript } = await import('../../real/hosted/javascript/index.ts');
    return loadScript(file, args);
  }
  if (stats.isFile()) {
    const { isPythonProgram, loadPythonProgram } = await import('../../real/hosted/python/index.ts');
    if (isPythonProgram(file)) return loadPythonProgram(file, args);
  }
  const { isGoProgram, loadGoProgram } = await import('../../real/hosted/go/index.ts');
  if (isGoProgram(file)) return loadGoProgram(file, args);
  throw new InputError(`--bin ${name}: this program cannot run in virtual time.\n${LANGUAGES}`);
}
