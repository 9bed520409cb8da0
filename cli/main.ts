/** The entry of the `peerscope` command. */

import { reportError, runProgram } from './program.ts';
import { onOutOfMemory } from './shell/memory.ts';
import { processShell } from './shell/shell.ts';
import { tuneCollector, tuneCompiler } from './shell/v8.ts';

tuneCollector();
const shell = processShell();
// Errors in streams and timers reach no `await`, so they are reported here.
process.on('uncaughtException', end);

/** The out-of-memory guard takes 50 ms to install, so only commands that run a system have it. */
let guard: Promise<void> | undefined;
const systems = async () => {
  guard ??= onOutOfMemory(end);
  await guard;
  return shell.systems();
};

// Unlike process.exit, this lets the output be written completely.
process.exitCode = await runProgram(process.argv.slice(2), { ...shell, systems, beforeRun: tuneCompiler });
// A queue's driver retries an unreachable server forever, which would keep the process alive.
setTimeout(() => process.stdout.write('', () => process.stderr.write('', () => process.exit())), 1_000).unref();

/** The message comes last, after a dashboard has given the terminal back. */
function end(error: unknown): never {
  process.once('exit', () => {
    process.exitCode = reportError(error, shell);
  });
  process.exit();
}
