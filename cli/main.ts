/** The command itself. */

import { reportError, runProgram } from './program.ts';
import { onOutOfMemory } from './shell/memory.ts';
import { processShell } from './shell/shell.ts';
import { tuneCollector, tuneCompiler } from './shell/v8.ts';

tuneCollector();
const shell = processShell();
// Errors in streams and timers reach no `await`, so they are reported here.
process.on('uncaughtException', end);

/** The guard takes a twentieth of a second, so only commands that run a system have it. */
let guard: Promise<void> | undefined;
const systems = async () => {
  guard ??= onOutOfMemory(end);
  await guard;
  return shell.systems();
};

// Unlike process.exit, this lets the output be written completely.
process.exitCode = await runProgram(process.argv.slice(2), { ...shell, systems, beforeRun: tuneCompiler });
// The driver of a queue tries for ever to reach a server that is away.
setTimeout(() => process.stdout.write('', () => process.stderr.write('', () => process.exit())), 1_000).unref();

/** The message comes last, after a dashboard has given the terminal back. */
function end(error: unknown): never {
  process.once('exit', () => {
    process.exitCode = reportError(error, shell);
  });
  process.exit();
}
