import { systems } from '../../../protocols/registry.ts';
import { sim } from '../../support/cli/fake-shell.ts';

/** The exit code and error of a command line, and the arguments of the command in its hint. */
export async function runForHint(line: string, extensions = {}) {
  const { code, err } = await sim(line.split(' '), { systems, extensions });
  return { code, err, hint: /^ {2}hint: .*?(?:peerscope|sim --) (.*)$/m.exec(err)?.[1] };
}
