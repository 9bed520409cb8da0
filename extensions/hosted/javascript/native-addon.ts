/** A program that needs a native addon has no bug, so its crash ends the command, and is no verdict. */
import { type Output, type Process, ProgramError } from '../program.ts';

/** Packages that search the disk for an addon. */
const LOADER = /^(?:bindings|node-gyp-build[\w-]*|(?:@mapbox\/)?node-pre-gyp)$/;

export function refuseNativeAddons(process: Process, program: string): Process {
  return {
    step(...input) {
      const output = process.step(...input);
      const addon = findNeededAddon(output);
      if (addon === null) return output;
      const hint = 'use a package in JavaScript or WebAssembly';
      throw new ProgramError(
        `${program} needs a native addon (${addon}), which cannot run in a simulation\n  hint: ${hint}`,
      );
    },
    stop: () => process.stop(),
  };
}

/** Many packages try an addon, and fall back to JavaScript. So only the stack of a crash counts. */
function findNeededAddon({ exit, refused = [] }: Output): string | null {
  if (exit?.kind !== 'crash') return null;
  const files = Array.from(exit.message.matchAll(/^ {4}at (?:.*? \((?=.*\)$))?(.+):\d+\)?$/gm), ([, file]) => file);
  const packages = files.map((file) => /^node_modules\/((?:@[^/]+\/)?[^/]+)/.exec(file)?.[1] ?? '');
  if (files[0]?.endsWith('.node')) return files[0];
  if (LOADER.test(packages[0])) return `of ${packages.find((name) => !LOADER.test(name)) || 'its own'}`;
  // A package may catch the error and throw its own; the addon may be in `NAME-linux-x64`.
  const isOfThrower = (name: string) => name.startsWith(`node_modules/${packages[0]}`) && name.endsWith('.node');
  return (packages[0] && refused.find(isOfThrower)) || null;
}
