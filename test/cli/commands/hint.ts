import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';

/** The exit code and error of a command line, and what its hints propose to write. */
export async function runForHint(line: string, extensions = {}) {
  const { code, err } = await sim(line.split(' '), { systems, extensions });
  return { code, err, hint: err.match(/(?<=^ {2}hint: write ).*/gm)?.join(' ') };
}
