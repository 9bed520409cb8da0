/** The command that starts the program of `--bin` as a real process. */
import { accessSync, constants, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, extname, join } from 'node:path';
import type { Shell } from '../../../cli/shell/shell.ts';
import { InputError, tryOrExplain } from '../../../loader/process/errors.ts';
import { resolveUserPath } from '../../../loader/process/user.ts';
import { shellQuote } from '../../../sim/base/escape.ts';
import type { Code } from '../../../sim/report/code.ts';
import type { Command } from '../../hosted/real-time/child.ts';
import { readShebang } from '../../hosted/shebang.ts';
import { detectLanguage } from '../load-program.ts';

/** The first bytes of an executable, in hexadecimal: Mach-O on macOS, and ELF elsewhere. */
const NATIVE_MAGIC = process.platform === 'darwin' ? /^(cffaedfe|cafebabe)/ : /^7f454c46/;

const COMPILE = 'compile it, and name the executable';
const HINTS: Readonly<Record<string, string>> = {
  '.rs': `${COMPILE}, such as target/debug/NAME`,
  '.c': COMPILE,
  '.cpp': COMPILE,
  '.jar': 'name a script with the lines "#!/bin/sh" and "exec java -jar FILE.jar"',
};
const DEFAULT_HINT = 'a script must begin with a line such as "#!/usr/bin/env ruby"';

/** Builds the program if it needs that, and removes the build afterwards. @throws InputError */
export async function withCommand<T>(code: Code, { env }: Shell, use: (command: Command) => Promise<T>): Promise<T> {
  if (process.platform === 'win32') throw new InputError('Real processes need Linux or macOS. On Windows, use WSL.');
  using folder = tryOrExplain(`the temporary folder ${tmpdir()}`, () =>
    mkdtempDisposableSync(join(tmpdir(), 'peerscope-bin-')),
  );
  const words = [...(await findWords(code, folder.path)), ...(code.args ?? [])];
  return await use({ words, cwd: resolveUserPath('.', env) });
}

/** @param folder takes what is built. */
async function findWords(code: Code, folder: string): Promise<readonly string[]> {
  const { path } = code;
  const language = await detectLanguage(code);
  const shebang = readShebang(path);
  // The interpreter is started directly, so a script needs no permission to execute.
  if (shebang.length > 0) return [...(shebang[1] === '-S' ? [shebang[0], shebang.slice(1).join(' ')] : shebang), path];
  switch (language) {
    case 'javascript':
      return [process.execPath, /ts$/.test(path) ? await bundleTypeScript(code, join(folder, 'main.mjs')) : path];
    case 'python':
      return [(await import('../../hosted/python/interpreter.ts')).findInterpreter([], dirname(path)).path, path];
    case 'go':
      (await import('../../hosted/go/build.ts')).buildNative(path, join(folder, 'main'));
      return [join(folder, 'main')];
    case null:
      checkExecutable(code);
      return [path];
  }
}

/** Node's own type stripping refuses some programs that run in a simulation, such as one with an enum. */
async function bundleTypeScript({ name, path }: Code, outfile: string): Promise<string> {
  const { build } = await import('esbuild');
  const js = `const require = process.getBuiltinModule('node:module').createRequire(${JSON.stringify(path)});`;
  const options = { bundle: true, platform: 'node', format: 'esm', logLevel: 'silent', banner: { js } } as const;
  await build({ ...options, entryPoints: [path], outfile }).catch((error: Error) => {
    throw new InputError(`--bin ${name}: ${error.message}`);
  });
  return outfile;
}

function checkExecutable({ name, path }: Code): void {
  const magic = tryOrExplain(`--bin ${name}`, () => readFileSync(path).toString('hex', 0, 4));
  if (!NATIVE_MAGIC.test(magic))
    throw new InputError(
      `--bin ${name}: it is neither a script nor an executable for this operating system\n  hint: ${HINTS[extname(path)] ?? DEFAULT_HINT}`,
    );
  const hint = `it may not be executed\n  hint: chmod +x ${shellQuote(name)}`;
  tryOrExplain(
    `--bin ${name}`,
    () => accessSync(path, constants.X_OK),
    () => hint,
  );
}
