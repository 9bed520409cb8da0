/** Chooses the runtime for the program that `--bin` names. */
import { statSync } from 'node:fs';
import { missingProgram, type Program } from '../../real/hosted/program.ts';
import { maelstromSystems } from '../../real/maelstrom/systems.ts';
import type { System } from '../../sim/index.ts';
import { BIN_HINT, parseProgramModule, type ResolvedBin } from '../maelstrom/bin.ts';
import { InputError, tryOrExplain } from '../shell/errors.ts';

const LANGUAGES = `  These work, given as source code:
    JavaScript, TypeScript  a .js, .mjs, .cjs or .ts file
    Python                  a .py file
    Go                      a .go file, or the folder of a main package`;

/** By module. A command asks for its systems several times, and loading may build the program. */
const loaded = new Map<string, Promise<Program>>();

export function loadProgramModule(module: string): Promise<Program> {
  const program = loaded.get(module) ?? loadProgram(parseProgramModule(module));
  loaded.set(module, program);
  return program;
}

export async function loadProgramSystems(module: string): Promise<readonly System[]> {
  return maelstromSystems(await loadProgramModule(module));
}

async function loadProgram(bin: ResolvedBin | null): Promise<Program> {
  if (bin === null) return missingProgram('the program', BIN_HINT);
  const { path, file, args } = bin;
  const stats = tryOrExplain(`--bin ${path}`, () => statSync(file));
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
  throw new InputError(`--bin ${path}: this program cannot run in virtual time.\n${LANGUAGES}`);
}
