/** The `#!` line of a script, which names its interpreter. */
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';

/** The words of the `#!` line; none if there is no such line, or no such file. */
export function readShebang(path: string): readonly string[] {
  try {
    return (
      /^#!(.*)/
        .exec(readFileSync(path).toString('utf8', 0, 512))?.[1]
        .trim()
        .split(/\s+/) ?? []
    );
  } catch {
    return [];
  }
}

/** Whether the `#!` line of a file names one of these commands, directly or through `env`. */
export function isInterpretedBy(path: string, commands: RegExp): boolean {
  return readShebang(path).some((word) => commands.test(basename(word)));
}
