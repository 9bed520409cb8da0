/**
 * A Go program that reads stdin and writes stdout. Built for `GOOS=js`, Go has one thread, takes
 * its clock and randomness from JavaScript, and returns when all goroutines wait. So it is
 * deterministic in a deterministic realm, where `inside/main.ts` starts it.
 */
import { createHash } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { loadScript } from '../javascript/index.ts';
import type { Exit, Process, Program } from '../program.ts';
import { build } from './build.ts';
import { addLimits } from './limits.ts';

/** A bundle is two folders below the project, or below the package's copy of these files. */
const FOLDER = import.meta.url.endsWith('/go/index.ts') ? './' : '../../extensions/hosted/go/';
const MAIN = fileURLToPath(new URL(`${FOLDER}inside/main.ts`, import.meta.url));

/** The types of Node do not have it. */
declare const WebAssembly: { readonly Module: new (bytes: Uint8Array) => object };

/**
 * @param path a folder, or a `.go` file.
 * @throws ProgramError if Go is missing or too old, or the program does not compile.
 */
export function loadGoProgram(path: string, args: readonly string[] = []): Program {
  const real = realpathSync(path);
  const { wasm, glue } = build(real);
  const limited = addLimits(wasm);
  const script = loadScript(MAIN, args, {
    name: basename(real),
    globals: { goProgram: { module: new WebAssembly.Module(limited.wasm), glue } },
    hasOwnGuard: limited.countsLoops,
    identity: createHash('sha256').update(wasm).digest('hex'),
  });
  return { name: script.name, identity: script.identity, start: (launch) => explainExits(script.start(launch)) };
}

function explainExits(process: Process): Process {
  return {
    step(...step) {
      const output = process.step(...step);
      return output.exit === null ? output : { ...output, exit: explainExit(output.exit, output.log) };
    },
    stop: () => process.stop(),
  };
}

/** How Go's runtime, its standard library and `inside/files.ts` report what WebAssembly lacks. */
const MISSING_FEATURE = /^fatal error: (out of memory|.* is not available in a simulation)|not implemented on js/;

/** The realm knows only the exit code. Go has written the reason to stderr. */
function explainExit(exit: Exit, log: readonly string[]): Exit {
  if (exit.kind !== 'crash') return exit;
  const last = log.at(-1) ?? '';
  if (last.startsWith('an endless loop')) return { kind: 'hang', message: last, isLimit: true };
  const crash: Exit = log.some((line) => MISSING_FEATURE.test(line)) ? { ...exit, isLimit: true } : exit;
  const start = log.findLastIndex((line) => /^(panic|fatal error): /.test(line));
  if (start < 0) return crash;
  const report = log.slice(start);
  const [, location] = /^main\..*\n\t.*?([^/\n]+\.go:\d+)/m.exec(report.join('\n')) ?? [];
  return { ...crash, message: location === undefined ? report[0] : `${report[0]} (${location})` };
}
