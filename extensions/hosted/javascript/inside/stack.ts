/**
 * Stacks that show only the program's own files. Programs send stacks in messages, so a stack must
 * not depend on who called the realm, or on the folder. Columns are left out: compiling moves them.
 */
import { outside, real } from './outside.ts';

const fileNames = new Set(outside.files.map(({ name }) => name));

export function installStacks(): void {
  // Frames of the prelude count too.
  Error.stackTraceLimit = 20;
  Error.prepareStackTrace = (error, sites) =>
    [Error.prototype.toString.call(error), ...sites.filter(isShown).map(formatFrame)].join('\n');
}

/** V8 adds frames of `await` only if the frames of Peerscope leave room for them. */
function isShown(site: NodeJS.CallSite): boolean {
  return fileNames.has(site.getFileName() ?? '') && !site.isAsync();
}

function formatFrame(site: NodeJS.CallSite): string {
  const place = `${site.getFileName()}:${site.getLineNumber()}`;
  const name = site.getFunctionName();
  return name ? `    at ${name} (${place})` : `    at ${place}`;
}

/** Also for an error of the real Node, whose stack has all frames. */
export function listFrames(error: Error): readonly string[] {
  return String(error.stack)
    .split('\n')
    .filter((line) => fileNames.has(/^ {4}at (?:.*? \((?=.*\)$))?(.+?):\d+(?::\d+)?\)?$/.exec(line)?.[1] ?? ''))
    .map((line) => line.replace(/(:\d+):\d+(\)?)$/, '$1$2'));
}

/** Anything can be thrown. */
export function describeError(error: unknown): string {
  const { types, inspect } = real('util');
  try {
    if (!(error instanceof Error) && !types.isNativeError(error)) return inspect(error, { breakLength: Infinity });
    return [Error.prototype.toString.call(error), ...listFrames(error as Error)].join('\n');
  } catch {
    return 'error that cannot be shown';
  }
}
