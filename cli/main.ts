/** The entry of the `peerscope` command. */

import * as extensions from '../extensions/index.ts';
import { isMemoryScarce, onOutOfMemory } from '../loader/process/memory.ts';
import { attributeStrayError } from '../loader/process/stray-errors.ts';
import { reportError, runProgram } from './program.ts';
import { EXIT } from './shell/exit-code.ts';
import { processShell } from './shell/shell.ts';
import { optimizeFully, restoreV8, tuneV8, tuneV8For } from './shell/v8.ts';

const shell = processShell(extensions);
// Errors in streams, timers and forgotten promises reach no `await`, so they are reported here.
for (const event of ['uncaughtException', 'unhandledRejection'])
  process.on(event, (error) => end(attributeStrayError(error)));

// The guard takes a tenth of a second to install, so it waits until it may be needed.
const guardMemory = once(() => onOutOfMemory(end));
const guardIfScarce = () => isMemoryScarce() && guardMemory();
setInterval(guardIfScarce, 50).unref();

const loadSystems = once(async () => {
  guardIfScarce();
  const systems = await shell.systems();
  tuneV8();
  return systems;
});

// Unlike process.exit, this lets the output be written completely.
process.exitCode = await runProgram(process.argv.slice(2), {
  ...shell,
  systems: loadSystems,
  guardMemory,
  beforeRun: tuneV8For,
  beforeStudy: optimizeFully,
});
restoreV8();
// A queue's driver retries an unreachable server forever, which would keep the process alive.
setTimeout(() => process.stdout.write('', () => process.stderr.write('', () => process.exit())), 1_000).unref();

/** The message comes last, after a dashboard has given the terminal back. */
function end(error: unknown): never {
  // The command has said what is wrong. This is the same error, or follows from it.
  if (process.exitCode === EXIT.wrongInput) process.exit();
  process.once('exit', () => {
    process.exitCode = reportError(error, shell);
  });
  process.exit();
}

function once<T>(act: () => T): () => T {
  let result: { readonly value: T } | undefined;
  return () => {
    result ??= { value: act() };
    return result.value;
  };
}
